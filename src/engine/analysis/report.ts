import { DOWNSTREAM_CLUSTER_TARGET_ID, hasRunPassed } from '../../model/outcome.ts';
import { describe } from '../../model/describe.ts';
import { quantilesOf } from '../../model/quantiles.ts';
import type { Report } from '../../model/report.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { english } from '../../model/words/index.ts';
import { timersReport } from '../../scenario/document/timers.ts';
import { hasReadWorkloads } from '../../scenario/workloads/traits.ts';
import type { World } from '../../sim/world.ts';
import { outcomeOf } from '../outcome/outcome.ts';
import { readerReports, withReadClientLatencies } from '../reads/index.ts';
import { rehearsalProgressOf } from '../run/rehearsal.ts';
import type { RunAnalysis } from './analysis.ts';
import type { Run } from '../run/run.ts';
import { clientActors, unansweredRequestAges } from '../servers/clients.ts';
import { replicationReportOf } from './replication.ts';
import { tsLagUs, pdTimeUs } from '../run/monitors.ts';
import { caveatWarnings, commandTextOf, reportedCaveats, runWarnings } from './warnings.ts';

const STOPPED_BY = { running: null, ended: null, violated: 'violation', full: 'memory' } as const;

/** Builds the report that `run --json` prints, from a run and its analysis so far. The caller fills in `wallMs`. */
export function buildRunReport(run: Run, analysis: RunAnalysis): Report {
  const { judges, totals, incidents, streams } = analysis;
  const { scenario, world, watch } = run;
  const { progress } = watch;
  const checkResults = analysis.checkResults(world.now);
  const { comparison } = checkResults;
  const { outcome, caveats } = outcomeOf(run, checkResults);
  const { damage, notJudged } = reportedCaveats(caveats, scenario);
  const wrongTables = outcome.delivery.find(
    ({ target }) => target === DOWNSTREAM_CLUSTER_TARGET_ID,
  )?.wrongTables;
  const isEqual =
    comparison !== null &&
    comparison.missing + comparison.extra + comparison.stale === 0 &&
    wrongTables === undefined;
  return {
    v: 1,
    scenario: scenario.id,
    seed: scenario.seed,
    timers: timersReport(scenario),
    simMs: world.now / US_PER_MS,
    events: world.handled,
    wallMs: null,
    fingerprint: world.fingerprint.hex(),
    ok: hasRunPassed(outcome),
    outcome,
    damage,
    notJudged,
    stoppedBy: STOPPED_BY[run.state],
    checks: judges.reports(english, (cause) => commandTextOf(cause, scenario)),
    workload: workloadOf(world),
    latency: {
      write: quantilesOf(totals.write),
      read: quantilesOf(hasReadWorkloads(scenario) ? withReadClientLatencies(totals.read, run) : totals.read),
      prePropose: quantilesOf(totals.prePropose),
      cdc: quantilesOf(totals.cdc),
      resolvedTsLag: quantilesOf(totals.resolvedLag),
      checkpointLag: quantilesOf(totals.checkpointLag),
    },
    unanswered: quantilesOf(unansweredRequestAges(world)),
    changefeeds: lagsOf(run),
    throughput: totals.throughput(),
    downstream:
      comparison === null
        ? null
        : {
            compared: comparison.keys + comparison.extra,
            missing: comparison.missing,
            extra: comparison.extra,
            stale: comparison.stale,
            ...(wrongTables === undefined ? {} : { wrongTables }),
            equal: isEqual,
          },
    traffic: traffic(world),
    replication: replicationReportOf(scenario, world, quantilesOf(totals.targetLag)),
    operations: progress.operations,
    recovery: checkResults.recovery,
    rehearsal: rehearsalOf(run),
    streaming: streams?.report(world, english) ?? null,
    reads: hasReadWorkloads(scenario) ? readerReports(run) : null,
    transactions: analysis.transactions.report(world.now),
    drained: watch.rest.drained,
    incidents: incidents.map(({ at, event }) => ({ atMs: at / US_PER_MS, words: describe(event) })),
    warnings: [...runWarnings(run, outcome, caveats), ...caveatWarnings(caveats, scenario)],
  };
}

function rehearsalOf({ scenario: { rehearsal: plan }, watch }: Run): Report['rehearsal'] {
  const progress = rehearsalProgressOf(watch.rehearsal);
  if (plan === undefined || progress === null) return null;
  const { lastAt, ...figures } = progress;
  return { ...figures, realS: (lastAt * plan.speedup) / US_PER_S, plan };
}

function lagsOf({ world, watch, schedule }: Run): Report['changefeeds'] {
  return [...schedule.changefeeds].map((id) => {
    const position = watch.positions.changefeeds.get(id);
    const checkpointLagUs = position === undefined ? -1 : tsLagUs(pdTimeUs(world), position.checkpoint);
    return { id, checkpointLagMs: checkpointLagUs < 0 ? null : checkpointLagUs / US_PER_MS };
  });
}

function workloadOf(world: World): Report['workload'] {
  const sum = { issued: 0, acked: 0, failed: 0, unknown: 0 };
  for (const client of clientActors(world)) {
    const { issued, acked, failed, unknown } = client.totals();
    sum.issued += issued;
    sum.acked += acked;
    sum.failed += failed;
    sum.unknown += unknown;
  }
  return sum;
}

function traffic(world: World): Report['traffic'] {
  let intraZoneBytes = 0;
  let crossZoneBytes = 0;
  for (const { from, to, bytes } of world.traffic.byLink()) {
    if (from === to) intraZoneBytes += bytes;
    else crossZoneBytes += bytes;
  }
  return {
    intraAzBytes: intraZoneBytes,
    crossAzBytes: crossZoneBytes,
    byKind: Object.fromEntries([...world.traffic.byKind()].sort(byName)),
    byLink: [...world.traffic.byLink()].map(({ from, to, bytes }) => ({ from, to, bytes })),
  };
}

function byName([a]: readonly [string, number], [b]: readonly [string, number]): number {
  return a < b ? -1 : 1;
}

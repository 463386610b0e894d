import { assert, must } from '../../src/base/assert.ts';
import { engineOf } from '../../src/engine/testing.ts';
import type { Report } from '../../src/model/report.ts';
import { US_PER_MS, US_PER_S } from '../../src/model/time.ts';
import type { TraceEvent, TraceRecord } from '../../src/model/trace.ts';
import { physicalMs, TS_ZERO } from '../../src/model/ts.ts';
import type { Ts } from '../../src/model/ts.ts';
import { DEFAULT_CONFIG } from '../../src/scenario/document/defaults.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { medianOf } from '../../src/scenario/layouts/cells.ts';
import type { ValidationMetric } from '../../src/scenario/published/rows.ts';
import { roundToTenth } from '../../src/scenario/published/simulated.ts';

interface Played {
  readonly scenario: ScenarioDoc;
  readonly report: Report;
  readonly faultAt: number;
  /** From the fault on. */
  readonly records: readonly TraceRecord[];
}

function play(scenario: ScenarioDoc, faultAt: number): Played {
  const engine = engineOf(scenario, false);
  const records: TraceRecord[] = [];
  engine.onRecord = (record) => record.at >= faultAt && records.push(record);
  engine.advance(scenario.untilUs);
  const report = engine.report();
  assert(report.outcome.notCarriedOut.length === 0, 'every command is carried out');
  assert(report.outcome.safety.violated.length === 0, 'no check is violated');
  return { scenario, report, faultAt, records };
}

function firstUs({ records }: Played, matches: (event: TraceEvent) => boolean): number {
  return must(
    records.find(({ event }) => matches(event)),
    'the awaited event',
  ).at;
}

const secondsUntil = (run: Played, matches: (event: TraceEvent) => boolean) =>
  (firstUs(run, matches) - run.faultAt) / US_PER_S;

const ageInSeconds = (ts: Ts, at: number) => (at - physicalMs(ts) * US_PER_MS) / US_PER_S;

/** Each advance of the checkpoint in etcd. As on the real cluster, one of the logical part alone does not count. */
function checkpointsOf({ records }: Played) {
  return records
    .flatMap(({ at, event }) => (event.kind === 'changefeed.persisted' ? { at, ts: event.checkpoint } : []))
    .filter(({ ts }, i, all) => physicalMs(ts) > physicalMs(all[i - 1]?.ts ?? TS_ZERO));
}

const FIGURES: Readonly<Record<ValidationMetric, (run: Played) => number>> = {
  outage: ({ report: { outcome } }) => {
    // The end of the run would otherwise pass for the end of the outage.
    assert(
      outcome.service.gaps.every(({ untilMs }) => untilMs !== null),
      'service returns',
    );
    return outcome.service.withoutServiceMs / 1_000;
  },
  lag: ({ report }) => must(report.latency.checkpointLag, 'a lag').maxMs / 1_000,
  transfer: (run) => {
    const electedUs = firstUs(run, (event) => event.kind === 'raft.role-changed' && event.role === 'leader');
    return (electedUs - firstUs(run, ({ kind }) => kind === 'raft.transfer-started')) / 1_000;
  },
  read: ({ report }) => must(report.reads?.[0]?.latency, 'reads').p50Ms,
  copies: ({ scenario, report, faultAt }) => {
    const config = { ...scenario.config, replication: DEFAULT_CONFIG.replication };
    return (
      (100 * report.replication.copiesAcrossAz) /
      play({ ...scenario, config }, faultAt).report.replication.copiesAcrossAz
    );
  },
  timeouts: ({ scenario, records }) => {
    const silences = ['failure.timed-out', 'failure.connection-lost'];
    const requests = records.flatMap(({ event }) =>
      event.kind === 'client.retried' && silences.includes(event.error[0]) ? event.request : [],
    );
    return new Set(requests).size / must(scenario.workload[0], 'a workload').threads;
  },
  return: (run) =>
    (firstUs(run, (event) => event.kind === 'read.served' && event.store === 4) - run.faultAt) / 60_000_000,
  timestampAge: ({ records }) => {
    const ages = records.flatMap(({ at, event }) =>
      event.kind === 'cdc.sent' ? ageInSeconds(event.ts, at) : [],
    );
    return must(medianOf(ages), 'changes');
  },
  medianLag: (run) => {
    const checkpoints = checkpointsOf(run);
    const lags = [];
    for (let now = run.faultAt; now < run.scenario.untilUs; now += 10 * US_PER_MS) {
      const latest = checkpoints.findLast(({ at }) => at <= now);
      if (latest) lags.push(ageInSeconds(latest.ts, now));
    }
    return must(medianOf(lags), 'a lag');
  },
  stall: (run) => {
    const ends = [...checkpointsOf(run).map(({ at }) => at), run.scenario.untilUs];
    return Math.max(...ends.map((at, i) => at - (ends[i - 1] ?? run.faultAt))) / US_PER_S;
  },
  catchUp: (run) => {
    const backUs = firstUs(run, ({ kind }) => kind === 'process.started');
    const recent = checkpointsOf(run).find(({ at, ts }) => at >= backUs && ageInSeconds(ts, at) < 10);
    return (must(recent, 'a recent checkpoint').at - backUs) / US_PER_S;
  },
  newLeaders: ({ records, faultAt }) => {
    const waits = new Map<number, number>();
    for (const { at, event } of records) {
      if (event.kind === 'raft.role-changed' && event.role === 'leader' && !waits.has(event.region))
        waits.set(event.region, (at - faultAt) / US_PER_S);
    }
    return [...waits.values()].reduce((sum, wait) => sum + wait) / waits.size;
  },
  newOwner: (run) => secondsUntil(run, ({ kind }) => kind === 'owner.elected'),
  newPdLeader: (run) => secondsUntil(run, ({ kind }) => kind === 'pd.elected'),
  writes: ({ scenario: { cluster }, records }) => {
    // The stores take turns at leading the Regions, from store 1.
    const isOfStore1 = (key: string) =>
      cluster.splitKeys.filter((split) => split <= key).length % cluster.stores.length === 0;
    return records.filter(({ event }) => event.kind === 'client.acked' && isOfStore1(event.key)).length;
  },
};

/** Plays the document and reads the figure, to a tenth of its unit. */
export function measure(scenario: ScenarioDoc, figure: ValidationMetric, faultAt: number): number {
  return roundToTenth(FIGURES[figure](play(scenario, faultAt)));
}

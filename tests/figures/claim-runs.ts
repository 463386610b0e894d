import { assert, must } from '../../src/base/assert.ts';
import type { Result } from '../../src/base/result.ts';
import { CLIENT_THREADS, sampleOverhead } from '../../src/cli/bench/overhead-runs.ts';
import { EngineCore } from '../../src/engine/core.ts';
import { createEngine } from '../../src/engine/index.ts';
import { engineOf, storyOf } from '../../src/engine/testing.ts';
import { US_PER_MS, US_PER_S, type SimTime } from '../../src/model/time.ts';
import type { EventOf, TraceKind, TraceRecord } from '../../src/model/trace.ts';
import { withOtherReplicationMode, withoutCdc } from '../../src/scenario/document/baselines.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { withTimers } from '../../src/scenario/document/with-timers.ts';
import { PUBLISHED_DESIGNS } from '../../src/scenario/library/designs.ts';
import { learningStepAt, scenarioOfLesson } from '../../src/scenario/library/path-runs.ts';
import { readAddress, scenarioOfAddress } from '../../src/scenario/link/address.ts';
import { RULES } from '../../src/scenario/rules/index.ts';
import { withAndWithoutRule } from '../../src/scenario/rules/with-and-without.ts';
import type { ClaimId } from '../../src/scenario/claims/links.ts';
import { accountsPictureAt } from '../../src/ui/subjects/accounts.ts';
import { readRecording } from './recording.ts';

/** The run that a claim's link opens, and the link's moment. A lesson's stop that waits for an event counts as the run's end. */
export interface LinkedMoment {
  readonly scenario: ScenarioDoc;
  readonly at: SimTime;
}

export async function linkedMomentOf(link: string): Promise<LinkedMoment> {
  const { address } = valueOf(await readAddress(link));
  const scenario = must(scenarioOfAddress(address), `the run of ${link}`);
  const { at = null, stop = 0 } = 'viewpoint' in address ? address.viewpoint : {};
  if (address.kind !== 'path') return { scenario, at: at ?? scenario.untilUs };
  const { on } = must(learningStepAt(address)?.stops[stop - 1], `the stop of ${link}`);
  return { scenario, at: 'at' in on ? on.at : scenario.untilUs };
}

function valueOf<T>(result: Result<T>): T {
  if (!result.ok) throw new Error(result.error);
  return result.value;
}

/** Rounds a figure. Adding 0 turns -0, which JSON cannot hold, into 0. */
const rounded = (value: number | null | undefined, digits: number) =>
  Number(must(value, 'a figure').toFixed(digits)) + 0;
const seconds = (ms: number | null | undefined) => rounded(must(ms, 'a time') / 1_000, 1);
const percentMore = (own: number | null, other: number | null) =>
  rounded(100 * (must(own, 'a figure') / must(other, 'a figure') - 1), 1);
const sumOf = (values: readonly number[]) => values.reduce((sum, value) => sum + value, 0);

function play(scenario: ScenarioDoc, until: SimTime = scenario.untilUs) {
  const engine = engineOf({ ...scenario, stopOnViolation: false }, true);
  assert(engine instanceof EngineCore, 'the engine can summarise a range');
  const records: TraceRecord[] = [];
  engine.onRecord = (record) => records.push(record);
  engine.advance(until);
  const summary = (fromS = 0, toS = engine.at / US_PER_S) =>
    engine.summary(Math.round(fromS * US_PER_S), Math.round(toS * US_PER_S));
  return {
    engine,
    records,
    summary,
    frame: engine.frame(),
    report: engine.report(),
    figures: summary().figures,
    all: <Kind extends TraceKind>(kind: Kind) =>
      records.flatMap(({ at, event }) => (event.kind === kind ? [{ ...(event as EventOf<Kind>), at }] : [])),
    violations: (check: string) => engine.violations.filter((each) => each.check === check).length,
  };
}

function keysOf(scenarios: readonly ScenarioDoc[]) {
  const results = scenarios.map((each) => must(play(each).report.downstream, 'a downstream cluster'));
  return {
    keys: sumOf(results.map(({ compared }) => compared)),
    wrong: sumOf(results.map(({ missing, stale, extra }) => missing + stale + extra)),
  };
}

/** The most threads that a workload can have. They saturate a store. */
const SATURATING_THREADS = 1_000;

/** Returns by how many percent CDC changes a figure of `bench overhead`, under its default load and under a saturating one. */
function overheadOf(figure: 'opsPerS' | 'p99Ms') {
  const percentWith = (threads: number, windowUs: number) => {
    const [own = null, off = null] = (['batch-tso', 'off'] as const).map(
      (build) => valueOf(sampleOverhead({ build, threads }, 1, windowUs, { createEngine }))[figure],
    );
    return percentMore(own, off);
  };
  return {
    threads: CLIENT_THREADS,
    percent: percentWith(CLIENT_THREADS, 500 * US_PER_MS),
    manyThreads: SATURATING_THREADS,
    manyPercent: percentWith(SATURATING_THREADS, 50 * US_PER_MS),
  };
}

const QUERY_POLICIES = ['involved-min', 'global-min', 'created-min', 'latest', 'monotone', 'pinned'];

/** Measures one query policy: under it, runs a query of a single view and then the scenario's join, at the time of that join. */
function policyFigures(scenario: ScenarioDoc, policy: string) {
  const join = must(
    scenario.commands.findLast((each) => each.do === 'sql' && each.at <= 8 * US_PER_S),
    'the join',
  );
  const sql = (text: string) => ({ at: join.at, do: 'sql', text }) as const;
  const queries = [sql(`SET query_policy = '${policy}'`), sql('SELECT sum(balance) FROM accounts'), join];
  const commands = [...scenario.commands.filter((each) => each.do !== 'sql'), ...queries];
  const run = play({ ...scenario, commands: commands.toSorted((a, b) => a.at - b.at) });
  const [read] = run.all('stream.read');
  const answer = must(run.all('stream.answered').at(-1), 'an answer');
  return {
    policy,
    ageS: seconds(join.at / US_PER_MS - must(read?.epochs[0], 'an epoch')),
    joinS: seconds((answer.at - join.at) / US_PER_MS),
    sum: Number(must(/\d+/.exec(answer.shown), `a sum in ${JSON.stringify(answer)}`)[0]),
  };
}

function sqlBalancesOf({ frame }: ReturnType<typeof play>) {
  return must(frame.targets[0]?.balances, 'the balances in the target');
}

/** Returns the sum of the accounts in the downstream cluster, as a client reads it. */
function downstreamSumOf(scenario: ScenarioDoc, until: SimTime): number {
  return accountsPictureAt(play(scenario, until).records, until, true).sum;
}

const lessonRun = (design: 'ticdc', step: number) => must(scenarioOfLesson({ design, step }), 'a lesson');

/** The function that measures each claim's figures. `measured.json` records the results. */
export const CLAIM_RUNS: Readonly<Record<ClaimId, (moment: LinkedMoment) => object>> = {
  maxTs() {
    const pairs = RULES.filter(({ id }) => id.startsWith('R-RMT-')).map((rule) =>
      valueOf(withAndWithoutRule(rule, storyOf(rule.story))),
    );
    const failing = (side: 'safe' | 'broken') =>
      pairs.filter((pair) => play(pair[side]).engine.violations.length > 0).length;
    return { runs: pairs.length, failing: failing('safe'), failingWithout: failing('broken') };
  },
  secondValue() {
    const cases = PUBLISHED_DESIGNS['rawkv-cdc'].stories.filter((id) => id.startsWith('rawkv-case-'));
    return { runs: cases.length, ...keysOf(cases.map((id) => storyOf(id))) };
  },
  backup: ({ scenario }) => keysOf([scenario]),
  rawLag: ({ scenario }) => ({
    lagS: seconds(play(scenario).figures.medianLagMs),
    productionS: seconds(
      play({ ...withTimers(scenario, 'real'), untilUs: 30 * US_PER_S }).figures.medianLagMs,
    ),
  }),
  latency: ({ scenario }) => ({
    medianMs: rounded(play(scenario).figures.writeP50Ms, 1),
    medianWithoutMs: rounded(play(withoutCdc(scenario), 9 * US_PER_S).figures.writeP50Ms, 1),
    ...overheadOf('p99Ms'),
  }),
  throughput: () => overheadOf('opsPerS'),

  watermark({ scenario, at }) {
    const run = play(scenario, at);
    return {
      rows: run.all('sink.wrote').length,
      disordered: run.violations('sink-order'),
      sum: sqlBalancesOf(run).sum,
      sumWithout: sqlBalancesOf(play(lessonRun('ticdc', 3), at)).sum,
    };
  },
  commitOrder({ scenario, at }) {
    const { sum, expected } = sqlBalancesOf(play(scenario, at));
    return { expected, replaySum: sum, finalSum: sqlBalancesOf(play(scenario)).sum };
  },
  duplicates({ scenario }) {
    const { reader, difference } = must(play(scenario).frame.targets[0], 'a target');
    return { repeated: reader?.repeated, rows: difference?.keys, equal: difference?.equal };
  },
  sinks({ scenario }) {
    const { targets } = play(scenario).frame;
    const isEqual = ({ difference }: (typeof targets)[number]) =>
      difference && difference.equal === difference.keys;
    return { targets: targets.length, equal: targets.filter(isEqual).length };
  },
  moves({ scenario, at }) {
    const run = play(scenario, at);
    const shares = run.frame.captures.map(({ spans }) => spans.length);
    return {
      tables: sumOf(shares),
      captures: shares.length,
      most: Math.max(...shares),
      lagS: seconds(run.summary(2).figures.worstLagMs),
    };
  },
  failover({ scenario }) {
    const run = play(scenario);
    const [workerS = 0, ownerS = 0] = run.all('process.crashed').map(({ at }) => at / US_PER_S);
    return {
      leaseS: seconds(scenario.config.ticdc.sessionTtlUs / US_PER_MS),
      workerLagS: seconds(run.summary(workerS, ownerS).figures.worstLagMs),
      ownerLagS: seconds(run.summary(ownerS).figures.worstLagMs),
      lacking: run.report.outcome.delivery[0]?.lacking,
    };
  },

  tsoMap({ scenario }) {
    const run = play({ ...scenario, commands: [] });
    return { syncpoints: run.all('syncpoint.written').length, unequal: run.violations('point-in-time') };
  },
  rollBack({ scenario }) {
    const { at } = must(
      scenario.commands.findLast((each) => each.do === 'recover'),
      'the undo',
    );
    const { equal, lostTxns } = must(play(scenario).report.recovery, 'a recovery');
    return {
      sumBefore: downstreamSumOf(scenario, at - 1),
      sum: downstreamSumOf(scenario, scenario.untilUs),
      equal,
      lostTxns,
    };
  },
  undoSql({ scenario }) {
    const { frame, report } = play(scenario);
    const { total, inverses } = must(frame.undo, 'an undo');
    return { commits: total, rows: sumOf(inverses.map(({ count }) => count)), equal: report.recovery?.equal };
  },
  rpo() {
    const { own, baseline } = readRecording().cards.undo;
    return { undoS: seconds(own), redoS: seconds(baseline) };
  },
  rto({ scenario }) {
    const { rtoMs, phases } = must(play(scenario).report.recovery, 'a recovery');
    const waitMs = must(
      phases.find(({ name }) => name === 'wait'),
      'the wait for the operator',
    ).ms;
    return { rtoS: seconds(rtoMs), undoS: seconds(must(rtoMs, 'an RTO') - waitMs) };
  },

  slowView({ scenario }) {
    const [global, partial] = play(scenario).summary().streams;
    return { globalS: seconds(global?.figures.othersAgeMs), partialS: seconds(partial?.figures.othersAgeMs) };
  },
  barrierStream({ scenario, at }) {
    const [stream, unary] = play(scenario, at).summary().streams;
    return { streamS: seconds(stream?.figures.othersAgeMs), unaryS: seconds(unary?.figures.othersAgeMs) };
  },
  viewLog({ scenario }) {
    const { views, figures } = must(play(scenario).summary().streams[0], 'a cluster');
    const ageOf = (view: string) =>
      seconds(
        must(
          views.find(({ name }) => name === view),
          view,
        ).worstUs / US_PER_MS,
      );
    return {
      upstreamS: ageOf('accounts'),
      slowS: ageOf('levels'),
      logKb: rounded(must(figures.logKeptBytes, 'a log') / 1_000, 1),
    };
  },
  policies: ({ scenario }) => ({ each: QUERY_POLICIES.map((policy) => policyFigures(scenario, policy)) }),
  unconnected({ scenario, at }) {
    const { views, restarted } = must(play(scenario, at).summary().streams[0], 'a cluster');
    return { views: views.length, restarted: restarted.length };
  },
  connected({ scenario, at }) {
    const [global, partial] = play(scenario, at).summary().streams;
    return {
      views: partial?.views.length,
      restarted: partial?.restarted.length,
      restartedGlobally: global?.restarted.length,
    };
  },

  traffic({ scenario }) {
    const [own, other] = [scenario, withOtherReplicationMode(scenario)].map(
      (each) => play(each).figures.crossZoneBytes,
    );
    return { savedPercent: Math.round(-percentMore(own ?? null, other ?? null)) };
  },
  ownLog({ scenario }) {
    const [own, other] = [scenario, withOtherReplicationMode(scenario)].map((each) => play(each).figures);
    return {
      writeMs: rounded(own?.writeP50Ms, 1),
      writeWithoutMs: rounded(other?.writeP50Ms, 1),
      lagMs: rounded(own?.replicaLagP50Ms, 1),
      lagWithoutMs: rounded(other?.replicaLagP50Ms, 1),
    };
  },
  deadAgent({ scenario }) {
    const { writes, failedWrites, slowestWriteMs } = play(scenario).figures;
    return { writes, failed: failedWrites, slowestMs: rounded(slowestWriteMs, 1) };
  },
  zones({ scenario }) {
    const kilobytesOf = (run: ReturnType<typeof play>, fromS: number) =>
      rounded(must(run.summary(fromS, fromS + 1).figures.crossZoneBytes, 'traffic') / 1_000, 1);
    const run = play(scenario, 8 * US_PER_S);
    return {
      beforeKb: kilobytesOf(run, 1),
      movedKb: kilobytesOf(run, 3.9),
      mislabelledKb: kilobytesOf(run, 7),
    };
  },
  diskRead({ scenario }) {
    const run = play(scenario);
    const slowestMs = (fromS: number) => rounded(run.summary(fromS, fromS + 1).figures.slowestWriteMs, 1);
    return {
      reads: run.report.replication?.agents['disk-read'],
      slowestMs: slowestMs(4),
      slowestBeforeMs: slowestMs(1),
    };
  },
};

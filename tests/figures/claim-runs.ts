import { assert, must } from '../../src/base/assert.ts';
import type { Result } from '../../src/base/result.ts';
import { sampleOverhead } from '../../src/cli/bench/overhead-runs.ts';
import { EngineCore } from '../../src/engine/core.ts';
import { createEngine } from '../../src/engine/index.ts';
import { engineOf, storyOf } from '../../src/engine/testing.ts';
import { orThrow } from '../../src/model/arguments.ts';
import { physicalMs } from '../../src/model/ts.ts';
import { planVary } from '../../src/scenario/trade-off/plan.ts';
import { parseVary } from '../../src/scenario/trade-off/request.ts';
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
  readonly link: string;
}

export async function linkedMomentOf(link: string): Promise<LinkedMoment> {
  const { address } = valueOf(await readAddress(link));
  const scenario = must(scenarioOfAddress(address), `the run of ${link}`);
  const { at = null, stop = 0 } = 'viewpoint' in address ? address.viewpoint : {};
  if (address.kind !== 'path') return { link, scenario, at: at ?? scenario.untilUs };
  const { on } = must(learningStepAt(address)?.stops[stop - 1], `the stop of ${link}`);
  return { link, scenario, at: 'at' in on ? on.at : scenario.untilUs };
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
  engine.observe({ onRecord: (record) => records.push(record) });
  engine.advance(until);
  const summary = (fromS = 0, toS = engine.at / US_PER_S) =>
    engine.summary(Math.round(fromS * US_PER_S), Math.round(toS * US_PER_S));
  return {
    engine,
    records,
    summary,
    range: (fromS: number, toS: number) =>
      engine.measureRange({ from: Math.round(fromS * US_PER_S), to: Math.round(toS * US_PER_S) }),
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

/** The point of the throughput claim's plot that its link selects. */
const PLOTTED_THREADS = 32;

/** Returns by how many percent CDC changes a figure of `bench overhead` under a saturating load. */
function saturatedOverheadOf(figure: 'opsPerS' | 'p99Ms') {
  const [own = null, off = null] = (['batch-tso', 'off'] as const).map(
    (build) =>
      valueOf(sampleOverhead({ build, threads: SATURATING_THREADS }, 1, 50 * US_PER_MS, { createEngine }))[
        figure
      ],
  );
  return { manyThreads: SATURATING_THREADS, manyPercent: percentMore(own, off) };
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

function viewOf({ frame }: ReturnType<typeof play>, cluster: number, name: string) {
  return must(
    frame.streams[cluster]?.views.find((view) => view.name === name),
    name,
  );
}

const ageOf = ({ ageUs }: ReturnType<typeof viewOf>) => seconds(must(ageUs, 'an age') / US_PER_MS);

/** Returns the runs of a link's trade-off plot. */
export function plottedRunsOf({ link, scenario }: LinkedMoment) {
  const flags = must(new URLSearchParams(link.split('?')[1]).get('vary'), 'a trade-off');
  return orThrow(planVary(scenario, [], orThrow(parseVary(flags)))).points;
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
  secondValue({ scenario }) {
    const cases = PUBLISHED_DESIGNS['rawkv-cdc'].stories.filter((id) => id.startsWith('rawkv-case-'));
    return { runs: cases.length, ...keysOf(cases.map((id) => storyOf(id))), linked: keysOf([scenario]) };
  },
  backup: ({ scenario }) => keysOf([scenario]),
  rawLag: ({ scenario, at }) => ({
    cdcP99Ms: rounded(play(scenario, at).range(2, 9).cdcP99Ms, 0),
    worstLagS: seconds(play(scenario, at).range(2, 9).worstLagMs),
    productionS: seconds(
      play({ ...withTimers(scenario, 'real'), untilUs: 30 * US_PER_S }).figures.medianLagMs,
    ),
  }),
  latency({ scenario, at }) {
    const [p99Ms = 0, p99WithoutMs = 0] = [scenario, withoutCdc(scenario)].map((each) =>
      must(play(each, at).figures.writeP99Ms, 'a p99'),
    );
    return {
      p99Ms: rounded(p99Ms, 1),
      p99WithoutMs: rounded(p99WithoutMs, 1),
      percent: percentMore(p99Ms, p99WithoutMs),
      ...saturatedOverheadOf('p99Ms'),
    };
  },
  throughput(moment) {
    const [opsPerS = 0, opsPerSWithout = 0] = plottedRunsOf(moment)
      .filter(({ run }) => run.workload[0]?.threads === PLOTTED_THREADS)
      .map(({ run }) => rounded(play(run, 3 * US_PER_S).figures.opsPerS, 0));
    return {
      threads: PLOTTED_THREADS,
      opsPerS,
      opsPerSWithout,
      percent: percentMore(opsPerS, opsPerSWithout),
      ...saturatedOverheadOf('opsPerS'),
    };
  },

  watermark({ scenario, at }) {
    const run = play(lessonRun('ticdc', 2), at);
    return {
      rows: run.all('sink.wrote').length,
      disordered: run.violations('sink-order'),
      sum: sqlBalancesOf(run).sum,
      sumWithout: sqlBalancesOf(play(scenario, at)).sum,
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
    const {
      frame: { targets },
      all,
    } = play(scenario);
    const isEqual = ({ difference }: (typeof targets)[number]) =>
      difference && difference.equal === difference.keys;
    return {
      targets: targets.length,
      rowsEach: all('sink.wrote').length / targets.length,
      equal: targets.filter(isEqual).length,
    };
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
    const first = must(run.all('syncpoint.written')[0], 'a syncpoint');
    return {
      primaryMs: physicalMs(first.primaryTs),
      secondaryMs: physicalMs(first.secondaryTs),
      syncpoints: run.all('syncpoint.written').length,
      unequal: run.violations('point-in-time'),
    };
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
    return { rtoS: seconds(rtoMs), waitS: seconds(waitMs) };
  },

  slowView({ scenario }) {
    const [global, partial] = play(scenario).summary().streams;
    return { globalS: seconds(global?.figures.othersAgeMs), partialS: seconds(partial?.figures.othersAgeMs) };
  },
  barrierStream({ scenario, at }) {
    const [stream, unary] = play(scenario, at).summary().streams;
    return { streamS: seconds(stream?.figures.othersAgeMs), unaryS: seconds(unary?.figures.othersAgeMs) };
  },
  viewLog({ scenario, at }) {
    const run = play(scenario, at);
    const upstream = viewOf(run, 0, 'accounts');
    return {
      upstreamS: ageOf(upstream),
      slowS: ageOf(viewOf(run, 0, 'levels')),
      logKb: rounded(upstream.logBytes / 1_000, 1),
    };
  },
  policies({ scenario }) {
    const each = QUERY_POLICIES.map((policy) => policyFigures(scenario, policy));
    return { each, mixedSum: each.find(({ policy }) => policy === 'latest')?.sum };
  },
  unconnected({ scenario, at }) {
    const { views, restarted } = must(play(scenario, at).summary().streams[0], 'a cluster');
    return { views: views.length, restarted: restarted.length };
  },
  connected({ scenario, at }) {
    const run = play(scenario, at);
    const [global, partial] = run.summary().streams;
    return {
      globalS: ageOf(viewOf(run, 0, 'accounts')),
      upstreamS: ageOf(viewOf(run, 1, 'accounts')),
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
  ownLog({ scenario, at }) {
    const [own, other] = [scenario, withOtherReplicationMode(scenario)].map((each) => play(each, at).figures);
    return {
      writeMs: rounded(own?.writeP99Ms, 1),
      writeWithoutMs: rounded(other?.writeP99Ms, 1),
      lagMs: rounded(own?.replicaLagP50Ms, 1),
      lagWithoutMs: rounded(other?.replicaLagP50Ms, 1),
    };
  },
  deadAgent({ scenario }) {
    const { figures, range } = play(scenario);
    return {
      writes: figures.writes,
      failed: figures.failedWrites,
      medianMs: rounded(range(3, 4.9).writeP50Ms, 1),
      medianBeforeMs: rounded(range(1.1, 3).writeP50Ms, 1),
    };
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
    const p99Ms = (fromS: number) => rounded(run.range(fromS, fromS + 1).writeP99Ms, 1);
    return {
      reads: run.report.replication?.agents['disk-read'],
      p99Ms: p99Ms(4),
      p99BeforeMs: p99Ms(3),
    };
  },
};

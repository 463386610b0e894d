// @module-tag long

import { env } from 'node:process';
import { describe, expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { Rng } from '../../src/base/rng.ts';
import { performClickedAction } from '../../src/engine/free-play.ts';
import { changedScenario } from '../../src/engine/outcome/testing.ts';
import type { Action } from '../../src/model/command.ts';
import { describeWriteService } from '../../src/model/describe-outcome.ts';
import type { Effect } from '../../src/model/outcome.ts';
import type { TimeRange } from '../../src/model/range.ts';
import type { TraceRecord } from '../../src/model/trace.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { isFlowWorthDrawing } from '../../src/ui/messages/flow/action.ts';
import { groupCommandsIntoEpisodes } from '../../src/ui/narration/episode.ts';
import { narrateRun } from '../../src/ui/narration/testing.ts';
import { compareRuns } from '../../src/ui/state/comparison.ts';
import { flowAt } from '../flow/acted.ts';
import { smallOf, withLightLoad } from '../light.ts';
import { partOf, TEST_ALL } from '../matrix.ts';
import { valueOf } from '../page/tab.ts';
import { RUN_KINDS } from '../run-kinds.ts';
import type { RunKind, RunKindName } from '../run-kinds.ts';
import { startEngine } from '../stories/broken.ts';
import { engineOf, verbClicks } from './moment.ts';
import { about, expectTrueRange, LAG_SLACK_US, recorded, recountedFigures } from './ranges.ts';
import type { RecordedRun } from './ranges.ts';
import {
  countWrites,
  longestRequestUs,
  percentileOf,
  read,
  recordsOf,
  recountWorstLagUs,
  recountWorstViewAgeUs,
  writesOf,
} from './recount.ts';

/** Holds a range's table, a click's sentence and Compare against a recount of the trace, in every kind of run. */

const [MS, S] = [1_000, 1_000_000];
/** `RECOUNTS=20 npx vitest run tests/figures/recounted.test.ts` draws more. */
const SEEDS = Array.from({ length: Number(env['RECOUNTS'] ?? 1) }, (_, i) => i + 1);
const NUMBERS = 'no one two three four five six seven eight nine ten eleven twelve'.split(' ');

const kindNamed = (name: RunKindName) =>
  must(
    RUN_KINDS.find((kind) => kind.name === name),
    name,
  );
const electionUs = ({ config: { raft } }: ScenarioDoc) => raft.electionTicks * raft.tickUs;

/** A pessimistic transfer from an empty account ends without a record, so the accounts of such a bank are kept full. */
function withFullAccounts(doc: ScenarioDoc, isPessimistic = false): ScenarioDoc {
  const workload = doc.workload.map((load) =>
    load.kind === 'bank' && (isPessimistic || load.mode === 'pessimistic')
      ? { ...load, balance: 10_000 }
      : load,
  );
  return { ...doc, workload };
}

/** Most events come from the load. A bank keeps its conflicts with fewer accounts. */
function lightened(doc: ScenarioDoc): ScenarioDoc {
  if (electionUs(doc) > S) return doc.cluster.changefeeds.length > 0 ? smallOf(doc) : doc;
  const light = withLightLoad(doc, 30);
  return doc.id === 'txn-bank' ? changedScenario(light, [], ['workload.accounts=2']) : light;
}

function click({ engine }: RecordedRun, actions: readonly Action[]): void {
  for (const action of actions)
    performClickedAction(engine, action, { keeps: 'nothing', continues: 'always' });
}

/** The verbs, and failures of servers and zones. With transactions PD is spared, since one that gets no timestamp has no record. */
function clicksIn({ engine }: RecordedRun): Action[][] {
  const { processes, azs } = engine.frame();
  const isRaw = engine.doc.workload.every(({ kind }) => kind === 'mixed');
  const kinds = ['store', 'capture', ...(isRaw ? ['pd'] : [])];
  const servers = processes.filter(({ kind, cluster }) => kinds.includes(kind) && cluster === 'upstream');
  return [
    ...verbClicks(engine).filter(([first]) => first?.do !== 'disaster'),
    ...servers.flatMap(({ id: process }): Action[][] => [
      [{ do: 'kill', process }],
      [{ do: 'pause', process }],
    ]),
    ...(isRaw ? azs : []).map(({ id: az }): Action[] => [
      { do: 'fault', id: 'cut', fault: 'partition-az', with: { az } },
    ]),
  ];
}

function expectTrueRanges(run: RecordedRun, rng: Rng, end: number): void {
  for (let i = 0; i < 20; i++) {
    const from = i < 2 ? 0 : rng.between(0, end - MS);
    const range = { from, to: rng.between(from + MS, end) };
    const whole = expectTrueRange(run, range);
    const start = rng.between(range.from, range.from + Math.min(S / 10, range.to - range.from - 1));
    const part = run.engine.measureRange({ from: start, to: rng.between(start + 1, range.to) });
    for (const worst of ['worstLagMs', 'worstAtRiskMs'] as const)
      expect(whole[worst] ?? 0, `${worst} from ${from}`).toBeGreaterThanOrEqual(part[worst] ?? 0);
    for (const [j, { worstAgeMs }] of part.streams.entries())
      expect(whole.streams[j]?.worstAgeMs ?? 0).toBeGreaterThanOrEqual(worstAgeMs ?? 0);
  }
}

/** Each pattern has the figures of a sentence as its groups, and what the trace says of them in µs. */
function claimsOf(own: Counted, other: Counted): readonly (readonly [RegExp, ...(number | null)[]])[] {
  const time = String.raw`([\d.,]+\s[µm]?s)`;
  const pattern = (source: string) =>
    new RegExp(source.replaceAll('TIME', time).replaceAll('COUNT', String.raw`([\w,]+)`), 'i');
  return [
    [
      pattern('COUNT writes? stalled(?: instead of COUNT)?, (?:the slowest )?for TIME'),
      own.waited,
      other.waited,
      own.slowestUs,
    ],
    [pattern('COUNT had no response yet'), own.waiting],
    [pattern('COUNT writes? failed or timed out'), own.failed],
    [pattern('took TIME on average instead of TIME'), own.meanUs, other.meanUs],
    [pattern('stall averaged TIME instead of TIME'), own.usualUs, other.usualUs],
    [pattern('Lag peaked at TIME'), own.lagUs],
    [pattern('fell TIME behind'), own.lagUs],
  ];
}

type Counted = ReturnType<typeof counted>;

function counted(
  doc: ScenarioDoc,
  records: readonly TraceRecord[],
  { from, to }: TimeRange,
  waitsUs: number,
) {
  const [changefeed] = doc.cluster.changefeeds;
  return {
    ...countWrites(writesOf(records), from, to, waitsUs),
    lagUs: changefeed === undefined ? null : recountWorstLagUs(records, changefeed.id, from, to),
  };
}

function wrongClaims(sentence: string, own: Counted, other: Counted): string[] {
  return claimsOf(own, other).flatMap(([pattern, ...rights]) =>
    (pattern.exec(sentence)?.slice(1) ?? []).flatMap((printed: string | undefined, i) => {
      if (printed === undefined) return [];
      const { value, slack } = read(printed) ?? { value: NUMBERS.indexOf(printed.toLowerCase()), slack: 0 };
      const error =
        slack === 0 ? 0 : slack + own.slackUs + (pattern.source.match(/lag|behind/) ? LAG_SLACK_US : 0);
      return Math.abs(value - (rights[i] ?? NaN)) <= error
        ? []
        : `${printed}, but the trace has ${rights[i]}`;
    }),
  );
}

/** Plays on after the last command, for `laterUs` beyond the end of its measurement, and judges what is said of it. */
function expectTrueSentence(run: RecordedRun, story: ScenarioDoc, laterUs: number): string {
  const { engine, records } = run;
  const { doc } = engine;
  const episode = must(groupCommandsIntoEpisodes(story, doc, doc.commands).at(-1), 'an episode');
  const experiment = engine.experiment(episode.spec);
  while (!experiment.advance(Infinity, 10_000));
  const closedAt = must(experiment.view(0).closedAt, 'the end of the measurement');
  engine.advance(closedAt, Infinity, true);
  const end = closedAt + laterUs;
  engine.advance(end, Infinity, true);
  const { plain } = narrateRun({ ...bound(engine), experiment: () => experiment }, story);

  const { waitsUs } = engine.journal(0, 0);
  const commands = doc.commands.filter((_, i) => !episode.spec.commands.includes(i));
  const others = recordsOf({ ...doc, commands }, end);
  const count = (to: number) =>
    [records, others].map((each) => counted(doc, each, { from: episode.from, to }, waitsUs)) as [
      Counted,
      Counted,
    ];
  const [own, other] = count(closedAt);
  const { pair } = experiment.view(closedAt);
  for (const [figures, right] of [
    [pair.with, own],
    [pair.without, other],
  ] as const)
    expect(figures, plain).toMatchObject({
      waitedWrites: right.waited,
      waitingWrites: right.waiting,
      failedWrites: right.failed,
      slowestWriteMs: about(right.slowestUs, right.slackUs),
      meanWriteMs: about(right.meanUs, right.slackUs),
    });
  expect(wrongClaims(plain, own, other), plain).toEqual([]);

  // The measurement must not end before the cost does: no write is answered later after a far longer wait.
  const [all, allOthers] = count(end);
  const isOver = all.waiting + all.failed === 0;
  const reportedUs = Math.max(own.slowestUs ?? 0, allOthers.slowestUs ?? 0);
  if (isOver) expect(all.slowestUs ?? 0, plain).toBeLessThan(reportedUs + electionUs(doc) / 4);
  if (isOver) expect(plain).not.toMatch(/no response yet/);
  if ((own.slowestUs ?? 0) > (other.slowestUs ?? 0) + electionUs(doc) / 2)
    expect(plain).not.toMatch(/writes were unaffected|no significant effect/i);
  return plain;
}

function bound(engine: RecordedRun['engine']) {
  return { doc: engine.doc, at: engine.at, frame: () => engine.frame(), marks: () => engine.marks() };
}

/** A change for each kind of run, and the figure in which it makes a difference, if that is certain. */
const VARIANTS: Record<RunKindName, readonly [set: string, figure: Effect['figure'] | null]> = {
  'the first screen': ['config.cdc.minTsIntervalUs=1s', 'lag'],
  'the first screen on production timers': ['config.disk.fsyncUs=3ms', 'latency'],
  'a bank with conflicts': ['workload.mode=pessimistic', null],
  'a bank with deadlocks': ['workload.mode=optimistic', null],
  'transactions sent statement by statement': ['config.disk.fsyncUs=3ms', 'latency'],
  'a document with only defaults': ['config.raft.tickUs=3s', 'withoutService'],
  '100 Regions on nine stores': ['config.net.crossAzUs=3ms', 'latency'],
  'readers across zones': ['config.disk.fsyncUs=10ms', 'latency'],
  'a disaster recovery': ['config.net.crossAzUs=3ms', 'latency'],
  'streaming views': ['config.cdc.minTsIntervalUs=2s', 'lag'],
  'follower replication': ['config.net.crossAzUs=3ms', 'latency'],
};

async function expectTrueComparison({ scenario, busy }: RunKind, set: string) {
  const { to } = busy;
  const variant = changedScenario(scenario, [], [set]);
  const { a, b, effects } = valueOf(
    await compareRuns(startEngine, { a: scenario, b: variant }, to, () => undefined),
  );
  const sides = [];
  for (const { scenario: doc, measureRange, report } of [a, b]) {
    const records = recordsOf(doc, to + S);
    const { waitsUs } = recorded(doc).engine.journal(0, 0);
    expect(await measureRange({ from: 0, to })).toMatchObject(
      recountedFigures(doc, records, { from: 0, to }, waitsUs),
    );
    const right = counted(doc, records, { from: 0, to }, waitsUs);
    const statements = describeWriteService(report.outcome).find(([id]) =>
      /all-answered|in-the-end/.test(id),
    );
    if (statements !== undefined) expect(statements[1]).toBe(right.answered);
    const afterStartUs = counted(doc, records, { from: 2.5 * S, to }, waitsUs).lagUs;
    sides.push({
      ...right,
      afterStartUs,
      viewAgeUs: recountWorstViewAgeUs(records, 0, to),
      silenceUs: longestRequestUs(records, to),
      hasDisaster: doc.commands.some((each) => each.do === 'disaster'),
    });
  }
  const [x, y] = sides as [(typeof sides)[number], (typeof sides)[number]];
  for (const effect of effects) {
    const { figure, subject, isUsual, isMedian, isAfterStart } = effect;
    const matches = (of: (side: typeof x) => unknown) => expect(effect).toMatchObject({ a: of(x), b: of(y) });
    if (figure === 'latency')
      matches(({ latencies, usualUs, meanUs, slackUs }) => {
        const averageUs = isUsual ? usualUs : meanUs;
        return about(isMedian ? percentileOf(latencies, 50) : averageUs, slackUs);
      });
    if (figure === 'failedWrites' && !x.hasDisaster) matches(({ failed }) => failed);
    if (figure === 'lag' && subject === 'cf-1' && !isAfterStart)
      matches(({ lagUs }) => about(lagUs, LAG_SLACK_US));
    if (figure === 'lag' && subject === 'cf-1') {
      expect(effect.a * MS).toBeGreaterThan((x.afterStartUs ?? 0) - LAG_SLACK_US);
      expect(effect.b * MS).toBeGreaterThan((y.afterStartUs ?? 0) - LAG_SLACK_US);
    }
    if (figure === 'lag' && subject === 'total') matches(({ viewAgeUs }) => about(viewAgeUs, LAG_SLACK_US));
    if (figure === 'withoutService') expect(effect.b > effect.a).toBe(y.silenceUs > x.silenceUs);
  }
  // Unless an outage decides the mean, the run with the slower writes is never called the faster one.
  const latency = effects.find(({ figure }) => figure === 'latency');
  if (latency !== undefined && Math.max(x.slowestUs ?? 0, y.slowestUs ?? 0) < electionUs(scenario))
    expect(latency.b > latency.a).toBe((y.meanUs ?? 0) > (x.meanUs ?? 0));
  return effects;
}

describe.each(RUN_KINDS)('in $name', (kind) => {
  const { name, busy } = kind;
  const scenario = withFullAccounts(TEST_ALL ? kind.scenario : lightened(kind.scenario));

  // Without `TEST_ALL=1`, clicks and comparisons take turns among the kinds of run.
  const hasClick = partOf(RUN_KINDS, 2).includes(kind);
  const [clickSeeds, compareSeeds] = [hasClick ? SEEDS : [], TEST_ALL || !hasClick ? SEEDS : []];

  test.each(SEEDS)('the table of a random range agrees with the trace (seed %i)', (seed) => {
    const run = recorded({ ...scenario, seed });
    // A transaction's commit tells when it began, so the trace goes on.
    run.engine.advance(busy.to + S, Infinity, true);
    expectTrueRanges(run, Rng.fromSeed(seed), Math.min(busy.to, run.engine.at));
    if (name.startsWith('a bank')) expect(run.engine.measureRange(busy).abortedAttempts).toBeGreaterThan(0);
  });

  test.each(clickSeeds)(
    'so do the sentence about a random click, and the ranges around it (seed %i)',
    (seed) => {
      const rng = Rng.fromSeed(seed + name.length);
      const story = { ...scenario, seed };
      const run = recorded(story);
      const { engine } = run;
      const firstFailureAt = story.commands.find((each) => /kill|fault/.test(each.do))?.at ?? busy.to;
      engine.advance(rng.between(busy.from, Math.min(busy.to, firstFailureAt)), Infinity, true);
      const offered = clicksIn(run);
      click(run, must(offered[rng.below(offered.length)], 'a click'));
      expectTrueSentence(run, story, 2 * electionUs(story));
      const end = engine.at - electionUs(story);
      expectTrueRanges(run, rng, end);
      // The same after a seek, where the run stands at the range's end.
      const range = { from: 0, to: rng.between(busy.from, end) };
      const before = engine.measureRange(range);
      engine.seek(range.to);
      expect(engine.measureRange(range)).toEqual(before);
    },
  );

  test.each(compareSeeds)('and so does Compare (seed %i)', async (seed) => {
    const [set, figure] = VARIANTS[name];
    const doc = withFullAccounts({ ...scenario, seed }, set.endsWith('pessimistic'));
    const effects = await expectTrueComparison({ ...kind, scenario: doc }, set);
    if (figure !== null && seed === 1) expect(effects.map((each) => each.figure)).toContain(figure);
  });
});

test('among ceaseless conflicts, the measurement of a harmless click still ends', () => {
  const bank = { ...kindNamed('a bank with conflicts').scenario, commands: [] };
  const story = changedScenario(
    bank,
    [],
    ['workload.accounts=2', 'workload.threads=12', 'workload.thinkUs=1ms', 'workload.balance=10000'],
  );
  const engine = engineOf(changedScenario(story, ['0.2s splitRegion region=3']));
  engine.advance(2 * S, Infinity, true);
  expect(engine.measureRange({ from: 0, to: 2 * S }).waiting).toBeGreaterThan(0);
  expect(narrateRun(engine, story).experiment).toMatchObject({ closedAt: 1.6 * S, isCutShort: false });
});

test('the pessimistic bank is not called worse, since its transfers take less time to commit', async () => {
  const bank = kindNamed('a bank with conflicts');
  const effects = await expectTrueComparison(
    { ...bank, busy: { from: 0, to: (TEST_ALL ? 6 : 1.5) * S } },
    'workload.mode=pessimistic',
  );
  expect(effects.filter(({ a, b }) => b > a)).toEqual([]);
});

test.each([
  [
    'a document with only defaults',
    '5s kill process=store-1',
    /writes stalled, the slowest for 1\d\.\d\ss\. No writes were lost\.$/,
  ],
  ['the first screen on production timers', '9s kill process=capture-b', /fell 1\d\.\d\ss behind\.$/],
] as const)('in %s, “%s” has the same sentence and flow at any speed', (name, command, sentence) => {
  const story = { ...lightened(kindNamed(name).scenario), commands: [] };
  const run = recorded(changedScenario({ ...story, rate: 0.01 }, [command]));
  const slow = expectTrueSentence(run, story, electionUs(story));
  expect(slow).toMatch(sentence);
  const { engine } = run;
  const flow = must(flowAt(engine, story), 'a flow');
  expect(isFlowWorthDrawing(flow.action, flow.flow)).toBe(true);

  const fast = engineOf({ ...engine.doc, rate: 50 });
  fast.advance(engine.at, Infinity, true);
  expect(narrateRun(fast, story, 0, Infinity).plain).toBe(slow);
  expect(flowAt(fast, story)?.diagram).toEqual(flow.diagram);
});

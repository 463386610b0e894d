// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { createEngineCore } from '../../src/engine/core.ts';
import type { EngineCore } from '../../src/engine/core.ts';
import { changedScenario, deliveryStateById } from '../../src/engine/outcome/testing.ts';
import { storyOf } from '../../src/engine/testing.ts';
import { US_PER_S } from '../../src/model/time.ts';
import { totalDurationOf } from '../../src/model/waterfall.ts';
import { stripMarkup } from '../../src/ui/narration/markup.ts';
import { describeCurrentWait } from '../../src/ui/narration/situation.ts';
import { tell, namesOf } from '../../src/ui/strings/index.ts';
import { lagRowName, lagSentence } from '../../src/ui/waterfall/lag-text.ts';

const S = US_PER_S;

function played(id: string, seconds: number, script?: readonly string[]): EngineCore {
  const scenario =
    script === undefined ? storyOf(id) : changedScenario(storyOf(id, { commands: [] }), script);
  const built = createEngineCore(scenario, { history: true, isOpenEnded: true });
  if (!built.ok) throw new Error(built.error);
  built.value.advance(seconds * S);
  return built.value;
}

const describe = (core: EngineCore, to = core.at) =>
  core
    .journal(0, to)
    .costs.map(({ of, causes }) => [of, ...causes.map(({ says }) => says.join(' '))].join(': '));

const KILL_THEN_SPLIT = [
  '2.15s kill process=capture-b',
  '2.36s splitRegion region=4',
  '3.75s splitRegion region=2',
];

test.each(['a-store-dies', 'async-commit', 'ckpt-global-vs-partial'])(
  '%s has no cost without its script',
  (id) => {
    expect(describe(played(id, 3, []))).toEqual([]);
  },
);

test('a spike begins with its cause, whatever is done after it', () => {
  const core = played('a-store-dies', 8, KILL_THEN_SPLIT);
  expect(describe(core)).toEqual(['changefeed: cause.down capture-b']);
  expect(core.journal(0, core.at).costs[0]?.from).toBe(2.15 * S);
});

test('each failure is named from its start, also on top of a lag that another keeps high', () => {
  const script = [
    '2s fault id=f fault=slow-disk process=r-store-101 addUs=500000',
    '7s kill process=capture-b',
  ];
  const { costs } = played('a-store-dies', 11, script).journal(0, 11 * S);
  expect(
    costs.flatMap(({ causes }) => causes.map(({ says, from }) => [says[0], Math.floor(from / S)])),
  ).toEqual([
    ['cause.disk-slow', 2],
    ['cause.down', 7],
  ]);
});

test('an outage and a spike have their own causes', () => {
  expect(
    describe(played('ycsb-a', 6, ['2s kill process=pd-1', '2.7s kill process=capture-a'])).sort(),
  ).toEqual([expect.stringMatching(/^changefeed: cause.down capture-a/), 'writes: cause.down pd-1']);
});

test('a lost majority names both failures, in the sentence, the bar and the waterfall', () => {
  const core = played('a-store-dies', 7, [
    '2.3s fault id=f fault=partition-az az=az-2',
    '3.75s kill process=store-3',
  ]);
  const [frame, both] = [core.frame(), 'store 2 is isolated in AZ 2, and store 3 is down'];
  expect(stripMarkup(describeCurrentWait(frame) ?? '')).toBe(
    `Writes are unavailable. Every Region has lost quorum: ${both}.`,
  );
  expect(tell(must(deliveryStateById(frame.outcome, 'cf-1').cause, 'a cause').says, namesOf(frame))).toBe(
    both,
  );
  const waterfall = must(core.lagWaterfall({ id: 'cf-1', at: core.at }), 'a waterfall');
  expect(lagSentence(waterfall, frame)).toContain(both);
});

test('the past shows no later cause, and another future forgets the former one', () => {
  const core = played('a-store-dies', 8, KILL_THEN_SPLIT);
  expect(core.journal(0, 3 * S).costs).toEqual(
    played('a-store-dies', 3, KILL_THEN_SPLIT).journal(0, 3 * S).costs,
  );
  core.seek(2 * S);
  core.rewrite([]);
  core.act({ do: 'pause', process: 'capture-b' });
  core.advance(8 * S);
  expect(describe(core)).toEqual(['changefeed: cause.paused capture-b']);
  expect(core.journal(0, 8 * S).costs).toEqual(
    played('a-store-dies', 8, ['2s pause process=capture-b']).journal(0, 8 * S).costs,
  );
});

test('the worst lag is explained after it is over, and the failure lasts until the lease has run out', () => {
  const core = played('a-store-dies', 8, KILL_THEN_SPLIT);
  const waterfall = must(core.lagWaterfall(must(core.worstLag(0, core.at, null), 'a lag')), 'a waterfall');
  const names = core.frame();
  expect(lagSentence(waterfall, names)).toMatch(
    /^At 5\.6\d\d s, changefeed cf-1 is 4\.5 s behind: for about 2\.\d s, capture B is down\.$/,
  );
  expect(waterfall.rows.map((row) => lagRowName(row, names)).slice(0, 3)).toEqual([
    'Normal lag',
    'Capture B is down',
    'Capture A is taking over a span',
  ]);
  const [expired] = core.search({
    before: core.at,
    limit: 1,
    kinds: ['etcd.lease-expired'],
    region: null,
    process: null,
    text: '',
  }).records;
  expect(Math.abs((waterfall.rows[1]?.bars.at(-1)?.to ?? 0) - (expired?.at ?? Infinity))).toBeLessThan(
    0.2 * S,
  );
  const healthy =
    played('a-store-dies', 5, [])
      .journal(3 * S, 5 * S)
      .lags[0]?.points.at(-1)?.us ?? 0;
  expect(totalDurationOf(waterfall.rows[0]?.bars ?? []) / healthy).toBeCloseTo(1, 1);
  expect(core.lagWaterfall({ id: 'cf-1', at: 9 * S })).toBeNull();
  expect(core.lagWaterfall({ id: 'cf-9', at: S })).toBeNull();
});

test.each(['a-store-dies', 'two-feeds', 'ckpt-view-fails'])(
  'in %s the bars cover the printed lag at every moment',
  (id) => {
    const core = played(id, 0);
    for (let at = 250_000; at < 11 * S; at += 470_000) {
      core.advance(at);
      for (const { id: subject, lagMs } of core.frame().outcome.delivery) {
        if (lagMs === null) continue;
        const { rows } = must(core.lagWaterfall({ id: subject, at: core.at }), `the lag of ${subject}`);
        const bars = rows.flatMap((row) => row.bars).sort((a, b) => a.from - b.from);
        expect(bars.map(({ to }) => to)).toEqual([...bars.slice(1).map(({ from }) => from), core.at]);
        expect(Math.abs(totalDurationOf(bars) / 1_000 - lagMs)).toBeLessThan(1);
      }
    }
  },
);

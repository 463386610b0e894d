// @module-tag long

import { expect, test } from 'vitest';
import { canBeBeaten, isWithinLuck, losesTo, rankTries, type Contender } from './rank.ts';

const ELECTION_MS = 1_000;
type Numbered = Contender & { index: number };
const tried = (index: number, recoveredAfterMs: number | null, more: Partial<Contender> = {}): Numbered => ({
  index,
  recoveredAfterMs,
  worstLagMs: 2_000,
  withoutServiceMs: 0,
  prices: [],
  barred: null,
  force: index === 0 ? null : 'none',
  needsAction: false,
  wholeAfterMs: 0,
  remaining: [],
  ...more,
});

test.each<[string, Numbered[], number[], number]>([
  ['the sooner wins', [tried(0, null), tried(1, 3_000), tried(2, 1_000)], [2, 1, 0], 1],
  ['a small lead over waiting is a tie, which waiting wins', [tried(0, 1_700), tried(1, 1_500)], [0, 1], 2],
  [
    'a kill comes after a stop that is about as fast, and that after a move',
    [tried(0, null), tried(1, 500, { force: 'kill' }), tried(2, 1_000, { force: 'stop' }), tried(3, 2_400)],
    [3, 2, 1, 0],
    1,
  ],
  [
    'of two tied tries, one that leaves a changefeed stopped comes second',
    [tried(0, null), tried(1, 1_000, { prices: [{ is: 'stopped', changefeed: 'cf-1' }] }), tried(2, 1_200)],
    [2, 1, 0],
    2,
  ],
  ['a stop wins by more than two timeouts', [tried(0, 3_100), tried(1, 1_000, { force: 'stop' })], [1, 0], 1],
  [
    'a stop that only shortens an election does not beat waiting',
    [tried(0, 1_800, { withoutServiceMs: 1_800 }), tried(1, 900, { force: 'kill', withoutServiceMs: 900 })],
    [0, 1],
    1,
  ],
  [
    'a try that mends what needed somebody comes before waiting, though neither recovers',
    [tried(0, null, { needsAction: true }), tried(1, null)],
    [1, 0],
    0,
  ],
  [
    'a barred try is not best even if it alone recovers',
    [tried(0, null), tried(1, 300, { barred: 'last-resort' })],
    [1, 0],
    0,
  ],
  [
    'an outage outweighs a lead',
    [tried(0, null), tried(1, 2_300, { withoutServiceMs: 1_300 }), tried(2, 3_800)],
    [2, 1, 0],
    1,
  ],
  [
    'the sooner repair breaks a tie',
    [
      tried(0, 0, { wholeAfterMs: null }),
      tried(1, 0, { wholeAfterMs: 4_000 }),
      tried(2, 0, { wholeAfterMs: 900 }),
    ],
    [2, 1, 0],
    1,
  ],
  [
    'if waiting ends the trouble as fast, the repair decides',
    [
      tried(0, 1_500, { wholeAfterMs: 5_000 }),
      tried(1, 1_500, { wholeAfterMs: null }),
      tried(2, 1_500, { wholeAfterMs: 300 }),
    ],
    [2, 0, 1],
    1,
  ],
  [
    'a try that is worse than doing nothing does not tie with it',
    [tried(0, 1_500), tried(1, 1_400, { withoutServiceMs: 300 })],
    [0, 1],
    1,
  ],
  [
    'the smaller slowdown breaks a tie',
    [tried(0, 0, { remaining: [{ figure: 'latency', subject: null, a: 3, b: 28 }] }), tried(1, 300)],
    [1, 0],
    1,
  ],
  [
    'a barred try comes after any cure',
    [tried(0, null), tried(1, 300, { barred: 'no-command' }), tried(2, 6_000, { force: 'kill' })],
    [2, 1, 0],
    1,
  ],
  [
    'a repair does not outweigh a recovery',
    [tried(0, 3_000), tried(1, 1_000, { wholeAfterMs: null })],
    [1, 0],
    1,
  ],
  ['none is best if none recovers', [tried(0, null, { worstLagMs: 9_000 }), tried(1, null)], [1, 0], 0],
  [
    'removing what lags does not lead',
    [tried(0, null), tried(1, null, { worstLagMs: null, prices: [{ is: 'stopped', changefeed: 'cf-1' }] })],
    [0, 1],
    0,
  ],
])('%s', (_, tries, order, best) => {
  const ranked = rankTries(tries, ELECTION_MS);
  expect([ranked.order.map(({ index }) => index), ranked.best]).toEqual([order, best]);
});

test('a try with a gain and a price is not worse than doing nothing', () => {
  const [untouched, outage] = [tried(0, 5_000), { withoutServiceMs: 1_000 }];
  expect(losesTo(tried(1, 2_000, outage), untouched, ELECTION_MS)).toBe(false);
  expect(losesTo(tried(1, 5_000, outage), untouched, ELECTION_MS)).toBe(true);
});

test('nothing can beat a cure at once, and no stop a cure within two timeouts', () => {
  const canBeat = (ms: number) =>
    (['none', 'stop'] as const).map((force) => canBeBeaten(tried(1, ms), force, ELECTION_MS));
  expect([400, 1_900, 2_100].map(canBeat)).toEqual([
    [false, false],
    [true, false],
    [true, true],
  ]);
});

test('only a lead of up to two election timeouts may be luck', () => {
  const isLuck = (otherMs: number | null) => isWithinLuck(tried(1, 1_000), tried(0, otherMs), ELECTION_MS);
  expect([2_000, 3_000, 3_100, null].map(isLuck)).toEqual([true, true, false, false]);
});

test('a try that is still in trouble can beat waiting only by a shorter outage or a faster repair', () => {
  const waiting = tried(0, 5_000, { withoutServiceMs: 2_000, wholeAfterMs: null });
  const late = { recoveredAfterMs: 4_600, withoutServiceMs: 1_600, wholeAfterMs: null };
  const cases = [{}, { recoveredAfterMs: 4_400 }, { withoutServiceMs: 1_400 }, { wholeAfterMs: 0 }];
  expect(cases.map((each) => canBeBeaten(waiting, 'none', ELECTION_MS, { ...late, ...each }))).toEqual([
    false,
    true,
    true,
    true,
  ]);
});

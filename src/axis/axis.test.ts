import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { US_PER_S as S } from '../model/time.ts';
import { timeScale, timeTicks } from './time.ts';
import { decadeTicks, innerTicks, linearTicks, logTicks, roundUpToNiceNumber } from './values.ts';

/** The ticks of an axis that has room for `count` steps of 100 px. */
const ticksOf = (from: number, to: number, count: number, origin?: number) =>
  timeTicks(timeScale({ from, to }, { x: 0, w: 100 * count }), 100, origin);
const labelsOf = (...given: Parameters<typeof ticksOf>) => ticksOf(...given).map(({ label }) => label);

describe('the ticks of a time axis', () => {
  test('are round, with as many decimals as their step needs', () => {
    expect(labelsOf(0.9 * S, 3 * S, 5)).toEqual(['1.0 s', '1.5 s', '2.0 s', '2.5 s', '3.0 s']);
    expect(labelsOf(1_234, 4_678, 4)).toEqual(['0.002 s', '0.003 s', '0.004 s']);
    expect(labelsOf(S, S + 2, 9)).toEqual(['1.000000 s', '1.000001 s', '1.000002 s']);
  });

  test('follow the clock above ten seconds, and are whole days beyond half a day', () => {
    expect(labelsOf(0, 100 * S, 4)).toEqual(['0 s', '30 s', '60 s', '90 s']);
    expect(labelsOf(0, 300 * S, 3)).toEqual(['0 min', '2 min', '4 min']);
    const day = 86_400 * S;
    expect(ticksOf(0, 5 * day, 3).map(({ at }) => at)).toEqual([0, 2 * day, 4 * day]);
  });

  test('count from an origin', () => {
    expect(ticksOf(0.5 * S, 2.5 * S, 2, 1.5 * S)).toEqual([
      { at: 0.5 * S, x: 0, label: 'T−1 s' },
      { at: 1.5 * S, x: 100, label: 'T+0 s' },
      { at: 2.5 * S, x: 200, label: 'T+1 s' },
    ]);
  });

  test('lie inside the range, keep their distance, and have distinct labels', async () => {
    await fc.assert(
      fc.property(fc.nat(1e9), fc.maxSafeNat(), fc.nat(30), (from, length, count) => {
        const to = from + 1 + (length % 1e13);
        const ticks = ticksOf(from, to, count);
        expect(ticks.filter(({ at }) => at < from || at > to)).toEqual([]);
        expect(new Set(ticks.map(({ label }) => label)).size).toBe(ticks.length);
        const [first, second] = ticks;
        if (first && second && count > 0) expect(second.x - first.x).toBeGreaterThan(count > 5 ? 88 : 55);
      }),
    );
  });
});

describe('round values', () => {
  test('are the next step times a power of ten', () => {
    expect([1, 130, 200, 4_100, 70].map((value) => roundUpToNiceNumber(value))).toEqual([
      1, 200, 200, 5_000, 100,
    ]);
  });

  test('are ticks from 0 to the top, and inner ticks keep clear of the top', () => {
    expect([linearTicks(10, 2), linearTicks(13, 3)]).toEqual([
      [0, 5, 10],
      [0, 5, 10],
    ]);
    expect([innerTicks(10.5, 3), innerTicks(13, 3)]).toEqual([
      [0, 5],
      [0, 5, 10],
    ]);
  });

  test('on a logarithmic axis are chosen digits, or decades that do not touch', () => {
    expect(logTicks(0.15, 30, [1, 2, 5])).toEqual([0.2, 0.5, 1, 2, 5, 10, 20]);
    expect(decadeTicks(10, 5_000, 9)).toEqual([10, 100, 1_000]);
    expect(decadeTicks(0.1, 1_000, 4)).toEqual([0.1, 1, 10, 100, 1_000]);
    expect(decadeTicks(1, 100_000, 3)).toEqual([1, 100, 10_000]);
  });
});

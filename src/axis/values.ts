import { ticks } from 'd3-array';
import { scaleLog } from 'd3-scale';

/**
 * d3 rounds a step to the nearest round number, which may be shorter than the step asked for. Asking for a step this many times as long makes
 * it round up instead, so that labels keep their distance. Only a step of 2 can still be up to an eighth too short.
 */
export const ROUND_UP = 1.41;

/** The smallest of `steps` times a power of ten that is at least `value`. d3's `nice` knows only 1, 2 and 5, which can waste half a plot. */
export function roundUpToNiceNumber(value: number, steps: readonly number[] = [1, 2, 5]): number {
  const powerOfTen = Number(`1e${value.toExponential().split('e')[1]}`);
  return value === 0 ? 0 : (steps.find((step) => step * powerOfTen >= value) ?? 10) * powerOfTen;
}

/** Returns round values from 0 to `top`, for an axis that has room for `count` steps. */
export function linearTicks(top: number, count: number): number[] {
  return ticks(0, top, Math.max(1, count) / ROUND_UP);
}

/** Like `linearTicks`, but without a tick close to `top`, whose label would extend beyond the plot. However low the plot, one tick is above 0. */
export function innerTicks(top: number, count: number): number[] {
  const all = linearTicks(top, count);
  const inner = all.filter((value) => top - value > 0.2 * (all[1] ?? 0));
  return inner.length < 2 ? [0, top / 2] : inner;
}

/** Returns the values from `low` to `high` that are one of `digits` times a power of ten. */
export function logTicks(low: number, high: number, digits: readonly number[]): number[] {
  // d3 gives all nine multiples of each power of ten if it is asked for more ticks than there are decades.
  return scaleLog([low, high], [0, 1])
    .ticks(Math.log10(high / low) + 1)
    .filter((value) => digits.includes(Number(value.toExponential().split('e')[0])));
}

/** Returns the powers of ten from `low` to `high`. Decades are skipped so that there are at most `count` steps. */
export function decadeTicks(low: number, high: number, count: number): number[] {
  const all = logTicks(low, high, [1]);
  const stride = Math.max(1, Math.ceil((all.length - 1) / Math.max(1, count)));
  return all.filter((_, i) => i % stride === 0);
}

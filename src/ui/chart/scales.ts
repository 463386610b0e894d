import { scaleLinear, scaleLog } from 'd3-scale';
import { decadeTicks, innerTicks, linearTicks, roundUpToNiceNumber } from '../../axis/values.ts';

/** Maps values to heights in a plot. */
export interface Scale {
  /** Returns a value's relative height: 0 at the bottom, 1 at the top, and beyond those for a value that does not fit. */
  readonly heightOf: (value: number) => number;
  /** Round values that cut the scale into about `count` steps. */
  readonly ticks: (count: number) => readonly number[];
}

export function linearScale(top: number): Scale {
  return {
    heightOf: scaleLinear([0, top], [0, 1]).unknown(Number.NaN),
    ticks: (count) => linearTicks(top, count),
  };
}

/** Returns a logarithmic scale. Values below `low`, such as 0, lie at its bottom. */
export function logScale(low: number, high: number): Scale {
  const scale = scaleLog([low, high], [0, 1]).unknown(Number.NaN);
  return {
    heightOf: (value) => scale(Math.max(value, low)),
    ticks: (count) => decadeTicks(low, high, count),
  };
}

/** Returns the range of the lag axis, which is also the depth of the resolved-ts view, with a margin beyond the worst lag. */
export function lagAxisMaxFor(worstUs: number): number {
  return roundUpToNiceNumber(Math.max(500_000, worstUs * 1.22), [1, 2, 3, 5, 8]);
}

/** Returns a linear scale without a tick at 0. While its range `top` is animated toward `goal`, the ticks are already those of `goal`. */
export function easedLinearScale(top: number, goal: number): Scale {
  return {
    ...linearScale(top),
    ticks: (count) => innerTicks(goal, count).filter((value) => value > 0 && value < top),
  };
}

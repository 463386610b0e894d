import { clamp } from '../base/geometry.ts';
import { decadeTicks, innerTicks, linearTicks, roundUp } from './ticks.ts';

/** Where values stand in a plot. */
export interface Scale {
  /** 0 at the bottom, 1 at the top. */
  readonly heightOf: (value: number) => number;
  /** Round values that cut the scale into about `count` steps. */
  readonly ticks: (count: number) => readonly number[];
}

export function linearScale(top: number): Scale {
  return { heightOf: (value) => value / top, ticks: (count) => linearTicks(top, count) };
}

/** Values beyond its ends stand at them. */
export function logScale(low: number, high: number): Scale {
  return {
    heightOf: (value) => Math.log(clamp(value, low, high) / low) / Math.log(high / low),
    ticks: (count) => decadeTicks(low, high, count),
  };
}

/** The tide's depth, with water left below the worst lag. */
export function depthFor(worstUs: number): number {
  return roundUp(Math.max(500_000, worstUs * 1.22), [1, 2, 3, 5, 8]);
}

/** Downwards from 0, like the tide. While the depth is on its way to `goalUs`, the ticks are already those of the goal. */
export function depthScale(depthUs: number, goalUs: number): Scale {
  return {
    heightOf: (us) => 1 - Math.min(1.02, us / depthUs),
    ticks: (count) => innerTicks(goalUs, count).filter((us) => us < depthUs),
  };
}

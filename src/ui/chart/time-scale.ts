import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { timeScale } from '../../axis/time.ts';
import type { TimeScale } from '../../axis/time.ts';
import type { SimTime } from '../../model/time.ts';
import { clamp } from '../base/geometry.ts';
import type { TimeAxis } from './chart.ts';

type Span = Pick<TimeAxis, 'box' | 'window'>;

/** An axis is plain data, and thousands of points are placed on it in each frame, so its scale is built only once. */
const scales = new WeakMap<Span, TimeScale>();

function scaleOf(axis: Span): TimeScale {
  const known = scales.get(axis);
  if (known !== undefined) return known;
  const scale = timeScale(axis.window, axis.box);
  scales.set(axis, scale);
  return scale;
}

export function xOfTime(axis: Span, at: SimTime): number {
  return scaleOf(axis)(at);
}

/** Returns the time at `x`, clamped to the window. */
export function timeAtX(axis: Span, x: number): SimTime {
  return clamp(scaleOf(axis).invert(x), axis.window.from, axis.window.to);
}

/**
 * Returns a scale from 0 to 1 that gives each of `moments` a column of equal width, starting at that moment. This separates moments a
 * microsecond apart, which an axis to scale would draw on top of each other.
 */
export function equalColumnScale(moments: readonly SimTime[]): (at: SimTime) => number {
  if (moments.length < 2) return () => 0;
  return scaleLinear(
    moments,
    range(moments.length).map((column) => column / moments.length),
  ).clamp(true);
}

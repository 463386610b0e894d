import type { SimTime } from '../../model/time.ts';
import { clamp } from '../base/geometry.ts';
import type { TimeWindow } from '../state/chart-window.ts';
import type { TimeAxis } from './chart.ts';

type Span = Pick<TimeAxis, 'box' | 'window'>;

/** Returns a time's relative position in a window: 0 at the start, 1 at the end. */
export function fractionOfWindow({ from, to }: TimeWindow, at: SimTime): number {
  return (at - from) / Math.max(1, to - from);
}

export function xOfTime({ box, window }: Span, at: SimTime): number {
  return box.x + fractionOfWindow(window, at) * box.w;
}

/** Returns the time at `x`, clamped to the window. */
export function timeAtX({ box, window: { from, to } }: Span, x: number): SimTime {
  return from + clamp((x - box.x) / Math.max(1, box.w), 0, 1) * (to - from);
}

/**
 * Returns a time's position, from 0 to 1, on an axis that gives each of `moments` a column of equal width, starting at that moment. This
 * separates moments a microsecond apart, which an axis to scale would draw on top of each other.
 */
export function fractionOnEqualColumnAxis(moments: readonly SimTime[], at: SimTime): number {
  const column = Math.max(
    0,
    moments.findLastIndex((moment) => moment <= at),
  );
  const [from = 0, to = Infinity] = moments.slice(column, column + 2);
  return (column + Math.max(0, at - from) / (to - from)) / moments.length;
}

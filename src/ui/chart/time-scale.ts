import type { SimTime } from '../../model/time.ts';
import { clamp } from '../base/geometry.ts';
import type { TimeWindow } from '../state/chart-window.ts';
import type { TimeAxis } from './chart.ts';

type Span = Pick<TimeAxis, 'box' | 'window'>;

/** Where a moment stands in a window: 0 at its start, 1 at its end. */
export function shareOf({ from, to }: TimeWindow, at: SimTime): number {
  return (at - from) / Math.max(1, to - from);
}

export function xOf({ box, window }: Span, at: SimTime): number {
  return box.x + shareOf(window, at) * box.w;
}

/** The moment at `x`, or the nearer end of the window. */
export function momentAt({ box, window: { from, to } }: Span, x: number): SimTime {
  return from + clamp((x - box.x) / Math.max(1, box.w), 0, 1) * (to - from);
}

/**
 * Where a moment stands, from 0 to 1, on an axis that gives each of `moments` a column of the same width. It is for moments a
 * microsecond apart, which an axis to scale would draw on top of each other. A moment is the left edge of its column.
 */
export function columnShareOf(moments: readonly SimTime[], at: SimTime): number {
  const column = Math.max(
    0,
    moments.findLastIndex((moment) => moment <= at),
  );
  const [from = 0, to = Infinity] = moments.slice(column, column + 2);
  return (column + Math.max(0, at - from) / (to - from)) / moments.length;
}

import { RANGE_MIN_US } from '../../model/range.ts';
import type { TimeRange } from '../../model/range.ts';
import type { SimTime } from '../../model/time.ts';
import { clamp } from '../base/geometry.ts';

/** Rounding may move an end of a dragged range by up to half this many pixels, or by half of `RANGE_MIN_US` if that is more. */
const SNAP_DISTANCE_PX = 3;

/**
 * Returns the range selected by a drag between two times, ending at the playhead at the latest. The ends are rounded to a multiple of a
 * power of ten, so that they print exactly. Null if the range is too short.
 */
export function draggedRange(
  ends: readonly [SimTime, SimTime],
  usPerPx: number,
  playhead: SimTime,
): TimeRange | null {
  const stepUs = Math.max(RANGE_MIN_US, 10 ** Math.floor(Math.log10(SNAP_DISTANCE_PX * usPerPx)));
  const round = (at: SimTime) => clamp(Math.round(at / stepUs) * stepUs, 0, wholeMs(playhead));
  return atLeastMinimal(round(Math.min(...ends)), round(Math.max(...ends)));
}

/**
 * Returns the selected range after Shift and an arrow key have moved its start. The range ends at the playhead; a range that ends elsewhere
 * is replaced.
 */
export function rangeAfterArrowKey(
  range: TimeRange | null,
  byUs: number,
  playhead: SimTime,
): TimeRange | null {
  const to = wholeMs(playhead);
  return atLeastMinimal(Math.max(0, wholeMs((range?.to === to ? range.from : to) + byUs)), to);
}

function wholeMs(at: SimTime): SimTime {
  return Math.floor(at / RANGE_MIN_US) * RANGE_MIN_US;
}

function atLeastMinimal(from: SimTime, to: SimTime): TimeRange | null {
  return to - from < RANGE_MIN_US ? null : { from, to };
}

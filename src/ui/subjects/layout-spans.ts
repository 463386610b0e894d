import { rect } from '../base/geometry.ts';
import type { Rect } from '../base/geometry.ts';
import type { DrawingArea } from '../base/drawing-area.ts';

/** Returns the positions of the spans picture's parts, also used to place click targets and notes over it. */
export function layoutSpans(captures: number, columns: number, { w, h, em, hasLabels }: DrawingArea) {
  const left = hasLabels ? 6.2 * em : 0;
  const top = hasLabels ? 1.6 * em : 0;
  const target = rect(left, h - 2.2 * em, w - left, 2.2 * em);
  const laneH = Math.min(Math.max(4.6 * em, h / 5), ((target.y - top) * 0.72) / Math.max(1, captures));
  const columnW = (w - left) / Math.max(1, columns);
  const lane = (row: number): Rect =>
    rect(left, top + row * laneH, w - left, laneH - Math.max(3, laneH * 0.12));
  const cell = (row: number, column: number): Rect =>
    rect(left + column * columnW + 4, lane(row).y + 3, columnW - 8, lane(row).h - 6);
  return { lane, cell, target };
}

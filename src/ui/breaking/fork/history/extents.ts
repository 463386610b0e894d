import { textWidth } from '../../../base/text-width.ts';
import { LANE_NAMES_WIDTH_PX } from '../../../lanes/diagram-layout.ts';
import type { LabelledRaceHistory, LabelledMark } from './labels.ts';
import { columnTimeScale } from './time-columns.ts';

/** The width at the left of a race diagram that is reserved for bars that began before the first step. */
export const EARLIER_BARS_MARGIN_PX = 64;
/** The distance from a column's left edge to the dot of that column's event, in pixels. */
const STEP_PX = 20;
export const DOT_PX = 10;
export const PADDING_PX = 7;
/** A bar that has not ended extends this many pixels past the violation or the last step, whichever is further right. */
export const OPEN_BAR_OVERHANG_PX = 16;
export const LABEL_FONT = { px: 12.5, weight: 600 };

/** The horizontal ranges of a bar or a mark, in pixels: its shape, its label, and all the room that it takes. */
export interface HorizontalExtent {
  readonly shape: readonly [number, number];
  readonly text: readonly [number, number];
  readonly reach: readonly [number, number];
}

export const labelWidth = (words: string) => (words === '' ? 0 : textWidth(words, LABEL_FONT));

/** Computes the horizontal positions of a race diagram's steps, bars and marks. */
export function layoutHorizontalExtents(history: LabelledRaceHistory, width: number) {
  const columnPx =
    (width - LANE_NAMES_WIDTH_PX - EARLIER_BARS_MARGIN_PX) / Math.max(1, history.moments.length);
  const stepXs = history.moments.map(
    (_, i) => LANE_NAMES_WIDTH_PX + EARLIER_BARS_MARGIN_PX + i * columnPx + STEP_PX,
  );
  const xOf = columnTimeScale(history, LANE_NAMES_WIDTH_PX, stepXs, width - OPEN_BAR_OVERHANG_PX - 8);
  const dotX = ({ card, at }: LabelledMark) => stepXs[card ?? -1] ?? xOf(at);
  const barExtents = history.bars.map((bar, i) => {
    const barMarks = history.marks.filter((mark) => mark.bar === i);
    const x0 = stepXs[barMarks.find(({ at }) => at === bar.from)?.card ?? -1] ?? xOf(bar.from, bar.lane);
    const x1 =
      bar.to === null
        ? Math.max(xOf(history.end), stepXs.at(-1) ?? 0) + OPEN_BAR_OVERHANG_PX
        : Math.max(x0 + 3, xOf(bar.to, bar.lane));
    return barExtent([x0, x1], barMarks.map(dotX), labelWidth(bar.label), width);
  });
  // A dot without a label needs no row of its own if a bar of its lane has room for it.
  const containingBarOf = (mark: LabelledMark) => {
    const x = dotX(mark);
    const hasRoom = ({ shape, text }: HorizontalExtent) =>
      shape[0] < x && x <= shape[1] && (x + DOT_PX < text[0] || x - DOT_PX > text[1]);
    const containingBarIndex = barExtents.findIndex(
      (extent, i) =>
        history.bars[i]?.lane === mark.lane && history.bars[i].look !== 'fault' && hasRoom(extent),
    );
    return mark.bar ?? (mark.label === '' && containingBarIndex >= 0 ? containingBarIndex : null);
  };
  const marksWithBar = history.marks.map((mark) => ({ ...mark, bar: containingBarOf(mark) }));
  const markExtents = history.marks.map((mark) => markExtent(dotX(mark), labelWidth(mark.label), width));
  const savedExtents = history.saved.map((mark) =>
    markExtent(
      Math.max(dotX(mark), stepXs[history.moments.findIndex(({ isStep }) => isStep)] ?? 0),
      labelWidth(mark.label),
      width,
    ),
  );
  return { steps: stepXs, xOf, hosted: marksWithBar, barExtents, markExtents, savedExtents };
}

/** Returns a bar's extent. Its label goes inside the bar, clear of the dots; or else after the bar, or before it. */
function barExtent(
  shape: readonly [number, number],
  dots: readonly number[],
  w: number,
  width: number,
): HorizontalExtent {
  const [x0, x1] = shape;
  const hasDotAt = (x: number) => dots.some((dot) => Math.abs(dot - x) < DOT_PX);
  const [lead, trail] = [hasDotAt(x0) ? DOT_PX : 0, hasDotAt(x1) ? DOT_PX : 0];
  const insideX = x0 + lead + PADDING_PX;
  const afterBarX = Math.max(x1 + trail, x0 + lead) + PADDING_PX + 3;
  const outsideX = afterBarX + w <= width - 4 ? afterBarX : x0 - lead - PADDING_PX - w;
  const left = insideX + w + PADDING_PX + trail <= x1 ? insideX : outsideX;
  // Bars may follow each other without a gap, but labels need a margin.
  return {
    shape,
    text: [left, left + w],
    reach: [
      Math.min(x0 - lead + 2, left - 4),
      Math.max(x1 + trail - 2, left + w + (left > x1 ? PADDING_PX : 0)),
    ],
  };
}

/** Returns the horizontal extent of an event's mark. Its label begins at the event's dot, or ends there if it would cross the right edge. */
function markExtent(x: number, w: number, width: number): HorizontalExtent {
  const length = w === 0 ? 2 * DOT_PX : 2 * DOT_PX + w + 2 * PADDING_PX;
  const isFlipped = x - DOT_PX + length > width - 2;
  const x0 = isFlipped ? x + DOT_PX - length : x - DOT_PX;
  const left = x0 + (isFlipped ? PADDING_PX + 2 : 2 * DOT_PX + PADDING_PX - 2);
  return { shape: [x0, x0 + length], text: [left, left + w], reach: [x0 - 3, x0 + length + 3] };
}

/** Assigns each extent the first row that has room for it, and returns the number of rows. */
export function packRows(rows: Map<HorizontalExtent, number>, extents: readonly HorizontalExtent[]): number {
  const placedExtents: HorizontalExtent[] = [];
  for (const extent of extents) {
    const overlappingExtents = placedExtents.filter(
      ({ reach }) => reach[0] < extent.reach[1] && extent.reach[0] < reach[1],
    );
    // A bar that starts where another ends stays in that bar's row or below, so that it does not seem to continue a different bar.
    const adjoiningExtent = placedExtents.findLast(({ shape }) => shape[1] === extent.shape[0]);
    let row = adjoiningExtent === undefined ? 0 : (rows.get(adjoiningExtent) ?? 0);
    while (overlappingExtents.some((other) => rows.get(other) === row)) row++;
    rows.set(extent, row);
    placedExtents.push(extent);
  }
  return Math.max(0, ...extents.map((extent) => rows.get(extent) ?? 0)) + 1;
}

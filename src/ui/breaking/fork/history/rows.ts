import type { ProcessId } from '../../../../model/ids.ts';
import { clamp, rect } from '../../../base/geometry.ts';
import type { Point, Rect } from '../../../base/geometry.ts';
import type { PlacedLabel } from '../../../lanes/diagram-layout.ts';
import { DOT_PX, layoutHorizontalExtents, packRows } from './extents.ts';
import type { HorizontalExtent } from './extents.ts';
import { orderedLanes } from './lane-order.ts';
import type { LabelledBar, LabelledRaceHistory, LabelledMark } from './labels.ts';
import type { TimeToX } from './time-columns.ts';

const ROW_HEIGHT_PX = { least: 21, most: 36 };
const LANE_GAP_PX = 4;
const LANE_PADDING_PX = 5;
const OVERLAP_LABEL_PX = 10;

/** The laid-out lanes of a race diagram, with its bars and marks. */
export interface LaneRowsLayout {
  readonly height: number;
  readonly xOf: TimeToX;
  readonly steps: readonly number[];
  readonly lanes: readonly { readonly id: ProcessId; readonly name: string; readonly box: Rect }[];
  /** The y coordinate of the middle of each gap between lanes that is wide enough for a label. */
  readonly gaps: readonly number[];
  readonly bars: readonly (LabelledBar & {
    readonly box: Rect;
    readonly text: PlacedLabel;
    readonly isInside: boolean;
  })[];
  readonly marks: readonly (LabelledMark & {
    readonly dot: Point;
    readonly box: Rect;
    readonly text: PlacedLabel;
  })[];
  /** The green strip that shows what happens differently with the safety rule on; null if no difference can be drawn. */
  readonly saved: { readonly box: Rect; readonly marks: LaneRowsLayout['marks'] } | null;
}

/**
 * Lays out the lanes, giving each as many rows as keep its labels apart. The lanes grow, up to a limit, to fill the height `room`, and
 * exceed it if they must.
 */
export function layoutLaneRows(history: LabelledRaceHistory, width: number, room: number): LaneRowsLayout {
  const { steps, xOf, hosted, barExtents, markExtents, savedExtents } = layoutHorizontalExtents(
    history,
    width,
  );
  const lanes = orderedLanes(history);
  const rows = new Map<HorizontalExtent, number>();
  const counts = lanes.map(({ id }) =>
    packRows(rows, [
      ...barExtents.filter((_, i) => history.bars[i]?.lane === id),
      ...markExtents.filter((_, i) => hosted[i]?.lane === id && hosted[i].bar === null),
    ]),
  );
  const savedRows = savedExtents.length === 0 ? 0 : packRows(rows, savedExtents);
  const total = counts.reduce((sum, count) => sum + count, savedRows);
  // Widen the gap below a lane if one of its bars overlaps in time with a bar on a lower lane, to make room for the overlap's label.
  const laneOf = (bar: number) => lanes.findIndex(({ id }) => id === history.bars[bar]?.lane);
  const widenedLanes = new Set(history.overlaps.map((each) => Math.min(...each.bars.map(laneOf))));
  const gapsPx = (lanes.length + Math.sign(savedRows)) * LANE_GAP_PX + widenedLanes.size * OVERLAP_LABEL_PX;
  const rowPx = clamp(
    (room - gapsPx - LANE_PADDING_PX * (lanes.length + 1)) / total,
    ROW_HEIGHT_PX.least,
    ROW_HEIGHT_PX.most,
  );
  const sparePx = clamp(
    (room - gapsPx - rowPx * total - LANE_PADDING_PX) / lanes.length,
    LANE_PADDING_PX,
    90,
  );
  const barPx = Math.min(26, rowPx - 3);
  let y = 0;
  const addBand = (count: number, spare: number, isWidened = false) => {
    const box = rect(0, y, width, count * rowPx + spare);
    y += box.h + LANE_GAP_PX + (isWidened ? OVERLAP_LABEL_PX : 0);
    return { box, top: box.y + spare / 2 };
  };
  const bands = lanes.map((lane, i) => ({
    ...lane,
    ...addBand(counts[i] ?? 1, sparePx, widenedLanes.has(i)),
  }));
  const savedBand = savedRows === 0 ? null : addBand(savedRows, LANE_PADDING_PX);
  const bandOf = (lane: ProcessId) =>
    bands.find(({ id }) => id === lane) ?? { box: rect(0, 0, 0, 0), top: 0 };
  const placeExtent = (extent: HorizontalExtent, words: string, top: number, row = rows.get(extent) ?? 0) => {
    const rectAcross = ([x0, x1]: readonly [number, number]) =>
      rect(x0, top + (row + 0.5) * rowPx - barPx / 2, x1 - x0, barPx);
    return { box: rectAcross(extent.shape), text: { words, box: rectAcross(extent.text) } };
  };
  const bars = history.bars.flatMap((bar, i) => {
    const extent = barExtents[i];
    if (extent === undefined) return [];
    return {
      ...bar,
      ...placeExtent(extent, bar.label, bandOf(bar.lane).top),
      isInside: extent.text[0] >= extent.shape[0] && extent.text[1] <= extent.shape[1],
    };
  });
  const placeMark = (mark: LabelledMark, extent: HorizontalExtent | undefined, top: number) => {
    if (extent === undefined) return [];
    const placement = placeExtent(extent, mark.label, top, rows.get(barExtents[mark.bar ?? -1] ?? extent));
    const x = extent.text[0] > extent.shape[0] + DOT_PX ? extent.shape[0] + DOT_PX : extent.shape[1] - DOT_PX;
    return { ...mark, ...placement, dot: { x, y: placement.box.y + barPx / 2 } };
  };
  const marks = hosted.flatMap((mark, i) => placeMark(mark, markExtents[i], bandOf(mark.lane).top));
  const savedLayout = savedBand && {
    box: savedBand.box,
    marks: history.saved.flatMap((mark, i) => placeMark(mark, savedExtents[i], savedBand.top)),
  };
  const gaps = bands.flatMap(({ box }, i) =>
    widenedLanes.has(i) ? box.y + box.h + (LANE_GAP_PX + OVERLAP_LABEL_PX) / 2 : [],
  );
  return { height: y - LANE_GAP_PX, xOf, steps, lanes: bands, gaps, bars, marks, saved: savedLayout };
}

import { isSlowMessage } from '../../../../model/fork.ts';
import type { ProcessId } from '../../../../model/ids.ts';
import type { SimTime } from '../../../../model/time.ts';
import { centre, clamp, inflateRect, overlaps, rect } from '../../../base/geometry.ts';
import type { Point, Rect } from '../../../base/geometry.ts';
import { DOT_PX, OPEN_BAR_OVERHANG_PX, PADDING_PX, labelWidth } from './extents.ts';
import { type PlacedLabel, LANE_NAMES_WIDTH_PX } from '../../../lanes/diagram-layout.ts';
import type { LaneRowsLayout } from './rows.ts';
import type { LabelledRaceHistory } from './labels.ts';

/** A mark or bar within this time of an arrow's end counts as having sent or received the message. */
const ATTACH_TOLERANCE_US = 5_000;
const EMPTY_RECT = rect(0, 0, 0, 0);

/**
 * The connectors between the lanes of a race diagram: message arrows, and shading where two states overlap. A label that finds no free
 * place is left out.
 */
export interface LaneConnectors {
  readonly flights: readonly {
    readonly from: Point;
    readonly to: Point;
    readonly isSlow: boolean;
    readonly text: PlacedLabel | null;
  }[];
  readonly overlaps: readonly { readonly box: Rect; readonly text: PlacedLabel | null }[];
}

export function layoutLaneConnectors(
  history: LabelledRaceHistory,
  rows: LaneRowsLayout,
  width: number,
): LaneConnectors {
  const { bars, marks, xOf, gaps } = rows;
  const occupiedBoxes = [...bars.flatMap(({ box, text }) => [box, text.box]), ...marks.map(({ box }) => box)];
  const label = (words: string, candidatePoints: readonly Point[]): PlacedLabel | null => {
    const w = labelWidth(words);
    const box = candidatePoints
      .map(({ x, y: middle }) => rect(clamp(x, LANE_NAMES_WIDTH_PX, width - w - 4), middle - 7, w, 14))
      .find((each) => each.y >= 0 && !occupiedBoxes.some((other) => overlaps(other, each)));
    if (words === '' || box === undefined) return null;
    occupiedBoxes.push(inflateRect(box, 2));
    return { words, box };
  };
  const lines = history.flights.map((flight) => ({
    flight,
    from: anchorOf(rows, flight.from, flight.sentAt, flight.to),
    to: anchorOf(rows, flight.to, flight.at, flight.from),
  }));
  const isCrossed = ({ x, y }: Point, w: number) =>
    lines.some(({ from, to }) => {
      const heightFraction = (y - from.y) / (to.y - from.y);
      const crossingX = from.x + (to.x - from.x) * heightFraction;
      return (
        heightFraction > 0 &&
        heightFraction < 1 &&
        crossingX > x - PADDING_PX &&
        crossingX < x + w + PADDING_PX
      );
    });
  const overlapShades = history.overlaps.map(({ bars: places, from, to, label: words }) => {
    const boxes = places.map((i) => bars[i]?.box ?? EMPTY_RECT);
    const [top = 0, bottom = 0] = boxes.map((each) => centre(each).y).sort((a, b) => a - b);
    const right = to === null ? Math.max(...boxes.map(({ x, w }) => x + w)) : xOf(to);
    const box = rect(xOf(from), top, right - xOf(from), bottom - top);
    const gapYs = gaps.filter((each) => top < each && each < bottom);
    const w = labelWidth(words);
    const xs = [
      box.x + OPEN_BAR_OVERHANG_PX,
      box.x + (box.w - w) / 2,
      right - w - OPEN_BAR_OVERHANG_PX,
      box.x - w - PADDING_PX,
      right + PADDING_PX,
    ];
    const candidatePoints = xs.flatMap((x) => gapYs.map((each) => ({ x, y: each })));
    return {
      box,
      text: label(words, [...candidatePoints.filter((each) => !isCrossed(each, w)), ...candidatePoints]),
    };
  });
  const flights = lines.map(({ flight, from, to }) => {
    const w = labelWidth(flight.label);
    // The label goes beside the arrow, on the side that the arrow slopes away from.
    const candidatePoints = [0.5, 0.6, 0.4, 0.7, 0.3, 0.8, 0.2, 0.9, 0.1].flatMap((share) => {
      const [x, along] = [from.x + (to.x - from.x) * share, from.y + (to.y - from.y) * share];
      const offsetY = Math.sign(to.y - from.y) * 9;
      return [
        { x: x + 6, y: along - offsetY },
        { x: x - w - 6, y: along + offsetY },
      ];
    });
    return { from, to, isSlow: isSlowMessage(flight), text: label(flight.label, candidatePoints) };
  });
  return { flights, overlaps: overlapShades };
}

/**
 * Returns the point where an arrow meets a lane: the edge of the mark or bar there, on the side that faces the other lane, or else the
 * middle of the lane.
 */
function anchorOf(
  { lanes, bars, marks, xOf }: LaneRowsLayout,
  lane: ProcessId,
  at: SimTime,
  other: ProcessId,
): Point {
  const laneCentreYOf = (id: ProcessId) => centre(lanes.find((each) => each.id === id)?.box ?? EMPTY_RECT).y;
  const x = xOf(at, lane);
  const nearbyMarks = marks.filter((mark) => Math.abs(mark.at - at) < ATTACH_TOLERANCE_US);
  const nonOwedBars = bars.filter(({ look }) => look !== 'owed');
  const box = [
    ...nearbyMarks.sort((a, b) => Math.abs(a.at - at) - Math.abs(b.at - at)),
    ...nonOwedBars.filter(({ from }) => Math.abs(from - at) < ATTACH_TOLERANCE_US),
    ...nonOwedBars.filter(({ look }) => look !== 'fault'),
    ...nonOwedBars,
  ].find(
    (each) => each.lane === lane && each.box.x - DOT_PX < x && x < each.box.x + each.box.w + DOT_PX,
  )?.box;
  if (box === undefined) return { x, y: laneCentreYOf(lane) };
  return { x, y: laneCentreYOf(other) > box.y ? box.y + box.h : box.y };
}

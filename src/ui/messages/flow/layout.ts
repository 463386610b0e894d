import type { MessageFamily } from '../../../model/frame.ts';
import type { SimTime } from '../../../model/time.ts';
import { clamp, overlaps, rect } from '../../base/geometry.ts';
import type { Rect, Size } from '../../base/geometry.ts';
import type { LaneDiagramLayout, PlacedLabel } from '../../lanes/diagram-layout.ts';
import type { FlowDiagram } from './columns.ts';
import { DOT_PX, laneGapsCrossed, INSET_PX, placeColumns, labelWidth } from './place.ts';
import type { PlacedColumn } from './place.ts';

const HEADER_HEIGHT_PX = 22;
const BAR_HEIGHT_PX = 14;
const TEXT_SIZE_PX = 12;
/** The vertical distance between lanes, in pixels. The minimum has room for a label between two bars. */
const LANE_PITCH_PX = { least: 30, most: 48 };
const MARGIN_PX = 11;
/** The gap between consecutive bars of a lane, which may have the same colour. */
const BAR_GAP_PX = 2;
const CLICK_TARGET_PX = 24;

export interface FlowDiagramLayout extends Size {
  readonly drawing: LaneDiagramLayout;
  readonly placed: readonly PlacedColumn[];
  /** Returns the clickable areas of a column of arrows: its label, at least `CLICK_TARGET_PX` wide and high, and its line. */
  targetsOf(placed: PlacedColumn): { readonly label: Rect; readonly line: Rect };
  /** Returns the x coordinate that separates what has happened by `at` from what comes later. */
  edgeAt(at: SimTime): number;
}

export function minFlowHeight(lanes: number): number {
  return HEADER_HEIGHT_PX + 2 * MARGIN_PX + Math.max(0, lanes - 1) * LANE_PITCH_PX.least;
}

const labelAt = (words: string, x: number, y: number): PlacedLabel => ({
  words,
  box: rect(x, y - TEXT_SIZE_PX / 2, labelWidth(words), TEXT_SIZE_PX),
});

/**
 * Lays out a sequence diagram with its columns in order of time, but not to scale. Arrows are vertical and a broadcast is one line with
 * several heads, so no two arrows cross.
 */
export function layoutFlow(
  diagram: FlowDiagram,
  room: Size,
  colourOf: (family: MessageFamily) => string,
  pitchMaxPx = LANE_PITCH_PX.most,
): FlowDiagramLayout {
  const { placed, width } = placeColumns(diagram, room.w);
  const laneGapCount = Math.max(1, diagram.lanes.length - 1);
  const pitch = clamp(
    (room.h - HEADER_HEIGHT_PX - 2 * MARGIN_PX) / laneGapCount,
    LANE_PITCH_PX.least,
    pitchMaxPx,
  );
  const yOf = (lane: number) => HEADER_HEIGHT_PX + MARGIN_PX + lane * pitch;
  const height = yOf(laneGapCount) + MARGIN_PX;
  const bars = barsOf(placed, yOf, width - 14);
  // Returns an arrow's end point: on the lane's line, or at the edge of the lane's bar if there is one.
  const arrowEndOf = (x: number, lane: number, other: number) => {
    const y = yOf(lane);
    const isOnBar = bars.some(
      ({ box }) => box.y < y && y < box.y + box.h && box.x <= x && x <= box.x + box.w,
    );
    return { x, y: y + (isOnBar ? (Math.sign(other - lane) * BAR_HEIGHT_PX) / 2 : 0) };
  };
  // Centres a label vertically in the space between the bars above and below it.
  const labelIn = (gap: number, words: string, x: number) => {
    const barOverlapPx = (lane: number) =>
      bars.some(({ box }) => overlaps(box, rect(x, yOf(lane) - 1, labelWidth(words), 2)))
        ? BAR_HEIGHT_PX / 2
        : 0;
    return labelAt(words, x, yOf(gap + 0.5) + (barOverlapPx(gap) - barOverlapPx(gap + 1)) / 2);
  };
  const arrows = placed.flatMap(({ column, x, gap }) =>
    column.is === 'arrows'
      ? column.arrows.map(({ from, to, message }, i) => ({
          from: arrowEndOf(x, from, to),
          to: arrowEndOf(x, to, from),
          text: i === 0 ? labelIn(gap, column.words, x + INSET_PX.label) : null,
          look: message.outcome,
          colour: colourOf(message.family),
        }))
      : [],
  );
  const shades = placed.flatMap(({ column, x, w }) => {
    if (column.is !== 'wait') return [];
    const texts = column.lines
      .slice(0, laneGapCount)
      .map((line, i) => labelIn(i, line, x + (w - labelWidth(line)) / 2));
    return { box: rect(x, HEADER_HEIGHT_PX + 1, w, height - HEADER_HEIGHT_PX - 2), look: 'wait', texts };
  });
  const lanes = diagram.lanes.map(({ name }, i) => ({
    name,
    box: rect(0, yOf(i - 0.5), width, pitch),
    hasLine: true,
  }));
  return {
    w: width,
    h: height,
    placed,
    drawing: {
      dotPx: DOT_PX,
      lanes,
      shades,
      bars,
      arrows,
      ...stepsOf(
        placed,
        yOf,
        arrows.flatMap(({ text }) => text ?? []),
      ),
    },
    targetsOf({ column, x, gap }) {
      const [top = 0, ...rest] = laneGapsCrossed(column);
      const w = Math.max(CLICK_TARGET_PX, labelWidth(column.is === 'arrows' ? column.words : '') + 12);
      return {
        label: rect(x - 5, yOf(gap + 0.5) - CLICK_TARGET_PX / 2, w, CLICK_TARGET_PX),
        line: rect(x - 5, yOf(top), 10, (1 + rest.length) * pitch),
      };
    },
    edgeAt: (at) => (placed.find(({ column }) => column.at > at)?.x ?? Infinity) - DOT_PX - 1,
  };
}

function stepsOf(
  placed: readonly PlacedColumn[],
  yOf: (lane: number) => number,
  labels: readonly PlacedLabel[],
): Pick<LaneDiagramLayout, 'guides' | 'marks'> {
  const steps = placed.flatMap(({ column, x }) => (column.is === 'step' ? { ...column, x } : []));
  const marks = steps.flatMap(({ at, lane, words, number, x }) => {
    const markAt = (y: number, labelText: string) => {
      const text = labelAt(labelText, x + INSET_PX.bar, y);
      return { box: text.box, dot: { x, y }, text, number, look: at === Infinity ? 'expected' : 'reached' };
    };
    return [markAt(HEADER_HEIGHT_PX / 2, words), ...(lane === null ? [] : [markAt(yOf(lane), '')])];
  });
  // A step's vertical guide line is interrupted wherever it would cross a label.
  const guides = steps.flatMap(({ lane, x }) => {
    if (lane === null) return [];
    const crossedLabelBoxes = labels
      .map(({ box }) => box)
      .filter((box) => overlaps(box, rect(x - 2, 0, 4, yOf(lane))))
      .sort((a, b) => a.y - b.y);
    const tops = [HEADER_HEIGHT_PX / 2, ...crossedLabelBoxes.map(({ y, h }) => y + h)];
    return tops.map((top, i) => ({
      x,
      ys: [top, crossedLabelBoxes[i]?.y ?? yOf(lane)] as const,
      isStep: true,
    }));
  });
  return { guides, marks };
}

function barsOf(
  placed: readonly PlacedColumn[],
  yOf: (lane: number) => number,
  right: number,
): LaneDiagramLayout['bars'] {
  return placed.flatMap(({ column, x }, i) => {
    if (column.is !== 'role' || column.words === '') return [];
    const { lane, words, look } = column;
    const laterColumns = placed.slice(i + 1);
    const next = laterColumns.find((each) => each.column.is === 'role' && each.column.lane === lane);
    const end = next === undefined ? right : next.x - BAR_GAP_PX;
    const crossesBar = ({ column: other }: PlacedColumn) =>
      other.is === 'step'
        ? other.lane === lane
        : [lane - 1, lane].every((gap) => laneGapsCrossed(other).includes(gap));
    // A bar's label goes in the first segment that is wide enough and that no arrow or step crosses, or else at the bar's start.
    const segmentEdges = [
      x,
      ...laterColumns.filter((each) => each.x > x && each.x < end && crossesBar(each)).map((each) => each.x),
      end,
    ];
    const start =
      segmentEdges.find(
        (cut, j) => (segmentEdges[j + 1] ?? 0) - cut > labelWidth(words) + INSET_PX.bar + DOT_PX,
      ) ?? x;
    const box = rect(x, yOf(lane) - BAR_HEIGHT_PX / 2, end - x, BAR_HEIGHT_PX);
    return {
      box,
      look,
      text: labelAt(words, start + INSET_PX.bar, yOf(lane)),
      isInside: true,
      goesOn: next === undefined,
    };
  });
}

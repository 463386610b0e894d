import { isSlow } from '../../../model/fork.ts';
import type { ProcessId } from '../../../model/ids.ts';
import type { SimTime } from '../../../model/time.ts';
import { clamp, grown, overlaps, rect } from '../../base/geometry.ts';
import type { Point, Rect } from '../../base/geometry.ts';
import { textWidth } from '../../base/text-width.ts';
import type { ToldBar, ToldHistory, ToldMark } from './tell-history.ts';
import { timeColumns } from './time-columns.ts';
import type { XOf } from './time-columns.ts';

/** The room for the lanes' names and for what began before the first step, and from a column's edge to its step. */
export const NAMES_PX = 104;
export const LEAD_IN_PX = 64;
export const STEP_PX = 20;
export const DOT_PX = 10;
export const FONT = { px: 12.5, weight: 600 };
const ROW_PX = { least: 21, most: 36 };
const LANE_GAP_PX = 4;
const LANE_PADDING_PX = 5;
const WORDS_PX = 10;
const PADDING_PX = 7;
const OPEN_PX = 16;
/** Something within this of a message's end has sent or received it. */
const NEAR_US = 5_000;

export interface Label {
  readonly words: string;
  readonly box: Rect;
}

export interface HistoryLayout {
  readonly height: number;
  readonly xOf: XOf;
  readonly steps: readonly number[];
  readonly lanes: readonly { readonly name: string; readonly box: Rect }[];
  readonly bars: readonly (ToldBar & {
    readonly box: Rect;
    readonly text: Label;
    readonly isInside: boolean;
  })[];
  readonly marks: readonly (ToldMark & { readonly dot: Point; readonly box: Rect; readonly text: Label })[];
  readonly flights: readonly {
    readonly from: Point;
    readonly to: Point;
    readonly at: SimTime;
    readonly isSlow: boolean;
    readonly text: Label | null;
  }[];
  readonly overlaps: readonly { readonly box: Rect; readonly text: Label | null }[];
  /** The green strip; null if the rule changes nothing that can be drawn. */
  readonly saved: { readonly box: Rect; readonly marks: HistoryLayout['marks'] } | null;
}

/** From left to right: a bar or a mark, its words, and all that it takes. */
interface Extent {
  readonly shape: readonly [number, number];
  readonly text: readonly [number, number];
  readonly reach: readonly [number, number];
}

const widthOf = (words: string) => (words === '' ? 0 : textWidth(words, FONT));

/** Places a history so that no label lies on another. It is at least as high as its rows need. */
export function layoutHistory(told: ToldHistory, width: number, room: number): HistoryLayout {
  const columnPx = (width - NAMES_PX - LEAD_IN_PX) / Math.max(1, told.moments.length);
  const steps = told.moments.map((_, i) => NAMES_PX + LEAD_IN_PX + i * columnPx + STEP_PX);
  const xOf = timeColumns(told, NAMES_PX, steps, width - OPEN_PX - 8);
  const dotX = ({ card, at }: ToldMark) => steps[card ?? -1] ?? xOf(at);
  const barExtents = told.bars.map((bar, i) => {
    const own = told.marks.filter((mark) => mark.bar === i);
    const x0 = steps[own.find(({ at }) => at === bar.from)?.card ?? -1] ?? xOf(bar.from, bar.lane);
    const x1 =
      bar.to === null
        ? Math.max(xOf(told.end), steps.at(-1) ?? 0) + OPEN_PX
        : Math.max(x0 + 3, xOf(bar.to, bar.lane));
    return barExtent([x0, x1], own.map(dotX), widthOf(bar.label), width);
  });
  // A dot without words needs no row of its own where a bar of its lane has room for it.
  const hostOf = (mark: ToldMark) => {
    const x = dotX(mark);
    const hasRoom = ({ shape, text }: Extent) =>
      shape[0] < x && x <= shape[1] && (x + DOT_PX < text[0] || x - DOT_PX > text[1]);
    const host = barExtents.findIndex(
      (extent, i) => told.bars[i]?.lane === mark.lane && told.bars[i].look !== 'fault' && hasRoom(extent),
    );
    return mark.bar ?? (mark.label === '' && host >= 0 ? host : null);
  };
  const hosted = told.marks.map((mark) => ({ ...mark, bar: hostOf(mark) }));
  const markExtents = told.marks.map((mark) => markExtent(dotX(mark), widthOf(mark.label), width));
  const savedExtents = told.saved.map((mark) =>
    markExtent(
      Math.max(dotX(mark), steps[told.moments.findIndex(({ isStep }) => isStep)] ?? 0),
      widthOf(mark.label),
      width,
    ),
  );

  const lanes = ordered(told);
  const rows = new Map<Extent, number>();
  const counts = lanes.map(({ id }) =>
    pack(rows, [
      ...barExtents.filter((_, i) => told.bars[i]?.lane === id),
      ...markExtents.filter((_, i) => hosted[i]?.lane === id && hosted[i].bar === null),
    ]),
  );
  const savedRows = savedExtents.length === 0 ? 0 : pack(rows, savedExtents);
  const total = counts.reduce((sum, count) => sum + count, savedRows);
  // The words of an overlap stand in a wider gap, below the upper of its lanes.
  const laneOf = (bar: number) => lanes.findIndex(({ id }) => id === told.bars[bar]?.lane);
  const widened = new Set(told.overlaps.map((each) => Math.min(...each.bars.map(laneOf))));
  const gapsPx = (lanes.length + Math.sign(savedRows)) * LANE_GAP_PX + widened.size * WORDS_PX;
  const rowPx = clamp(
    (room - gapsPx - LANE_PADDING_PX * (lanes.length + 1)) / total,
    ROW_PX.least,
    ROW_PX.most,
  );
  const sparePx = clamp(
    (room - gapsPx - rowPx * total - LANE_PADDING_PX) / lanes.length,
    LANE_PADDING_PX,
    90,
  );
  const barPx = Math.min(26, rowPx - 3);
  let y = 0;
  const strip = (count: number, spare: number, isWidened = false) => {
    const box = rect(0, y, width, count * rowPx + spare);
    y += box.h + LANE_GAP_PX + (isWidened ? WORDS_PX : 0);
    return { box, top: box.y + spare / 2 };
  };
  const bands = lanes.map((lane, i) => ({ ...lane, ...strip(counts[i] ?? 1, sparePx, widened.has(i)) }));
  const green = savedRows === 0 ? null : strip(savedRows, LANE_PADDING_PX);
  const bandOf = (lane: ProcessId) =>
    bands.find(({ id }) => id === lane) ?? { box: rect(0, 0, 0, 0), top: 0 };
  const place = (extent: Extent, words: string, top: number, row = rows.get(extent) ?? 0) => {
    const across = ([x0, x1]: readonly [number, number]) =>
      rect(x0, top + (row + 0.5) * rowPx - barPx / 2, x1 - x0, barPx);
    return { box: across(extent.shape), text: { words, box: across(extent.text) } };
  };
  const bars = told.bars.flatMap((bar, i) => {
    const extent = barExtents[i];
    if (extent === undefined) return [];
    return {
      ...bar,
      ...place(extent, bar.label, bandOf(bar.lane).top),
      isInside: extent.text[0] >= extent.shape[0] && extent.text[1] <= extent.shape[1],
    };
  });
  const placeMark = (mark: ToldMark, extent: Extent | undefined, top: number) => {
    if (extent === undefined) return [];
    const placed = place(extent, mark.label, top, rows.get(barExtents[mark.bar ?? -1] ?? extent));
    const x = extent.text[0] > extent.shape[0] + DOT_PX ? extent.shape[0] + DOT_PX : extent.shape[1] - DOT_PX;
    return { ...mark, ...placed, dot: { x, y: placed.box.y + barPx / 2 } };
  };
  const marks = hosted.flatMap((mark, i) => placeMark(mark, markExtents[i], bandOf(mark.lane).top));

  const taken = [...bars.flatMap(({ box, text }) => [box, text.box]), ...marks.map(({ box }) => box)];
  const label = (words: string, near: readonly Point[]): Label | null => {
    const w = widthOf(words);
    const box = near
      .map(({ x, y: middle }) => rect(clamp(x, NAMES_PX, width - w - 4), middle - 7, w, 14))
      .find((each) => each.y >= 0 && !taken.some((other) => overlaps(other, each)));
    if (words === '' || box === undefined) return null;
    taken.push(grown(box, 2));
    return { words, box };
  };
  const middleOf = ({ y: top, h }: Rect) => top + h / 2;
  const anchorOf = (lane: ProcessId, at: SimTime, towards: number): Point => {
    const x = xOf(at, lane);
    const near = marks.filter((mark) => Math.abs(mark.at - at) < NEAR_US);
    const on = bars.filter(({ look }) => look !== 'owed');
    const box = [
      ...near.sort((a, b) => Math.abs(a.at - at) - Math.abs(b.at - at)),
      ...on.filter(({ from }) => Math.abs(from - at) < NEAR_US),
      ...on.filter(({ look }) => look !== 'fault'),
      ...on,
    ].find(
      (each) => each.lane === lane && each.box.x - DOT_PX < x && x < each.box.x + each.box.w + DOT_PX,
    )?.box;
    const middle = middleOf(box ?? bandOf(lane).box);
    return {
      x,
      y: middle + (box === undefined ? 0 : (Math.sign(towards - middle) * barPx) / 2),
    };
  };
  const lines = told.flights.map((flight) => ({
    flight,
    from: anchorOf(flight.from, flight.sentAt, middleOf(bandOf(flight.to).box)),
    to: anchorOf(flight.to, flight.at, middleOf(bandOf(flight.from).box)),
  }));
  const isCrossed = ({ x, y: at }: Point, w: number) =>
    lines.some(({ from, to }) => {
      const share = (at - from.y) / (to.y - from.y);
      const crossing = from.x + (to.x - from.x) * share;
      return share > 0 && share < 1 && crossing > x - PADDING_PX && crossing < x + w + PADDING_PX;
    });
  const shaded = told.overlaps.map(({ bars: places, from, to, label: words }) => {
    const [top = 0, bottom = 0] = places
      .map((i) => middleOf(bars[i]?.box ?? rect(0, 0, 0, 0)))
      .sort((a, b) => a - b);
    const right = to === null ? Math.max(...places.map((i) => barExtents[i]?.shape[1] ?? 0)) : xOf(to);
    const box = rect(xOf(from), top, right - xOf(from), bottom - top);
    const heights = bands
      .flatMap(({ box: band }, i) => (widened.has(i) ? band.y + band.h + (LANE_GAP_PX + WORDS_PX) / 2 : []))
      .filter((each) => top < each && each < bottom);
    const w = widthOf(words);
    const xs = [
      box.x + OPEN_PX,
      box.x + (box.w - w) / 2,
      right - w - OPEN_PX,
      box.x - w - PADDING_PX,
      right + PADDING_PX,
    ];
    const near = xs.flatMap((x) => heights.map((each) => ({ x, y: each })));
    return { box, text: label(words, [...near.filter((each) => !isCrossed(each, w)), ...near]) };
  });
  const flights = lines.map(({ flight, from, to }) => {
    const w = widthOf(flight.label);
    // Beside the line, on the side that it slopes away from.
    const near = [0.5, 0.6, 0.4, 0.7, 0.3, 0.8, 0.2, 0.9, 0.1].flatMap((share) => {
      const [x, along] = [from.x + (to.x - from.x) * share, from.y + (to.y - from.y) * share];
      const side = Math.sign(to.y - from.y) * 9;
      return [
        { x: x + 6, y: along - side },
        { x: x - w - 6, y: along + side },
      ];
    });
    return { from, to, at: flight.at, isSlow: isSlow(flight), text: label(flight.label, near) };
  });
  const saved = green && {
    box: green.box,
    marks: told.saved.flatMap((mark, i) => placeMark(mark, savedExtents[i], green.top)),
  };
  return { height: y - LANE_GAP_PX, xOf, steps, lanes: bands, bars, marks, flights, overlaps: shaded, saved };
}

/** Its words stand inside it, clear of its dots; or else after it, or before it. */
function barExtent(
  shape: readonly [number, number],
  dots: readonly number[],
  w: number,
  width: number,
): Extent {
  const [x0, x1] = shape;
  const hasDotAt = (x: number) => dots.some((dot) => Math.abs(dot - x) < DOT_PX);
  const [lead, trail] = [hasDotAt(x0) ? DOT_PX : 0, hasDotAt(x1) ? DOT_PX : 0];
  const inside = x0 + lead + PADDING_PX;
  const after = Math.max(x1 + trail, x0 + lead) + PADDING_PX + 3;
  const left =
    inside + w + PADDING_PX + trail <= x1
      ? inside
      : after + w <= width - 4
        ? after
        : x0 - lead - PADDING_PX - w;
  // Bars may follow each other without a gap, but words need room.
  return {
    shape,
    text: [left, left + w],
    reach: [
      Math.min(x0 - lead + 2, left - 4),
      Math.max(x1 + trail - 2, left + w + (left > x1 ? PADDING_PX : 0)),
    ],
  };
}

/** A pill begins at its dot, or at the edge ends there. */
function markExtent(x: number, w: number, width: number): Extent {
  const length = w === 0 ? 2 * DOT_PX : 2 * DOT_PX + w + 2 * PADDING_PX;
  const isFlipped = x - DOT_PX + length > width - 2;
  const x0 = isFlipped ? x + DOT_PX - length : x - DOT_PX;
  const left = x0 + (isFlipped ? PADDING_PX + 2 : 2 * DOT_PX + PADDING_PX - 2);
  return { shape: [x0, x0 + length], text: [left, left + w], reach: [x0 - 3, x0 + length + 3] };
}

/** Gives each the first row that has room for it, and returns the number of rows. */
function pack(rows: Map<Extent, number>, extents: readonly Extent[]): number {
  const placed: Extent[] = [];
  for (const extent of extents) {
    const clashing = placed.filter(({ reach }) => reach[0] < extent.reach[1] && extent.reach[0] < reach[1]);
    // What takes over from a bar goes on in its row or below, so that it seems to follow no other.
    const before = placed.findLast(({ shape }) => shape[1] === extent.shape[0]);
    let row = before === undefined ? 0 : (rows.get(before) ?? 0);
    while (clashing.some((other) => rows.get(other) === row)) row++;
    rows.set(extent, row);
    placed.push(extent);
  }
  return Math.max(0, ...extents.map((extent) => rows.get(extent) ?? 0)) + 1;
}

const USUAL_ORDER = ['client', 'reader', 'pd', 'store', 'capture', 'etcd'];

/** Clients first and targets last, unless another order makes arrows and overlaps shorter. */
function ordered({ lanes, flights, overlaps: clashes, bars }: ToldHistory): ToldHistory['lanes'] {
  type Lanes = ToldHistory['lanes'];
  const rankOf = (id: string) => USUAL_ORDER.findIndex((start) => id.startsWith(start)) >>> 0;
  const usual = lanes.toSorted((a, b) => rankOf(a.id) - rankOf(b.id) || (a.id < b.id ? -1 : 1));
  const ties = [
    ...flights.map(({ from, to }) => [from, to]),
    ...clashes.map((each) => each.bars.map((i) => bars[i]?.lane)),
  ];
  const costOf = (order: Lanes) => {
    const placeOf = (lane: string | undefined) => order.findIndex(({ id }) => id === lane);
    const moved = order.reduce((sum, lane, i) => sum + Math.abs(usual.indexOf(lane) - i), 0);
    return ties.reduce((sum, [a, b]) => sum + Math.abs(placeOf(a) - placeOf(b)), 0.3 * moved);
  };
  const ordersOf = (rest: Lanes): Lanes[] =>
    rest.length < 2
      ? [rest]
      : rest.flatMap((lane) => ordersOf(rest.filter((each) => each !== lane)).map((more) => [lane, ...more]));
  return ordersOf(usual).reduce((best, each) => (costOf(each) < costOf(best) ? each : best));
}

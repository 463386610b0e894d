import { least, range } from 'd3-array';

/** A label that began closer than this to an earlier pole would seem to belong to that pole. */
const FOREIGN_POLE_PX = 40;

interface Pole {
  readonly x: number;
  /** Flags of a higher rank choose their places first. The default is 0. */
  readonly rank?: number;
}

/** The room above a time axis in which flags fly, and how they look. All lengths are in pixels. */
export interface FlagArea<P extends Pole> {
  readonly left: number;
  readonly right: number;
  /** How many lines of labels there is room for. */
  readonly lanes: number;
  /** The space between a label and its pole, and the least between it and anything else. */
  readonly gapPx: number;
  /** The width of a pennant that every pole has on its right, in the lowest lane. */
  readonly pennantPx?: number;
  /** If set, a flag without room for a label still gets a place this wide, if need be away from its pole. */
  readonly blankPx?: number;
  /** Returns a flag's possible labels, best first. `roomPx` is the width of its widest free place. */
  readonly textsOf: (pole: P, roomPx: number) => readonly string[];
  readonly measure: (text: string) => number;
}

export interface FlagPlace {
  /** The label; '' if there is no room for one. */
  readonly text: string;
  /** The lane of the label, counted upward from the axis. The pole passes through the lanes below. */
  readonly lane: number;
  /** The left edge of the label. */
  readonly textX: number;
}

type Span = readonly [from: number, to: number];

/**
 * Places the labels of the flags that mark actions on a time axis, and returns the poles in their order. No two labels overlap, and no pole
 * crosses a label on the way to its own. A label prefers the right of its pole, so among flags of one rank the latest chooses first.
 */
export function layOutFlags<P extends Pole>(poles: readonly P[], area: FlagArea<P>): (P & FlagPlace)[] {
  const lanes = range(area.lanes).map((): Span[] => []);
  const xs = poles.map(({ x }) => x).sort((a, b) => a - b);
  const inTurn = [...poles.entries()]
    .reverse()
    .sort(([, a], [, b]) => (b.rank ?? 0) - (a.rank ?? 0) || b.x - a.x);
  const flags: (P & FlagPlace)[] = [];
  for (const [index, pole] of inTurn) {
    const { x } = pole;
    const place = labelPlace(pole, area, lanes, xs) ?? blankPlace(x, area, lanes);
    flags[index] = { ...pole, text: place?.text ?? '', lane: place?.lane ?? 0, textX: place?.textX ?? x };
    if (place === undefined) continue;
    for (const below of lanes.slice(0, place.lane)) below.push([x, x]);
    lanes[place.lane]?.push([Math.min(x, place.textX), Math.max(x, place.textX + place.w)]);
  }
  return flags;
}

/** Finds the first free place for the best text that has one. `xs` has the x of every pole, in ascending order. */
function labelPlace<P extends Pole>(
  pole: P,
  { left, right, gapPx, pennantPx = 0, textsOf, measure }: FlagArea<P>,
  lanes: readonly (readonly Span[])[],
  xs: readonly number[],
) {
  const { x } = pole;
  const [previous = -Infinity, next = Infinity] = [
    xs.findLast((each) => each < x),
    xs.find((each) => each > x),
  ];
  const covered = lanes.findIndex((spans) => spans.some(([from, to]) => from < x && x < to));
  const rooms = lanes.slice(0, covered < 0 ? undefined : covered).map((spans, lane) => {
    const hasPennants = lane === 0 && pennantPx > 0;
    const start = Math.max(
      left,
      ...spans.filter(([from]) => from < x).map(([, to]) => to),
      hasPennants ? previous + pennantPx : left,
      // A label above the previous pole would cut it off from the higher lanes, so only the top lane may have one.
      lane < lanes.length - 1 ? previous + FOREIGN_POLE_PX : left,
    );
    const end = Math.min(
      right,
      ...spans.filter(([, to]) => to > x).map(([from]) => from),
      hasPennants ? next : right,
    );
    return { lane, leftPx: x - start - 2 * gapPx, rightPx: end - x - pennantPx - 2 * gapPx };
  });
  const toRight = rooms.map(({ lane, rightPx }) => ({ lane, isLeft: false, roomPx: rightPx }));
  const toLeft = rooms.map(({ lane, leftPx }) => ({ lane, isLeft: true, roomPx: leftPx }));
  // No other flag needs the room on the left of the first one, so that flag goes there before it takes a higher lane.
  const places = [
    ...toRight.toSpliced(x === xs[0] ? 1 : toRight.length, 0, ...toLeft.slice(0, 1)),
    ...toLeft.slice(1),
  ];
  for (const text of textsOf(pole, Math.max(0, ...places.map(({ roomPx }) => roomPx)))) {
    const w = measure(text);
    const place = places.find(({ roomPx }) => roomPx >= w);
    if (place !== undefined && text !== '')
      return { text, w, lane: place.lane, textX: place.isLeft ? x - gapPx - w : x + pennantPx + gapPx };
  }
  return undefined;
}

/** Finds the free place nearest to a pole for a flag without a label. */
function blankPlace<P extends Pole>(
  x: number,
  { left, right, blankPx: w }: FlagArea<P>,
  lanes: readonly (readonly Span[])[],
) {
  if (w === undefined) return undefined;
  const places = lanes.flatMap((spans, lane) =>
    [x, x - w, ...spans.flatMap(([from, to]) => [to + 1, from - w - 1])]
      .filter((textX) => textX >= left && textX + w <= right)
      // A blank flag may cover a pole, which is a span without a width.
      .filter((textX) => spans.every(([from, to]) => from === to || to <= textX || from >= textX + w))
      .map((textX) => ({ text: '', w, lane, textX })),
  );
  // Two blank flags back to back look like one, so of equally near places the right of the pole wins.
  return least(places, ({ textX }) => Math.max(textX - x, x - textX - w + 0.5));
}

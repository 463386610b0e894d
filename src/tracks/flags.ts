import type { TimeAxisMark } from '../model/series.ts';
import { FONTS } from './pen.ts';
import type { Pen } from './pen.ts';
import type { Color } from './shapes.ts';

const LANES_MAX = 3;
/** Actions that are closer together than this share a flag. */
const POLE_SPACING_PX = 3;
/** The space between a label and its pole, and the least between it and anything else. */
const GAP_PX = 4;
/** With less room than this, a label is not even formatted, which matters in a run with thousands of actions. */
const LABEL_MIN_PX = 40;
/** A label that began closer than this to another action's pole would seem to belong to it. */
const FOREIGN_POLE_PX = 40;
/** A flag names up to this many actions, and only counts more. */
const LISTED_MAX = 3;

const MARK_COLORS: Readonly<Partial<Record<TimeAxisMark['kind'], Color>>> = {
  violation: 'bad',
  fault: 'warn',
  refused: 'warn',
  heal: 'ok',
};

/** The actions at one place of the axis: a pole at `x`, and a label at `textX`. `lane` counts upward from the tracks. */
export interface Flag {
  readonly marks: readonly TimeAxisMark[];
  readonly x: number;
  readonly color: Color;
  readonly lane: number;
  readonly text: string;
  readonly textX: number;
}

export function textOfMark({ sheet, labels }: Pen, { kind, says }: TimeAxisMark): string {
  return kind === 'refused' ? labels.refused(sheet.words.say(says)) : sheet.words.say(says);
}

/**
 * Gives the actions their flags, none further left than `leftEdge`. A pole passes through the lanes below its label, and a label prefers the
 * right of its pole, so they are placed from right to left. No pole crosses a label.
 */
export function placeFlags(pen: Pen, leftEdge: number): Flag[] {
  const poles = polesOf(pen);
  // Each lane is free up to its limit.
  const limits = Array.from({ length: LANES_MAX }, () => pen.sheet.width);
  const top = LANES_MAX - 1;
  const flags: Flag[] = [];
  for (const [i, { main, ...pole }] of [...poles.entries()].reverse()) {
    const { x, marks } = pole;
    const toRight = limits.map((limit, lane) => ({ lane, isLeft: false, room: limit - x - 2 * GAP_PX }));
    const toLeft = (lane: number, end: number) => ({
      lane,
      isLeft: true,
      room: x <= (limits[lane] ?? 0) ? x - end - 2 * GAP_PX : 0,
    });
    // On the left, a label must end before the previous pole, unless it takes the top lane, which that pole then cannot use.
    const beside = toLeft(0, i === 0 ? leftEdge : (poles[i - 1]?.x ?? 0) + FOREIGN_POLE_PX);
    const places = [...toRight.toSpliced(i === 0 ? 1 : LANES_MAX, 0, beside), toLeft(top, pen.left)];
    const widest = toRight.toSorted((a, b) => b.room - a.room)[0] ?? beside;
    const texts = places.some(({ room }) => room >= LABEL_MIN_PX) ? textsOf(pen, main, marks) : [];
    const [whole] = texts.flatMap((text) => {
      const place = places.find(({ room }) => room >= pen.width(text, FONTS.strong));
      return place === undefined ? [] : { ...place, text };
    });
    const { lane, isLeft, text } = whole ?? { ...widest, text: pen.fitted(texts, widest.room, FONTS.strong) };
    const textX = isLeft ? x - GAP_PX - pen.width(text, FONTS.strong) : x + GAP_PX;
    if (text !== '') limits.fill(x, 0, lane).splice(lane, 1, Math.min(x, textX));
    flags.push({ ...pole, text, ...(text === '' ? { lane: 0, textX: x } : { lane, textX }) });
  }
  return flags.reverse();
}

/** Groups the visible actions by their place on the axis. A violation is the main one of its group, or else the first. */
function polesOf(pen: Pen) {
  const groups: TimeAxisMark[][] = [];
  for (const mark of pen.sheet.tracks.marks.filter(({ at }) => pen.showsTime(at))) {
    const group = groups.at(-1);
    if (group !== undefined && pen.x(mark.at) - pen.x(group[0]?.at ?? 0) < POLE_SPACING_PX) group.push(mark);
    else groups.push([mark]);
  }
  return groups.map((marks) => {
    const main = marks.find(({ kind }) => kind === 'violation') ?? (marks[0] as TimeAxisMark);
    return { marks, main, x: pen.x(main.at), color: MARK_COLORS[main.kind] ?? 'ink2' };
  });
}

/** Returns a flag's texts, longest first: all its actions, or the main one and how many more there are. */
function textsOf(pen: Pen, main: TimeAxisMark, marks: readonly TimeAxisMark[]): string[] {
  const first = textOfMark(pen, main);
  if (marks.length === 1) return [first];
  const counted = pen.labels.andMore(first, marks.length - 1);
  if (marks.length > LISTED_MAX) return [counted];
  const others = marks.filter((mark) => mark !== main).map((mark) => textOfMark(pen, mark));
  return [pen.labels.together([first, ...others]), counted];
}

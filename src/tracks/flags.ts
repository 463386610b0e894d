import { layOutFlags } from '../axis/flags.ts';
import type { FlagPlace } from '../axis/flags.ts';
import type { TimeAxisMark } from '../model/series.ts';
import { FONTS } from './pen.ts';
import type { Pen } from './pen.ts';
import type { Color } from './shapes.ts';

const LANES_MAX = 3;
/** Actions that are closer together than this share a flag. */
const POLE_SPACING_PX = 3;
const GAP_PX = 4;
/** With less room than this, a label is not even formatted, which matters in a run with thousands of actions. */
const LABEL_MIN_PX = 40;
/** A flag names up to this many actions, and only counts more. */
const LISTED_MAX = 3;

const MARK_COLORS: Readonly<Partial<Record<TimeAxisMark['kind'], Color>>> = {
  violation: 'bad',
  fault: 'warn',
  refused: 'warn',
  heal: 'ok',
};

/** The actions at one place of the axis, with a pole at `x`. */
export interface Flag extends FlagPlace {
  readonly marks: readonly TimeAxisMark[];
  readonly x: number;
  readonly color: Color;
}

export function textOfMark({ sheet, labels }: Pen, { kind, says }: TimeAxisMark): string {
  return kind === 'refused' ? labels.refused(sheet.words.say(says)) : sheet.words.say(says);
}

/** Gives the actions their flags, none further left than `left`. A label without room is cut short. */
export function placeFlags(pen: Pen, left: number): Flag[] {
  return layOutFlags(polesOf(pen), {
    left,
    right: pen.sheet.width,
    lanes: LANES_MAX,
    gapPx: GAP_PX,
    textsOf: ({ main, marks }, roomPx) =>
      roomPx < LABEL_MIN_PX ? [] : [pen.fitted(textsOf(pen, main, marks), roomPx, FONTS.strong)],
    measure: (text) => pen.width(text, FONTS.strong),
  });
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

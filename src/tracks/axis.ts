import { timeTicks } from '../axis/time.ts';
import type { TimeTick } from '../axis/time.ts';
import { PAINTS } from './colors.ts';
import { placeFlags, textOfMark } from './flags.ts';
import { LabelLane } from './label-lane.ts';
import { FONTS, LINE_PX } from './pen.ts';
import type { Pen } from './pen.ts';
import { linePath } from './shapes.ts';
import type { Color } from './shapes.ts';

/** The height of the time axis, which is the top of the drawing. The labels of the actions hang below it. */
export const AXIS_PX = 19;
const TICK_SPACING_PX = 84;
/** With more actions than one for every so many pixels, they get no lines across the tracks. */
const RULE_SPACING_PX = 24;

/** A vertical line across all tracks. */
export interface Rule {
  readonly x: number;
  readonly color: Color;
}

export function axisTicks({ sheet }: Pen): TimeTick[] {
  return timeTicks(sheet.xOfTime, TICK_SPACING_PX, sheet.origin);
}

/** Draws the time axis, the actions and the faults. Returns their height, and the lines that continue across the tracks. */
export function drawHead(pen: Pen): { height: number; rules: Rule[] } {
  const { tracks, words, width } = pen.sheet;
  const tickLabels = new LabelLane(0, width);
  for (const { at, label } of axisTicks(pen)) {
    const x = Math.min(pen.x(at) - pen.width(label) / 2, width - pen.width(label) - 1);
    tickLabels.place(pen, [label], Math.max(0, x), 8, { color: 'ink2' });
    pen.path(PAINTS.baseline, linePath(pen.x(at), AXIS_PX - 4, pen.x(at), AXIS_PX));
  }
  pen.path(PAINTS.baseline, linePath(pen.left, AXIS_PX - 0.5, pen.right, AXIS_PX - 0.5));

  const name = pen.firstFitting([pen.labels.actions, pen.labels.actionsBriefly], pen.left - 8, FONTS.name);
  const flags = placeFlags(pen, pen.width(name, FONTS.name) + 12);
  // There are always two lanes, so that the tracks do not move up and down while the range changes.
  const lanes = Math.max(2, ...flags.map(({ lane }) => lane + 1));
  const height = AXIS_PX + lanes * LINE_PX + 8;
  pen.text(name, 4, height - 6 - LINE_PX / 2, {
    font: FONTS.name,
    color: 'ink',
  });
  for (const fault of tracks.faults.filter((each) => pen.shows(each))) {
    const box = pen.boxOf(fault, height - 5, 4);
    pen.rect(PAINTS.fault, box);
    pen.explain({ ...PAINTS.fault, text: pen.labels.legend.fault });
    pen.event(box, '', fault, () => ({ title: words.say(fault.says) }));
  }
  for (const { marks, x, color, lane, text, textX } of flags) {
    const y = height - 6 - (lane + 0.5) * LINE_PX;
    const top = text === '' ? height - 6 : y - 5;
    pen.path({ color, strokeWidth: 1.2 }, linePath(x, top, x, height));
    const w = pen.text(text, textX, y, { color, font: FONTS.strong });
    const box = { x: Math.min(x, textX), y: top - 1, w: w + 4, h: text === '' ? 7 : LINE_PX };
    for (const mark of marks) pen.event(box, '', mark.at, () => ({ title: textOfMark(pen, mark) }));
  }
  return { height, rules: flags.length * RULE_SPACING_PX > pen.sheet.plot.w ? [] : flags };
}

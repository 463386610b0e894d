import { type FlagPlace, layOutFlags } from '../../axis/flags.ts';
import { textWidth } from '../base/text-width.ts';

/** The width of a flag without a label, then the padding and font of a flag with one. `builder.css` repeats these values. */
export const BLANK_PX = 24;
const PADDING_PX = 15;
const FONT = { px: 12, weight: 600 };
const LANE_PX = 25;

export interface CommandFlag extends FlagPlace {
  readonly x: number;
  readonly name: string;
  /** The y of the flag and of its pole's upper end. */
  readonly top: number;
}

/** Places the flags of commands within a size. They hang from the top, where they hide the least of the chart. */
export function placeCommandFlags(
  poles: readonly Pick<CommandFlag, 'x' | 'name'>[],
  width: number,
  height: number,
): CommandFlag[] {
  const flags = layOutFlags(poles, {
    left: 0,
    right: width,
    lanes: Math.max(1, Math.floor(height / LANE_PX)),
    gapPx: 0,
    blankPx: BLANK_PX,
    textsOf: ({ name }) => [name],
    measure: (text) => PADDING_PX + textWidth(text, FONT),
  });
  const usedLanes = [...new Set(flags.map(({ lane }) => lane))].sort((a, b) => b - a);
  return flags.map((flag) => ({ ...flag, top: usedLanes.indexOf(flag.lane) * LANE_PX }));
}

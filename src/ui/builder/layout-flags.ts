import { textWidth } from '../base/text-width.ts';

/** `builder.css` has these too: a flag without words, and the padding and font of one with words. */
const BARE_PX = 24;
const PADDING_PX = 15;
const FONT = { px: 12, weight: 600 };
const ROWS = 4;

export interface FlagPlace {
  readonly name: string;
  readonly row: number;
  readonly opens: 'left' | 'right';
  readonly hasWords: boolean;
}

interface Pole {
  readonly x: number;
  readonly name: string;
}

/**
 * Places flags, given from left to right, in a room of some width. Those that stand close together get a row each. Words that would
 * cross another pole, another flag or the edge are left out.
 */
export function layoutFlags(poles: readonly Pole[], width: number): FlagPlace[] {
  const takenTo = Array.from({ length: ROWS }, () => 0);
  return poles.map(({ x, name }, index) => {
    const before = poles.slice(0, index);
    const row = before.filter((other) => x - other.x < BARE_PX).length % ROWS;
    const left = Math.max(takenTo[row] ?? 0, before.findLast((other) => x - other.x >= BARE_PX)?.x ?? 0);
    const right = poles.find((other) => other.x - x >= BARE_PX)?.x ?? width;
    const wordsPx = PADDING_PX + textWidth(name, FONT);
    const hasWords = wordsPx <= Math.max(right - x, x - left);
    const px = hasWords ? wordsPx : BARE_PX;
    const opens = x + px <= right ? 'right' : 'left';
    takenTo[row] = opens === 'right' ? x + px : x;
    return { name, row, opens, hasWords };
  });
}

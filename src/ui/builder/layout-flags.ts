import { textWidth } from '../base/text-width.ts';

/** The width of a flag without a label, then the padding and font of a flag with one. `builder.css` repeats these values. */
const BARE_PX = 24;
const PADDING_PX = 15;
const FONT = { px: 12, weight: 600 };
const ROWS = 4;

export interface FlagLayout {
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
 * Lays out the flags of commands, given from left to right, within `width` pixels. Flags that are close together take turns in up to `ROWS`
 * rows. A label is omitted if it fits on neither side of its pole.
 */
export function layoutFlags(poles: readonly Pole[], width: number): FlagLayout[] {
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

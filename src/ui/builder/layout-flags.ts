import { textWidth } from '../base/text-width.ts';

/** The width of a flag without a label, then the padding and font of a flag with one. `builder.css` repeats these values. */
const UNLABELLED_WIDTH_PX = 24;
const PADDING_PX = 15;
const FONT = { px: 12, weight: 600 };
const ROW_COUNT = 4;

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
 * Lays out the flags of commands, given from left to right, within `width` pixels. Flags that are close together take turns in up to `ROW_COUNT`
 * rows. A label is omitted if it fits on neither side of its pole.
 */
export function layoutFlags(poles: readonly Pole[], width: number): FlagLayout[] {
  const takenTo = Array.from({ length: ROW_COUNT }, () => 0);
  return poles.map(({ x, name }, index) => {
    const earlierPoles = poles.slice(0, index);
    const row = earlierPoles.filter((other) => x - other.x < UNLABELLED_WIDTH_PX).length % ROW_COUNT;
    const left = Math.max(
      takenTo[row] ?? 0,
      earlierPoles.findLast((other) => x - other.x >= UNLABELLED_WIDTH_PX)?.x ?? 0,
    );
    const right = poles.find((other) => other.x - x >= UNLABELLED_WIDTH_PX)?.x ?? width;
    const labelledWidthPx = PADDING_PX + textWidth(name, FONT);
    const hasWords = labelledWidthPx <= Math.max(right - x, x - left);
    const flagWidthPx = hasWords ? labelledWidthPx : UNLABELLED_WIDTH_PX;
    const flagSide = x + flagWidthPx <= right ? 'right' : 'left';
    takenTo[row] = flagSide === 'right' ? x + flagWidthPx : x;
    return { name, row, opens: flagSide, hasWords };
  });
}

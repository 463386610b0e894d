import { textWidth } from '../base/text-width.ts';

/** The width of a flag without a label, then the padding and font of a flag with one. `builder.css` repeats these values. */
const UNLABELLED_WIDTH_PX = 24;
const PADDING_PX = 15;
const FONT = { px: 12, weight: 600 };
export const FLAG_ROW_HEIGHT_PX = 25;

export interface FlagLayout {
  readonly name: string;
  readonly row: number;
  readonly opens: 'left' | 'right';
  readonly hasWords: boolean;
  /** How far the flag stands from its pole, in pixels. */
  readonly shift: number;
}

interface Pole {
  readonly x: number;
  readonly name: string;
}

/**
 * Lays out the flags that mark commands on the timeline, given from left to right, within `width` and `height` pixels. Close flags take a
 * row each. With too few rows, two share one back to back, or else without labels. A label that fits on neither side is omitted too.
 */
export function layoutFlags(poles: readonly Pole[], width: number, height: number): FlagLayout[] {
  const rowCount = Math.max(1, Math.floor(height / FLAG_ROW_HEIGHT_PX));
  const takenTo = new Map<number, number>();
  /** The rows of the current pile that have one flag on each side of the pole. */
  const backToBack = new Set<number>();
  return poles.map(({ x, name }, index) => {
    const earlierPoles = poles.slice(0, index);
    const isNear = (other: Pole) => Math.abs(x - other.x) < UNLABELLED_WIDTH_PX;
    const place = earlierPoles.filter(isNear).length;
    const row = place % rowCount;
    const inRow = poles.filter(isNear).filter((_, i) => i % rowCount === row);
    const flagsInRow = inRow.length;
    const left = Math.max(
      takenTo.get(row) ?? 0,
      earlierPoles.findLast((other) => x - other.x >= UNLABELLED_WIDTH_PX)?.x ?? 0,
    );
    const right = poles.find((other) => other.x - x >= UNLABELLED_WIDTH_PX)?.x ?? width;
    const widthOf = (pole: Pole) => PADDING_PX + textWidth(pole.name, FONT);
    const labelledWidthPx = widthOf({ x, name });
    const isFirstInRow = place < rowCount;
    if (isFirstInRow) {
      const [, second] = inRow;
      if (second && flagsInRow === 2 && x + labelledWidthPx <= right && second.x - widthOf(second) >= left)
        backToBack.add(row);
      else backToBack.delete(row);
    }
    if (backToBack.has(row)) {
      if (isFirstInRow) takenTo.set(row, x + labelledWidthPx);
      return { name, row, opens: isFirstInRow ? 'right' : 'left', hasWords: true, shift: 0 };
    }
    const hasWords = flagsInRow === 1 && labelledWidthPx <= Math.max(right - x, x - left);
    const rowWidthPx = hasWords ? labelledWidthPx : flagsInRow * (UNLABELLED_WIDTH_PX + 1) - 1;
    const opens = x + rowWidthPx <= right ? 'right' : 'left';
    takenTo.set(row, opens === 'right' ? x + rowWidthPx : x);
    return { name, row, opens, hasWords, shift: Math.floor(place / rowCount) * (UNLABELLED_WIDTH_PX + 1) };
  });
}

import type { ViewEpochStatus } from '../../model/streaming/rows.ts';
import type { Size } from '../base/geometry.ts';

/** The dimensions of a strip of epoch cells. These values must match `epochs.css`. */
const HEIGHT_EM = 1.35;
const DIGIT_EM = 0.66;
const GAP_PX = 2;
const EDGE_PADDING_PX = 4;

/**
 * Returns the epoch cells that fit in a strip. The oldest are dropped first, but the view's newest commit and the epoch that a query read
 * are dropped last.
 */
export function epochCellsThatFit(
  cells: readonly ViewEpochStatus[],
  read: number | undefined,
  digits: number,
  { w, h }: Size,
): readonly ViewEpochStatus[] {
  const em = h / HEIGHT_EM;
  const widthOf = ({ followsGap }: ViewEpochStatus) =>
    digits * DIGIT_EM * em + EDGE_PADDING_PX + GAP_PX + (followsGap ? em + GAP_PX : 0);
  const lastCommitted = cells.findLast(({ state }) => state === 'committed' || state === 'logged');
  const isPinned = (cell: ViewEpochStatus) => cell === lastCommitted || cell.epoch === read;
  let shownCells = cells;
  for (const { epoch } of cells.toSorted((a, b) => Number(isPinned(a)) - Number(isPinned(b)))) {
    if (shownCells.reduce((sum, cell) => sum + widthOf(cell), -GAP_PX) <= w) break;
    const index = shownCells.findIndex((cell) => cell.epoch === epoch);
    shownCells = shownCells
      .toSpliced(index, 1)
      .map((cell, i) => (i === index ? { ...cell, followsGap: i > 0 } : cell));
  }
  return shownCells;
}

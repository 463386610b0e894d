import type { ViewEpochStatus } from '../../model/streaming/rows.ts';
import type { Size } from '../base/geometry.ts';

/** The dimensions of a strip of epoch cells. These values must match `epochs.css`. */
const HEIGHT_EM = 1.35;
const DIGIT_EM = 0.66;
const GAP_PX = 2;
const EDGE_PADDING_PX = 4;

export interface EpochCell extends ViewEpochStatus {
  readonly showsNumber: boolean;
}

/**
 * Returns the epoch cells that fit in a strip. If there is no room for all their numbers, only the view's newest commit and the epoch that
 * a query read keep theirs. After that the oldest cells are dropped, and those two last.
 */
export function epochCellsThatFit(
  cells: readonly ViewEpochStatus[],
  read: number | undefined,
  { w, h }: Size,
): readonly EpochCell[] {
  const em = h / HEIGHT_EM;
  const widthOf = ({ epoch, followsGap, showsNumber }: EpochCell) =>
    (showsNumber ? String(epoch).length : 1) * DIGIT_EM * em +
    EDGE_PADDING_PX +
    GAP_PX +
    (followsGap ? em + GAP_PX : 0);
  const fits = (some: readonly EpochCell[]) => some.reduce((sum, cell) => sum + widthOf(cell), -GAP_PX) <= w;
  const lastCommitted = cells.findLast(({ state }) => state === 'committed' || state === 'logged');
  const isPinned = (cell: ViewEpochStatus) => cell === lastCommitted || cell.epoch === read;
  const numbered = withNumbers(cells);
  if (fits(numbered)) return numbered;
  let shownCells = cells.map((cell) => ({ ...cell, showsNumber: isPinned(cell) }));
  for (const { epoch } of cells.toSorted((a, b) => Number(isPinned(a)) - Number(isPinned(b)))) {
    if (fits(shownCells)) break;
    const index = shownCells.findIndex((cell) => cell.epoch === epoch);
    shownCells = shownCells
      .toSpliced(index, 1)
      .map((cell, i) => (i === index ? { ...cell, followsGap: i > 0 } : cell));
  }
  return shownCells;
}

export function withNumbers(cells: readonly ViewEpochStatus[]): EpochCell[] {
  return cells.map((cell) => ({ ...cell, showsNumber: true }));
}

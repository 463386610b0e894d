import type { MessageArrow } from '../state/exchanges.ts';

/** More arrows than this would be noise. The chosen Region's are drawn in any case. */
export const ARROWS_MAX = 60;
/** Multiples of this fraction spread evenly over 0 to 1, however many are taken. */
const GOLDEN_RATIO_FRACTION = 0.618_033_988_7;
/** Within this many lifetimes of an arrow, every column has its turn. */
const TURN_LIVES = 40;

interface Placed<Column> {
  readonly arrow: Pick<MessageArrow, 'sentAt'>;
  readonly column: Column;
  readonly isChosen: boolean;
}

/**
 * Keeps at most `ARROWS_MAX` arrows, in columns that are spread over the whole key space. An arrow keeps its rank while it flies, so that
 * few vanish midway. `lifeUs` is the time for which one is drawn.
 */
export function thinArrows<Column, T extends Placed<Column>>(
  arrows: readonly T[],
  columns: readonly Column[],
  lifeUs: number,
): readonly T[] {
  if (arrows.length <= ARROWS_MAX) return arrows;
  const indexes = new Map(columns.map((column, i) => [column, i]));
  const rankOf = ({ arrow, column, isChosen }: T) =>
    isChosen
      ? -1
      : ((indexes.get(column) ?? 0) * GOLDEN_RATIO_FRACTION + arrow.sentAt / (TURN_LIVES * lifeUs)) % 1;
  return arrows
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .filter(({ isChosen }, i) => isChosen || i < ARROWS_MAX);
}

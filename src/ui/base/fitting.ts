/** An item of a row that may be dropped when space runs out. Items of the lowest rank are kept longest. */
export interface RankedItem {
  readonly px: number;
  readonly rank: number;
}

/** Returns the items that fit into `roomPx`, chosen by rank, in their original order. */
export function itemsThatFit<T extends RankedItem>(all: readonly T[], roomPx: number): readonly T[] {
  const kept = new Set<T>();
  let left = roomPx;
  for (const each of all.toSorted((a, b) => a.rank - b.rank)) {
    left -= each.px;
    if (left >= 0) kept.add(each);
  }
  return all.filter((each) => kept.has(each));
}

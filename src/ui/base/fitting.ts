/** An item of a row that may be dropped when space runs out. Items of the lowest rank are kept longest. */
export interface RankedItem {
  readonly px: number;
  readonly rank: number;
}

/** Returns the items that fit into `roomPx`, chosen by rank, in their original order. */
export function itemsThatFit<T extends RankedItem>(all: readonly T[], roomPx: number): readonly T[] {
  const keptItems = new Set<T>();
  let remainingPx = roomPx;
  for (const each of all.toSorted((a, b) => a.rank - b.rank)) {
    remainingPx -= each.px;
    if (remainingPx >= 0) keptItems.add(each);
  }
  return all.filter((each) => keptItems.has(each));
}

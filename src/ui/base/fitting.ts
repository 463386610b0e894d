/** Something in a row that may have to give way. The lowest rank stays longest. */
export interface Fitted {
  readonly px: number;
  readonly rank: number;
}

/** Those of `all` that fit into `roomPx`, in their own order. */
export function fitting<T extends Fitted>(all: readonly T[], roomPx: number): readonly T[] {
  const kept = new Set<T>();
  let left = roomPx;
  for (const each of all.toSorted((a, b) => a.rank - b.rank)) {
    left -= each.px;
    if (left >= 0) kept.add(each);
  }
  return all.filter((each) => kept.has(each));
}

/*
 * Helpers for lists that are mostly empty. Thousands of peers have a dozen each: with one shared empty list, checking an idle peer reads no
 * further memory. The caller must store the list that these functions return.
 */

/**
 * The shared empty list. It is sliced from a list of objects, because V8 types a literal `[]` as a list of integers, and code that sees
 * both kinds is slower.
 */
export const SHARED_EMPTY_LIST = [null as never].slice(1) as readonly never[];

/** Returns the list with `item` appended. A list of two or more items grows in place. */
export function appendedTo<T>(list: readonly T[], item: T): T[] {
  if (list.length === 0) return [item];
  // Avoid `push` here, which would make V8 allocate room for seventeen items.
  if (list.length === 1) return [list[0] as T, item];
  (list as T[]).push(item);
  return list as T[];
}

/** Returns a copy of the items `[start, end)`, or the shared `SHARED_EMPTY_LIST` list if the range is empty. */
export function sliceOrSharedEmpty<T>(list: readonly T[], start = 0, end = list.length): readonly T[] {
  if (start >= end) return SHARED_EMPTY_LIST;
  return end - start === 1 ? [list[start] as T] : list.slice(start, end);
}

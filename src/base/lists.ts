/*
 * Lists that are mostly empty. Thousands of peers have a dozen each: with one empty list for all, a look at an idle peer
 * reads no further memory. Whoever keeps such a list stores what these functions return.
 */

/** Cut from a list of objects: a literal `[]` is a list of integers to V8, and code that meets both kinds is slower. */
export const EMPTY = [null as never].slice(1) as readonly never[];

/** With one more at its end. A longer list grows in place. */
export function pushed<T>(list: readonly T[], item: T): T[] {
  if (list.length === 0) return [item];
  // `push` would make room for seventeen.
  if (list.length === 1) return [list[0] as T, item];
  (list as T[]).push(item);
  return list as T[];
}

/** A copy of the items `[start, end)`. */
export function sliced<T>(list: readonly T[], start = 0, end = list.length): readonly T[] {
  if (start >= end) return EMPTY;
  return end - start === 1 ? [list[start] as T] : list.slice(start, end);
}

/** Helpers for lists that may be too long to spread into a function's arguments. */

export function sum<T>(items: readonly T[], of: (item: T) => number): number {
  return items.reduce((total, item) => total + of(item), 0);
}

/** The first item with the highest value. */
export function maxBy<T>(items: readonly T[], of: (item: T) => number): T | undefined {
  const values = items.map((item) => of(item));
  return items[values.indexOf(values.reduce((most, value) => Math.max(most, value), -Infinity))];
}

/** `Map.groupBy`, with a type which says that no group is empty. */
export const groupBy = <T, K>(items: readonly T[], keyOf: (item: T) => K) =>
  Map.groupBy(items, keyOf) as Map<K, [T, ...T[]]>;

/** Returns the item with the highest value for each key. Of equal items, the last wins. */
export function maxByPerKey<T>(
  items: readonly T[],
  keyOf: (item: T) => unknown,
  of: (item: T) => number,
): T[] {
  return [...groupBy(items, keyOf).values()].map((group) =>
    group.reduce((best, item) => (of(item) >= of(best) ? item : best)),
  );
}

export function commonest<T>(values: readonly T[]): T | undefined {
  return maxBy([...groupBy(values, (value) => value).values()], ({ length }) => length)?.[0];
}

/** Returns the items in which none of the named fields is null. */
export function filterByNonNullFields<T, K extends keyof T>(items: readonly T[], ...names: K[]) {
  return items.filter((item): item is T & Record<K, number> => names.every((name) => item[name] !== null));
}

export function addCount<K>(counts: Map<K, number>, key: K, by: number): void {
  counts.set(key, (counts.get(key) ?? 0) + by);
}

export const unique = <T>(values: readonly T[]): T[] => [...new Set(values)];
export const sortedUnique = (values: readonly number[]): number[] => unique(values).sort((a, b) => a - b);
export const idsOf = (items: readonly { readonly id: number }[]): number[] => items.map(({ id }) => id);
export const compareText = (a: string, b: string): number => Number(a > b) - Number(a < b);

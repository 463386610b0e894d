/**
 * Deep-copies a tree of state. Class instances, maps, sets and arrays are copied, but a map's keys and a set's members are shared. Plain
 * objects are immutable, and are shared with all that they hold. An object that is referenced twice is copied twice.
 */
export function deepCopyState<T>(value: T): T {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(deepCopyState) as T;
  if (value instanceof Set) return new Set(value) as T;
  if (value instanceof Map) return new Map([...value].map(([key, each]) => [key, deepCopyState(each)])) as T;
  const proto = Object.getPrototypeOf(value) as object;
  if (proto === Object.prototype) return value;
  const copy = Object.create(proto) as T & object;
  for (const key in value) copy[key] = deepCopyState(value[key]);
  return copy;
}

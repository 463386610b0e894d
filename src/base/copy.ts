/**
 * A copy of a tree of state. Instances of classes, maps, sets and lists are copied; plain objects never change and are shared with
 * all that they hold. What is referred to twice is copied twice.
 */
export function copyOf<T>(value: T): T {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(copyOf) as T;
  if (value instanceof Set) return new Set(value) as T;
  if (value instanceof Map) return new Map([...value].map(([key, each]) => [key, copyOf(each)])) as T;
  const proto = Object.getPrototypeOf(value) as object;
  if (proto === Object.prototype) return value;
  const copy = Object.create(proto) as T & object;
  for (const key in value) copy[key] = copyOf(value[key]);
  return copy;
}

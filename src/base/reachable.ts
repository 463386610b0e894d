import { SharedAcrossCopies } from './shared-across-copies.ts';

/** Returns every object and function that is reachable from `root`, without looking inside `SharedAcrossCopies` objects. */
export function reachableObjects(root: object): Set<unknown> {
  const reachableValues = new Set<unknown>();
  const valuesToVisit: unknown[] = [root];
  while (valuesToVisit.length > 0) {
    const value = valuesToVisit.pop();
    if (
      (typeof value !== 'object' && typeof value !== 'function') ||
      value === null ||
      reachableValues.has(value)
    )
      continue;
    reachableValues.add(value);
    if (value instanceof SharedAcrossCopies || typeof value === 'function' || ArrayBuffer.isView(value))
      continue;
    if (value instanceof Map) for (const [key, held] of value) valuesToVisit.push(key, held);
    else if (value instanceof Set) for (const held of value) valuesToVisit.push(held);
    else valuesToVisit.push(...Object.values(value));
  }
  return reachableValues;
}

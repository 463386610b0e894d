import { SharedAcrossCopies } from './shared-across-copies.ts';

/** Returns every object and function that is reachable from `root`, without looking inside `SharedAcrossCopies` objects. */
export function reachableObjects(root: object): Set<unknown> {
  const found = new Set<unknown>();
  const waiting: unknown[] = [root];
  while (waiting.length > 0) {
    const value = waiting.pop();
    if ((typeof value !== 'object' && typeof value !== 'function') || value === null || found.has(value))
      continue;
    found.add(value);
    if (value instanceof SharedAcrossCopies || typeof value === 'function' || ArrayBuffer.isView(value))
      continue;
    if (value instanceof Map) for (const [key, held] of value) waiting.push(key, held);
    else if (value instanceof Set) for (const held of value) waiting.push(held);
    else waiting.push(...Object.values(value));
  }
  return found;
}

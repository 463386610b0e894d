import { US_PER_MS, type SimTime } from '../../model/time.ts';

export function fromMs(ms: number): SimTime {
  return Math.round(ms * US_PER_MS);
}

/** Returns IDs in ascending order, each once. */
export function sortedIds<Id extends number>(ids: Iterable<Id>): Id[] {
  return [...new Set(ids)].sort((a, b) => a - b);
}

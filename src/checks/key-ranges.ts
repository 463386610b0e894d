import type { KeyRange } from '../model/region.ts';

/** The smallest range that covers both. */
export function hullOf(a: KeyRange, b: KeyRange): KeyRange {
  return {
    startKey: a.startKey < b.startKey ? a.startKey : b.startKey,
    endKey: endsBefore(a, b) ? b.endKey : a.endKey,
  };
}

/** The keys that both hold; null for none. */
export function intersection(a: KeyRange, b: KeyRange): KeyRange | null {
  const startKey = a.startKey > b.startKey ? a.startKey : b.startKey;
  const endKey = endsBefore(a, b) ? a.endKey : b.endKey;
  return endKey === '' || startKey < endKey ? { startKey, endKey } : null;
}

/** An empty end key is the end of the key space. */
export function endsBefore(a: KeyRange, b: KeyRange): boolean {
  return a.endKey !== '' && (b.endKey === '' || a.endKey < b.endKey);
}

import { decodeRawKey } from '../key.ts';
import type { KeyRange } from '../region.ts';

/** Formats keys, values and peers in the same way for every language. */

const VALUE_CHARS_MAX = 16;

/** Formats a key range in user keys: `[k1, k2)`. */
export function formatKeyRange(range: KeyRange): string {
  return `[${formatBoundary(range.startKey, 'start')}, ${formatBoundary(range.endKey, 'end')})`;
}

/**
 * Formats a boundary, encoded or not, as a user key. An encoded key is recognised by its final marker byte, with which no ASCII user key
 * can end.
 */
export function formatBoundary(key: string, end: 'start' | 'end'): string {
  if (key === '') return end === 'start' ? '−∞' : '+∞';
  const isEncodedKey = key.length % 9 === 0 && key.charCodeAt(key.length - 1) >= 0xf7;
  return isEncodedKey ? decodeRawKey(key) : key;
}

/** Returns the beginning of a value, or the text `none` if the value is null. */
export function shortValue(value: string | null, none: string): string {
  if (value === null) return none;
  return value.length > VALUE_CHARS_MAX ? `${value.slice(0, VALUE_CHARS_MAX)}…` : value;
}

export function formatByteCount(count: number, unit: string): string {
  return count < 10_000 ? `${count} ${unit}` : `${Math.round(count / 1000)} kB`;
}

/** Returns a value in quotes, or the text `none` if the value is null. */
export function quoted(value: string | null, none: string): string {
  return value === null ? none : `“${value}”`;
}

/** Names a peer by its store, or by its peer id if the store is unknown. */
export function peerName(peer: number, store = 0): string {
  return store === 0 ? `peer ${peer}` : `store ${store}`;
}

import { decodeRawKey } from '../key.ts';
import type { KeyRange } from '../region.ts';

/** How things are written in every language. */

const VALUE_CHARS_MAX = 16;

/** `[k1, k2)` in user keys. */
export function keysOf(range: KeyRange): string {
  return `[${boundary(range.startKey, 'start')}, ${boundary(range.endKey, 'end')})`;
}

/** A boundary as a user key. Encoded keys end with a marker byte that no user key, being ASCII, can end with. */
export function boundary(key: string, end: 'start' | 'end'): string {
  if (key === '') return end === 'start' ? '−∞' : '+∞';
  const encoded = key.length % 9 === 0 && key.charCodeAt(key.length - 1) >= 0xf7;
  return encoded ? decodeRawKey(key) : key;
}

/** The beginning of a value; `none` where there is none. */
export function shortValue(value: string | null, none: string): string {
  if (value === null) return none;
  return value.length > VALUE_CHARS_MAX ? `${value.slice(0, VALUE_CHARS_MAX)}…` : value;
}

export function bytesOf(count: number, unit: string): string {
  return count < 10_000 ? `${count} ${unit}` : `${Math.round(count / 1000)} kB`;
}

/** A value in quotes; `none` where there is none. */
export function quoted(value: string | null, none: string): string {
  return value === null ? none : `“${value}”`;
}

/** A peer is named by its store, unless that is not known. */
export function peerName(peer: number, store = 0): string {
  return store === 0 ? `peer ${peer}` : `store ${store}`;
}

import { assert } from '../base/assert.ts';
import { formatCount } from './words/amounts.ts';

/**
 * A timestamp of PD: `physicalMs * 2^18 + logical` (pd: pkg/tso/tso.go). Simulated physical time starts near
 * zero, so it stays a safe integer for 397 simulated days. Compose with `* / %` only: `<<` is 32 bits wide.
 */
export type Ts = number & { readonly brand: 'Ts' };

/** The number of logical values per physical millisecond: 2^18. */
export const LOGICAL_PER_TICK = 262_144;

/** Smaller than every timestamp ever granted; "nothing yet". */
export const TS_ZERO = 0 as Ts;
/** Larger than every timestamp; "no constraint". */
export const TS_MAX = Number.MAX_SAFE_INTEGER as Ts;

export function composeTs(ms: number, logical: number): Ts {
  const ts = ms * LOGICAL_PER_TICK + logical;
  assert(Number.isSafeInteger(ts) && ts >= 0, `timestamp out of range: ${ms} ms + ${logical}`);
  return ts as Ts;
}

/** Returns the physical part of a timestamp, in milliseconds of PD's clock. */
export function physicalMs(ts: Ts): number {
  return Math.floor(ts / LOGICAL_PER_TICK);
}

export function logicalOf(ts: Ts): number {
  return ts % LOGICAL_PER_TICK;
}

export function minTs(a: Ts, b: Ts): Ts {
  return a < b ? a : b;
}

export function maxTs(a: Ts, b: Ts): Ts {
  return a > b ? a : b;
}

/** True if a TTL of `ttlMs` that began at `startTs` has expired at `nowTs`. Both timestamps are PD's. */
export function isTtlExpired(startTs: Ts, ttlMs: number, nowTs: Ts): boolean {
  return physicalMs(startTs) + ttlMs < physicalMs(nowTs);
}

/** Formats a timestamp in its full form, with both parts labeled: `12,480 ms, logical 7`. Scripts rely on this text. */
export function formatTs(ts: Ts): string {
  return joinTsParts(ts, ' ms, logical ');
}

/**
 * Formats a timestamp in its short form, for diagrams and the page's sentences: `12,480#7`. A dot between the parts would read as a decimal
 * point, and a space would let the timestamp wrap.
 */
export function formatShortTs(ts: Ts): string {
  return joinTsParts(ts, '#');
}

export function joinTsParts(ts: Ts, separator: string): string {
  if (ts === TS_ZERO) return '—';
  if (ts === TS_MAX) return '∞';
  return `${formatCount(physicalMs(ts))}${separator}${logicalOf(ts)}`;
}

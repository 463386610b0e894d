import { assert } from '../base/assert.ts';
import type { Ts } from './ts.ts';
import { TS_ZERO } from './ts.ts';
import { decodeRecordKey, encodeRecordKey, isRecordKey } from './record-key.ts';

/**
 * Key encoding of RawKV API V2 (tikv: components/api_version/src/api_v2.rs). Encoded keys are binary strings, one code
 * unit per byte, so that `<` on strings is `memcmp` on bytes. User keys are ASCII.
 */

const GROUP_BYTES = 8;
const GROUP_MARKER = 0xff;
/** The prefix of every raw key: 'r' and the three bytes of the default keyspace. */
const RAW_PREFIX = 'r\0\0\0';
/** End of the range of raw keys, greater than every encoded one. */
export const RAW_KEYS_END = 's';

/** A cache of encoded keys, because client, store, capture and checks each encode the key of one write. */
const ENCODED_KEY_CACHE = new Map<string, string>();
const ENCODED_MAX = 8_192;

/** Memcomparable encoding: groups of eight bytes, each with a marker 0xFF − padding. */
export function encodeMemcomparable(bytes: string): string {
  let out = '';
  for (let i = 0; i <= bytes.length; i += GROUP_BYTES) {
    const group = bytes.slice(i, i + GROUP_BYTES);
    const pad = GROUP_BYTES - group.length;
    out += group + '\0'.repeat(pad) + String.fromCharCode(GROUP_MARKER - pad);
  }
  return out;
}

/** Inverse of {@link encodeMemcomparable}; reads one encoded value from the start of `encoded`. */
export function decodeMemcomparable(encoded: string): string {
  let out = '';
  for (let i = 0; i + GROUP_BYTES < encoded.length; i += GROUP_BYTES + 1) {
    const pad = GROUP_MARKER - encoded.charCodeAt(i + GROUP_BYTES);
    assert(pad >= 0 && pad <= GROUP_BYTES, 'not a memcomparable key');
    out += encoded.slice(i, i + GROUP_BYTES - pad);
    if (pad > 0) return out;
  }
  return out;
}

/**
 * Encodes a user key as `MCE('r' + keyspace + key)`, or as TiDB's record key if it names a table record (`t1_r42`). Region boundaries have
 * this form, without a ts.
 */
export function encodeRawKey(userKey: string): string {
  let encoded = ENCODED_KEY_CACHE.get(userKey);
  if (encoded === undefined) {
    encoded = encodeMemcomparable(isRecordKey(userKey) ? encodeRecordKey(userKey) : RAW_PREFIX + userKey);
    if (ENCODED_KEY_CACHE.size >= ENCODED_MAX) ENCODED_KEY_CACHE.clear();
    ENCODED_KEY_CACHE.set(userKey, encoded);
  }
  return encoded;
}

export function decodeRawKey(encoded: string): string {
  const bytes = decodeMemcomparable(encoded);
  return bytes.startsWith('t') ? decodeRecordKey(bytes) : bytes.slice(RAW_PREFIX.length);
}

/** True if an encoded key belongs to a table. In API V2 those begin with `t`; every other key here is RawKV's. */
export function isTableKey(encoded: string): boolean {
  return encoded.startsWith('t');
}

/** Formats a Region boundary for display: `−∞` or `+∞` at the ends of the key space, otherwise the user key. */
export function describeBoundary(encoded: string, end: 'start' | 'end'): string {
  if (encoded === '') return end === 'start' ? '−∞' : '+∞';
  return decodeRawKey(encoded);
}

/** Encodes a ts as a key suffix: eight bytes, big-endian and inverted, so that newer versions of a key sort first. */
export function encodeTsSuffix(ts: Ts): string {
  assert(ts > TS_ZERO, 'ts 0 cannot be encoded');
  const high = 0xffffffff - Math.floor(ts / 0x100000000);
  const low = 0xffffffff - (ts % 0x100000000);
  return String.fromCharCode(
    (high >>> 24) & 255,
    (high >>> 16) & 255,
    (high >>> 8) & 255,
    high & 255,
    (low >>> 24) & 255,
    (low >>> 16) & 255,
    (low >>> 8) & 255,
    low & 255,
  );
}

export function decodeTsSuffix(versionedKey: string): Ts {
  const offset = versionedKey.length - GROUP_BYTES;
  let high = 0;
  let low = 0;
  for (let i = 0; i < 4; i++) {
    high = high * 256 + (255 - versionedKey.charCodeAt(offset + i));
    low = low * 256 + (255 - versionedKey.charCodeAt(offset + 4 + i));
  }
  return (high * 0x100000000 + low) as Ts;
}

/** Returns a versioned key without its eight ts bytes. */
export function stripTs(versionedKey: string): string {
  return versionedKey.slice(0, versionedKey.length - GROUP_BYTES);
}

const FLAG_TTL = '\u0001';
const FLAG_DELETE = '\u0002';
const FLAG_NONE = '\u0000';

/**
 * Encodes a raw value: the value, then eight bytes of expiry in UNIX seconds if it has a TTL, then the flags byte. A tombstone is the
 * delete flag alone. An `expireS` of 0 means no expiry.
 */
export function encodeRawValue(value: string | null, expireS = 0): string {
  if (value === null) return FLAG_DELETE;
  return expireS === 0 ? value + FLAG_NONE : value + bigEndian(expireS) + FLAG_TTL;
}

function bigEndian(number: number): string {
  let out = '';
  let rest = number;
  for (let i = 0; i < GROUP_BYTES; i++) {
    out = String.fromCharCode(rest % 256) + out;
    rest = Math.floor(rest / 256);
  }
  return out;
}

/** Returns the UNIX second at which an encoded raw value expires; 0 if it never does. */
export function expiryOfRawValue(encoded: string): number {
  const end = encoded.length - 1;
  if ((encoded.charCodeAt(end) & 1) === 0) return 0;
  let seconds = 0;
  for (let i = end - GROUP_BYTES; i < end; i++) seconds = seconds * 256 + encoded.charCodeAt(i);
  return seconds;
}

/** The user value, or null for a tombstone. */
export function decodeRawValue(encoded: string): string | null {
  const flags = encoded.charCodeAt(encoded.length - 1);
  assert(flags <= 3, `unknown value flags ${flags}`);
  if ((flags & 2) !== 0) return null;
  return encoded.slice(0, (flags & 1) === 0 ? -1 : -1 - GROUP_BYTES);
}

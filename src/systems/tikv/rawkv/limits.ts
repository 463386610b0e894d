import { encodeRawKey } from '../../../model/key.ts';
import { simulatedSizeOf } from '../../../model/value.ts';
import type { ClientFailure } from '../../../model/words/clients.ts';

/** What RawKV takes at all. */

/** storage.max-key-size 8 KiB (tikv: src/storage/config.rs). */
export const KEY_BYTES_MAX = 8 * 1_024;
/** raftstore.raft-entry-max-size 8 MiB (tikv: components/raftstore/src/store/config.rs). */
export const ENTRY_BYTES_MAX = 8 * 1_024 * 1_024;

/** First byte of an encoded raw key. */
const RAW_MODE = 'r';

/** Why a request for this key, and this value, will never be carried out; null when it may be. An empty key is legal. */
export function neverTaken(command: string, key: string, value: string | null): ClientFailure | null {
  if (key.length > KEY_BYTES_MAX) return ['failure.key-too-large', key.length, KEY_BYTES_MAX];
  if (!encodeRawKey(key).startsWith(RAW_MODE)) return ['failure.invalid-key-mode', command, key];
  return value !== null && simulatedSizeOf(value) > ENTRY_BYTES_MAX
    ? ['failure.entry-too-large', simulatedSizeOf(value), ENTRY_BYTES_MAX]
    : null;
}

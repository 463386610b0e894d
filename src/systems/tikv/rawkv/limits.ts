import { encodeRawKey } from '../../../model/key.ts';
import { simulatedSizeOf } from '../../../model/value.ts';
import type { ClientFailure } from '../../../model/words/clients.ts';

/** The limits on the keys and values that RawKV accepts. */

/** The maximum key size, storage.max-key-size (tikv: src/storage/config.rs). */
const KEY_BYTES_MAX = 8 * 1_024;
/** The maximum size of a Raft entry, raftstore.raft-entry-max-size (tikv: components/raftstore/src/store/config.rs). */
const ENTRY_BYTES_MAX = 8 * 1_024 * 1_024;

/** First byte of an encoded raw key. */
const RAW_MODE = 'r';

/** Returns the permanent failure for a request with this key and value, or null if they are valid. An empty key is valid. */
export function permanentFailureOf(command: string, key: string, value: string | null): ClientFailure | null {
  if (key.length > KEY_BYTES_MAX) return ['failure.key-too-large', key.length, KEY_BYTES_MAX];
  if (!encodeRawKey(key).startsWith(RAW_MODE)) return ['failure.invalid-key-mode', command, key];
  return value !== null && simulatedSizeOf(value) > ENTRY_BYTES_MAX
    ? ['failure.entry-too-large', simulatedSizeOf(value), ENTRY_BYTES_MAX]
    : null;
}

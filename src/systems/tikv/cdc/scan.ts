import {
  decodeRawKey,
  decodeRawValue,
  decodeTsSuffix,
  encodeTsSuffix,
  expiryOfRawValue,
  isTableKey,
  stripTs,
} from '../../../model/key.ts';
import type { KeyRange } from '../../../model/region.ts';
import type { Ts } from '../../../model/ts.ts';
import { simulatedSizeOf } from '../../../model/value.ts';
import type { CdcRow, CdcTxnRow } from '../msg.ts';
import type { KvSnapshot } from '../raftstore/observers.ts';
import type { Scan } from './delegate.ts';
import { changesKey, decodeLock, decodeWrite, splitVersion } from '../txn-records.ts';
import type { Lock } from '../txn-records.ts';
import type { CdcRules } from './rules.ts';
import { committedRow, oldValueTs, prewriteRow, valueBefore } from './txn-rows.ts';

/** Whether a chunk ends after so many entries and bytes. */
type IsFull = (entries: number, bytes: number) => boolean;

export interface ScanChunk {
  /** Where it is from: raw keys, or what transactions committed. */
  readonly cf: 'default' | 'write';
  readonly rows: readonly CdcRow[];
  readonly txns: readonly CdcTxnRow[];
  readonly bytes: number;
  /** Storage key to go on from, null at the end. */
  readonly next: string | null;
}

/** The next part of a scan. */
export function readChunk({ cf, snapshot, range, position, downstream }: Scan, isFull: IsFull): ScanChunk {
  const { checkpointTs } = downstream;
  return cf === 'write'
    ? scanCommits(snapshot, range, position, checkpointTs, isFull)
    : scanChunk(snapshot, range, position, checkpointTs, isFull);
}

/**
 * The raw scanner (docs/protocols/change-data-capture.md#incremental-scan): the whole Region, and of each key only the newest version, if
 * it is newer than the checkpoint. Versions in between are skipped: a subscriber gets the present state, not the
 * history.
 */
export function scanChunk(
  snapshot: KvSnapshot,
  range: KeyRange,
  position: string,
  checkpointTs: Ts,
  isFull: IsFull,
): ScanChunk {
  const rows: CdcRow[] = [];
  let bytes = 0;
  let entries = 0;
  let lastKey = '';
  let next: string | null = null;
  snapshot.scan(position, range.endKey, (storageKey, storageValue) => {
    // Long values of transactions are no raw keys.
    if (isTableKey(storageKey)) return false;
    const key = stripTs(storageKey);
    const newest = key !== lastKey;
    // Only between keys: the newest version of a key must be the first one seen.
    if (newest && isFull(entries, bytes)) {
      next = storageKey;
      return false;
    }
    entries++;
    bytes += storageKey.length + simulatedSizeOf(storageValue);
    if (!newest) return true;
    lastKey = key;
    const ts = decodeTsSuffix(storageKey);
    if (ts > checkpointTs) {
      const row = { key: decodeRawKey(key), value: decodeRawValue(storageValue), ts };
      const expireS = expiryOfRawValue(storageValue);
      rows.push(expireS === 0 ? row : { ...row, expireS });
    }
    return true;
  });
  return { cf: 'default', rows, txns: [], bytes, next };
}

/** Whether transactions ever wrote to the scanned range. */
export function hasCommits({
  snapshot,
  range,
}: {
  readonly snapshot: KvSnapshot;
  readonly range: KeyRange;
}): boolean {
  let found = false;
  snapshot.scanCf('write', range.startKey, range.endKey, () => {
    found = true;
    return false;
  });
  return found;
}

/** The locks of a Region as the snapshot has them: transactions that had begun to commit before it was observed. */
export function scanLocks(
  snapshot: KvSnapshot,
  range: KeyRange,
  rules: CdcRules,
): {
  readonly locks: readonly { readonly key: string; readonly lock: Lock }[];
  readonly rows: readonly CdcTxnRow[];
} {
  const locks: { key: string; lock: Lock }[] = [];
  const rows: CdcTxnRow[] = [];
  snapshot.scanCf('lock', range.startKey, range.endKey, (key, bytes) => {
    const lock = decodeLock(bytes);
    if (!changesKey(lock)) return true;
    locks.push({ key, lock });
    const value = lock.shortValue ?? snapshot.getCf('default', key + encodeTsSuffix(lock.startTs));
    const old = valueBefore(snapshot, key, oldValueTs(lock, rules));
    rows.push(prewriteRow(key, lock, lock.type === 'put' ? value : null, old));
    return true;
  });
  return { locks, rows };
}

/** Every version that transactions committed after the checkpoint (TiKV, DeltaScanner). */
export function scanCommits(
  snapshot: KvSnapshot,
  range: KeyRange,
  position: string,
  checkpointTs: Ts,
  isFull: IsFull,
): ScanChunk {
  const txns: CdcTxnRow[] = [];
  let bytes = 0;
  let entries = 0;
  let next: string | null = null;
  snapshot.scanCf('write', position, range.endKey, (storageKey, record) => {
    if (isFull(entries, bytes)) {
      next = storageKey;
      return false;
    }
    entries++;
    bytes += storageKey.length + record.length;
    if (splitVersion(storageKey).ts <= checkpointTs) return true;
    const row = committedRow(snapshot, storageKey, record);
    if (row === null) return true;
    txns.push(row);
    // A long value is read from the default column family, and TiKV charges all that a scan reads (tikv: components/cdc/src/initializer.rs).
    if (decodeWrite(record).shortValue === null) bytes += simulatedSizeOf(row.value);
    return true;
  });
  return { cf: 'write', rows: [], txns, bytes, next };
}

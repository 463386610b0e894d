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

/** Returns true if a chunk of an incremental scan is full with this many entries and bytes. */
type IsFull = (entries: number, bytes: number) => boolean;

export interface ScanChunk {
  /** The column family that the chunk was read from: `default` for raw keys, `write` for committed transactions. */
  readonly cf: 'default' | 'write';
  readonly rows: readonly CdcRow[];
  readonly txns: readonly CdcTxnRow[];
  readonly bytes: number;
  /** The storage key at which the scan continues, or null at the end. */
  readonly next: string | null;
}

/** Reads the next chunk of a scan. */
export function readChunk({ cf, snapshot, range, position, downstream }: Scan, isFull: IsFull): ScanChunk {
  const { checkpointTs } = downstream;
  return cf === 'write'
    ? scanCommits(snapshot, range, position, checkpointTs, isFull)
    : scanChunk(snapshot, range, position, checkpointTs, isFull);
}

/**
 * Reads a chunk of raw keys (docs/protocols/change-data-capture.md#incremental-scan). The scan covers the whole Region and returns each
 * key's newest version, if that is newer than the checkpoint. Versions in between are skipped: a subscriber gets the current state, not the
 * history.
 */
function scanChunk(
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
    // Stop at table keys: these entries are long values of transactions, not raw keys.
    if (isTableKey(storageKey)) return false;
    const key = stripTs(storageKey);
    const isNewestVersion = key !== lastKey;
    // A chunk ends only between keys, because the first version seen of a key must be its newest.
    if (isNewestVersion && isFull(entries, bytes)) {
      next = storageKey;
      return false;
    }
    entries++;
    bytes += storageKey.length + simulatedSizeOf(storageValue);
    if (!isNewestVersion) return true;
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

/** True if the scanned range has any write record of a transaction. */
export function hasCommits({
  snapshot,
  range,
}: {
  readonly snapshot: KvSnapshot;
  readonly range: KeyRange;
}): boolean {
  let hasWriteRecord = false;
  snapshot.scanCf('write', range.startKey, range.endKey, () => {
    hasWriteRecord = true;
    return false;
  });
  return hasWriteRecord;
}

/** Returns a Region's locks in the snapshot, and their PREWRITE rows. These transactions began to commit before observation started. */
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
    const previousValue = valueBefore(snapshot, key, oldValueTs(lock, rules));
    rows.push(prewriteRow(key, lock, lock.type === 'put' ? value : null, previousValue));
    return true;
  });
  return { locks, rows };
}

/** Reads a chunk of the versions that transactions committed after the checkpoint (TiKV, DeltaScanner). */
function scanCommits(
  snapshot: KvSnapshot,
  range: KeyRange,
  position: string,
  checkpointTs: Ts,
  isFull: IsFull,
): ScanChunk {
  const txnRows: CdcTxnRow[] = [];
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
    txnRows.push(row);
    // A long value is read from the default column family, and TiKV counts all bytes read against the scan's speed limit (tikv:
    // components/cdc/src/initializer.rs).
    if (decodeWrite(record).shortValue === null) bytes += simulatedSizeOf(row.value);
    return true;
  });
  return { cf: 'write', rows: [], txns: txnRows, bytes, next };
}

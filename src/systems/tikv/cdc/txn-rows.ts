import { decodeRawKey } from '../../../model/key.ts';
import { TS_ZERO } from '../../../model/ts.ts';
import type { Ts } from '../../../model/ts.ts';
import type { KvEngine } from '../engine.ts';
import type { KvSnapshot, ObservedCommand } from '../raftstore/observers.ts';
import type { CdcTxnRow } from '../msg.ts';
import type { Modify } from '../txn-changes.ts';
import { readAt, valueOf } from '../mvcc.ts';
import { decodeLock, decodeWrite, splitVersion, versionKey } from '../txn-records.ts';
import type { Lock } from '../txn-records.ts';

/** An applied command as it waits for the endpoint. */
export type Delta =
  | Exclude<ObservedCommand, { readonly type: 'txn' }>
  | { readonly type: 'txn'; readonly modifies: readonly Modify[]; readonly rows: readonly CdcTxnRow[] };

/**
 * Values are read when the command is applied: by the time a slow endpoint gets to it, they may have been collected, or have left the
 * store with their Region. TiKV takes a snapshot for that (tikv: components/cdc/src/observer.rs).
 */
export function deltaOf(engine: KvEngine, command: ObservedCommand): Delta {
  if (command.type !== 'txn') return command;
  return { type: 'txn', modifies: command.modifies, rows: rowsOfModifies(engine, command.modifies) };
}

/**
 * Turns what a transaction's command wrote into rows of the event feed (TiKV, Delegate::sink_put):
 *
 *     lock   put ─▶ PREWRITE, with value and old value
 *     write  put ─▶ COMMIT, or ROLLBACK
 */
function rowsOfModifies(engine: KvEngine, modifies: readonly Modify[]): CdcTxnRow[] {
  const rows: CdcTxnRow[] = [];
  for (const { cf, key, value } of modifies) {
    if (cf === 'lock' && value !== null) {
      const lock = decodeLock(value);
      // Guards a read, writes nothing: no commit ts will come of it that anybody could miss.
      if (lock.type === 'lock') continue;
      rows.push(
        prewriteRow(key, lock, longValue(modifies, engine, key, lock), oldValue(engine, key, lock.startTs)),
      );
    } else if (cf === 'write' && value !== null) {
      const row = commitRow(key, value);
      if (row !== null) rows.push(row);
    }
  }
  return rows;
}

/** A value that is not inlined was written by the same command, or by an earlier one of the same transaction. */
function longValue(modifies: readonly Modify[], engine: KvEngine, key: string, lock: Lock): string | null {
  if (lock.type !== 'put' || lock.shortValue !== null) return lock.shortValue;
  const at = versionKey(key, lock.startTs);
  return modifies.find((m) => m.cf === 'default' && m.key === at)?.value ?? engine.getCf('default', at);
}

/** What the key was before: nobody can commit at or below the lock's start ts any more, so this stays true. */
function oldValue(engine: KvEngine, key: string, startTs: Ts): string | null {
  return readAt(engine, key, startTs)?.value ?? null;
}

export function prewriteRow(key: string, lock: Lock, value: string | null, old: string | null): CdcTxnRow {
  return {
    phase: 'prewrite',
    key: decodeRawKey(key),
    op: lock.type === 'delete' ? 'delete' : 'put',
    value,
    oldValue: old,
    startTs: lock.startTs,
    source: lock.source,
    commitTs: TS_ZERO,
  };
}

function commitRow(storageKey: string, bytes: string): CdcTxnRow | null {
  const { encodedKey, ts } = splitVersion(storageKey);
  const write = decodeWrite(bytes);
  // The record was told when it was written; what is new about it is only the mark.
  if (write.type === 'lock' || write.isRewritten === true) return null;
  const common = {
    key: decodeRawKey(encodedKey),
    value: null,
    oldValue: null,
    startTs: write.startTs,
    source: write.source,
  };
  if (write.type === 'rollback') return { ...common, phase: 'rollback', op: 'put', commitTs: TS_ZERO };
  return { ...common, phase: 'commit', op: write.type, commitTs: ts };
}

/** The value that transactions had committed at or below `ts`; null where there was none. */
export function valueBefore(snapshot: KvSnapshot, encodedKey: string, ts: Ts): string | null {
  let value: string | null = null;
  snapshot.scanCf('write', versionKey(encodedKey, ts), '', (storageKey, bytes) => {
    if (splitVersion(storageKey).encodedKey !== encodedKey) return false;
    const write = decodeWrite(bytes);
    if (write.type === 'lock' || write.type === 'rollback') return true;
    if (write.type === 'put') value = valueOf(snapshot, encodedKey, write);
    return false;
  });
  return value;
}

/** A version that an incremental scan found: complete in itself. Null for what changes nothing. */
export function committedRow(snapshot: KvSnapshot, storageKey: string, bytes: string): CdcTxnRow | null {
  const { encodedKey, ts } = splitVersion(storageKey);
  const write = decodeWrite(bytes);
  if (write.type === 'lock' || write.type === 'rollback') return null;
  const value = write.type === 'put' ? valueOf(snapshot, encodedKey, write) : null;
  return {
    phase: 'committed',
    key: decodeRawKey(encodedKey),
    op: write.type,
    value,
    oldValue: valueBefore(snapshot, encodedKey, (ts - 1) as Ts),
    startTs: write.startTs,
    source: write.source,
    commitTs: ts,
  };
}

import { decodeRawKey } from '../../../model/key.ts';
import { TS_ZERO } from '../../../model/ts.ts';
import type { Ts } from '../../../model/ts.ts';
import type { KvEngine } from '../engine.ts';
import type { KvSnapshot, ObservedCommand } from '../raftstore/observers.ts';
import type { CdcTxnRow } from '../msg.ts';
import type { Modify } from '../txn-changes.ts';
import { readAt, valueOf } from '../mvcc.ts';
import { changesKey, decodeLock, decodeWrite, splitVersion, versionKey } from '../txn-records.ts';
import type { Lock } from '../txn-records.ts';
import type { CdcRules } from './rules.ts';

type RowRules = Pick<CdcRules, 'onePc' | 'oldValue'>;

/** An applied command that is queued for the endpoint. */
export type Delta =
  | Exclude<ObservedCommand, { readonly type: 'txn' }>
  | { readonly type: 'txn'; readonly modifies: readonly Modify[]; readonly rows: readonly CdcTxnRow[] };

/**
 * Converts an applied command to a delta. Values are read now, at apply: by the time a slow endpoint handles the delta, they may have been
 * garbage-collected or removed with their Region. TiKV takes a snapshot for this (tikv: components/cdc/src/observer.rs).
 */
export function deltaOf(engine: KvEngine, command: ObservedCommand, rules: RowRules): Delta {
  if (command.type !== 'txn') return command;
  const { modifies, isOnePc } = command;
  const rows = isOnePc ? rowsOfOnePc(engine, modifies, rules) : rowsOfModifies(engine, modifies, rules);
  return { type: 'txn', modifies, rows };
}

/**
 * Returns a COMMITTED row for each record of a one-phase commit, as no PREWRITE carried the values (tikv: components/cdc/src/delegate.rs).
 */
function rowsOfOnePc(engine: KvEngine, modifies: readonly Modify[], rules: RowRules): CdcTxnRow[] {
  if (!rules.onePc) return [];
  return modifies.flatMap(({ cf, key, value }) => {
    if (cf !== 'write' || value === null) return [];
    const oldValueAt = (encodedKey: string, commitTs: Ts) =>
      oldValue(engine, encodedKey, rules.oldValue ? ((commitTs - 1) as Ts) : decodeWrite(value).startTs);
    return wholeRow(engine, key, value, oldValueAt) ?? [];
  });
}

/**
 * Converts the writes of a transaction's command to rows of the event feed (TiKV, Delegate::sink_put):
 *
 *     lock   put ─▶ PREWRITE, with value and old value
 *     write  put ─▶ COMMIT, or ROLLBACK
 */
function rowsOfModifies(engine: KvEngine, modifies: readonly Modify[], rules: RowRules): CdcTxnRow[] {
  const rows: CdcTxnRow[] = [];
  for (const { cf, key, value } of modifies) {
    if (cf === 'lock' && value !== null) {
      const lock = decodeLock(value);
      if (!changesKey(lock)) continue;
      const previousValue = oldValue(engine, key, oldValueTs(lock, rules));
      rows.push(prewriteRow(key, lock, longValue(modifies, engine, key, lock), previousValue));
    } else if (cf === 'write' && value !== null) {
      const row = commitRow(key, value);
      if (row !== null) rows.push(row);
    }
  }
  return rows;
}

/** Returns a lock's value. If it is not inlined, the same command or an earlier one of the same transaction wrote it to `default`. */
function longValue(modifies: readonly Modify[], engine: KvEngine, key: string, lock: Lock): string | null {
  if (lock.type !== 'put' || lock.shortValue !== null) return lock.shortValue;
  const storedKey = versionKey(key, lock.startTs);
  return (
    modifies.find((m) => m.cf === 'default' && m.key === storedKey)?.value ??
    engine.getCf('default', storedKey)
  );
}

/**
 * Returns the ts at which to read a locked key's old value: the for-update ts of a pessimistic transaction, else the start ts. Other
 * transactions may commit the key after a pessimistic transaction has started, until it locks the key (R-CDC-OLD-VALUE).
 */
export function oldValueTs({ startTs, forUpdateTs = startTs }: Lock, rules: RowRules): Ts {
  return rules.oldValue ? forUpdateTs : startTs;
}

function oldValue(engine: KvEngine, key: string, ts: Ts): string | null {
  return readAt(engine, key, ts)?.value ?? null;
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
  // Skip a commit record that was rewritten only to mark an overlapped rollback: it was already sent when it was first written.
  if (write.type === 'lock' || write.isRewritten === true) return null;
  const sharedFields = {
    key: decodeRawKey(encodedKey),
    value: null,
    oldValue: null,
    startTs: write.startTs,
    source: write.source,
  };
  if (write.type === 'rollback') return { ...sharedFields, phase: 'rollback', op: 'put', commitTs: TS_ZERO };
  return { ...sharedFields, phase: 'commit', op: write.type, commitTs: ts };
}

/** Returns the key's committed value as of `ts`, or null if it had none. */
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

/** Returns the COMMITTED row for a write record found by an incremental scan, or null for a lock or rollback record. */
export function committedRow(snapshot: KvSnapshot, storageKey: string, bytes: string): CdcTxnRow | null {
  return wholeRow(snapshot, storageKey, bytes, (key, ts) => valueBefore(snapshot, key, (ts - 1) as Ts));
}

function wholeRow(
  values: Pick<KvEngine, 'getCf'>,
  storageKey: string,
  bytes: string,
  oldValueOf: (encodedKey: string, commitTs: Ts) => string | null,
): CdcTxnRow | null {
  const { encodedKey, ts } = splitVersion(storageKey);
  const write = decodeWrite(bytes);
  if (write.type === 'lock' || write.type === 'rollback') return null;
  const value = write.type === 'put' ? valueOf(values, encodedKey, write) : null;
  return {
    phase: 'committed',
    key: decodeRawKey(encodedKey),
    op: write.type,
    value,
    oldValue: oldValueOf(encodedKey, ts),
    startTs: write.startTs,
    source: write.source,
    commitTs: ts,
  };
}

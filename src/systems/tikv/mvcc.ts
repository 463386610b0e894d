import type { Ts } from '../../model/ts.ts';
import { TS_MAX } from '../../model/ts.ts';
import type { KvEngine } from './engine.ts';
import { decodeLock, decodeWrite, splitVersion, versionKey } from './txn-records.ts';
import type { Lock, WriteRecord } from './txn-records.ts';

/** A record of the `write` column family, with the commit ts from its key. */
export interface Commit {
  readonly commitTs: Ts;
  readonly write: WriteRecord;
}

/** A transaction's outcome according to one key's write records. */
export type Outcome =
  | { readonly type: 'committed'; readonly commitTs: Ts }
  | { readonly type: 'rolled-back' }
  | { readonly type: 'none' };

/** Reads Percolator's records for encoded keys (TiKV, MvccReader). */

export function lockOf(engine: KvEngine, key: string): Lock | null {
  const bytes = engine.getCf('lock', key);
  return bytes === null ? null : decodeLock(bytes);
}

/** Returns the newest record with commit ts ≤ `ts`, or null. */
export function seekWrite(engine: KvEngine, key: string, ts: Ts): Commit | null {
  const pair = engine.seekCf('write', versionKey(key, ts));
  if (pair === null || !pair[0].startsWith(key)) return null;
  const { encodedKey, ts: commitTs } = splitVersion(pair[0]);
  return encodedKey === key ? { commitTs, write: decodeWrite(pair[1]) } : null;
}

export interface Found {
  readonly value: string | null;
  readonly commitTs: Ts;
}

/** Returns the newest version at or below `ts`, or null if the key had not been written by then. */
export function readAt(engine: KvEngine, key: string, ts: Ts): Found | null {
  let commit: Commit | null = seekWrite(engine, key, ts);
  while (commit !== null) {
    const { write, commitTs } = commit;
    if (write.type === 'delete') return { value: null, commitTs };
    if (write.type === 'put') return { value: valueOf(engine, key, write), commitTs };
    commit = commitTs > 1 ? seekWrite(engine, key, (commitTs - 1) as Ts) : null;
  }
  return null;
}

/** Returns the value of a `put` record, either inlined or from the `default` column family. */
export function valueOf(
  engine: Pick<KvEngine, 'getCf'>,
  key: string,
  record: { readonly startTs: Ts; readonly shortValue: string | null },
): string | null {
  return record.shortValue ?? engine.getCf('default', versionKey(key, record.startTs));
}

/** Returns the outcome of the transaction that started at `startTs`, according to this key's write records. */
export function outcomeOf(engine: KvEngine, key: string, startTs: Ts): Outcome {
  let commit = seekWrite(engine, key, TS_MAX);
  while (commit !== null && commit.commitTs >= startTs) {
    const { commitTs, write } = commit;
    if (write.startTs === startTs) {
      return write.type === 'rollback' ? { type: 'rolled-back' } : { type: 'committed', commitTs };
    }
    if (commitTs === startTs) {
      return write.overlappedRollback ? { type: 'rolled-back' } : { type: 'none' };
    }
    commit = seekWrite(engine, key, (commitTs - 1) as Ts);
  }
  return { type: 'none' };
}

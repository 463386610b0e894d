import { assert } from '../../base/assert.ts';
import { decodeTsSuffix, encodeTsSuffix, stripTs } from '../../model/key.ts';
import type { Ts } from '../../model/ts.ts';
import { TS_ZERO } from '../../model/ts.ts';

/**
 * How Percolator's records are stored (TiKV, components/txn_types):
 *
 *     default  key ‖ start ts   →  a value too long to be inlined
 *     lock     key              →  the lock of the transaction that is about to write the key
 *     write    key ‖ commit ts  →  what a transaction did to the key, and its start ts
 */
export type ColumnFamily = 'default' | 'lock' | 'write';

/** A value up to this many bytes is inlined in the lock and in the write record (TiKV, SHORT_VALUE_MAX_LEN = 255). */
export const SHORT_VALUE_MAX_BYTES = 255;

/** The type of a lock. A `pessimistic` lock only blocks other writers, and a prewrite replaces it with one of the other types. */
type LockType = 'put' | 'delete' | 'lock' | 'pessimistic';

/** A transaction's lock on a key. Immutable. Its keys are encoded, without a ts. */
export interface Lock {
  readonly type: LockType;
  /** The encoded primary key, whose state decides the outcome of the whole transaction. */
  readonly primary: string;
  readonly startTs: Ts;
  /** The lock's TTL in ms from `startTs`. Until then other transactions must not roll it back. */
  readonly ttlMs: number;
  /** The lower bound of the transaction's commit ts. */
  readonly minCommitTs: Ts;
  /** The inlined value. Null if the value is in the `default` column family, or if there is none. */
  readonly shortValue: string | null;
  /** For an async commit: the encoded keys of the secondaries in the primary's lock, and empty in the other locks. Null otherwise. */
  readonly secondaries: readonly string[] | null;
  readonly asyncCommit: boolean;
  /** The id of the cluster that a changefeed copied the write from (txn_source). Absent if an application wrote it. */
  readonly source?: number | undefined;
  /** For a pessimistic transaction: the timestamp up to which it has seen every version of the key. */
  readonly forUpdateTs?: Ts | undefined;
}

/** True if committing the lock changes the key. Only such a lock blocks readers, holds back the resolved ts, and is sent to captures. */
export function changesKey({ type }: Lock): boolean {
  return type === 'put' || type === 'delete';
}

export type WriteType = 'put' | 'delete' | 'lock' | 'rollback';

/** A record of the `write` column family. Immutable. */
export interface WriteRecord {
  readonly type: WriteType;
  readonly startTs: Ts;
  readonly shortValue: string | null;
  /** True if the transaction whose start ts equals this record's commit ts was rolled back. */
  readonly overlappedRollback: boolean;
  /** True if the overlapped rollback was marked after the commit. TiKV recognises such a record by its GC fence. */
  readonly isRewritten?: boolean;
  readonly source?: Lock['source'];
}

const LOCK_CODES: Readonly<Record<LockType, string>> = { put: 'P', delete: 'D', lock: 'L', pessimistic: 'S' };
const WRITE_CODES: Readonly<Record<WriteType, string>> = { put: 'P', delete: 'D', lock: 'L', rollback: 'R' };

const SHORT_VALUE = 'v';
const MIN_COMMIT_TS = 'c';
const FOR_UPDATE_TS = 'f';
const TXN_SOURCE = 's';
const ASYNC_COMMIT = 'a';
const OVERLAPPED_ROLLBACK = 'R';
const REWRITTEN_FLAG = 'F';

export function encodeLock(lock: Lock): string {
  let out = LOCK_CODES[lock.type] + text(lock.primary) + varint(lock.startTs) + varint(lock.ttlMs);
  if (lock.shortValue !== null) out += SHORT_VALUE + text(lock.shortValue);
  if (lock.minCommitTs > TS_ZERO) out += MIN_COMMIT_TS + varint(lock.minCommitTs);
  if (lock.forUpdateTs !== undefined) out += FOR_UPDATE_TS + varint(lock.forUpdateTs);
  if (lock.source !== undefined) out += TXN_SOURCE + varint(lock.source);
  if (lock.asyncCommit) {
    const keys = lock.secondaries ?? [];
    out += ASYNC_COMMIT + varint(keys.length) + keys.map(text).join('');
  }
  return out;
}

export function decodeLock(bytes: string): Lock {
  const reader = new Reader(bytes);
  const type = typeOf(LOCK_CODES, reader.char());
  const primary = reader.text();
  const startTs = reader.varint() as Ts;
  const ttlMs = reader.varint();
  let shortValue: string | null = null;
  let minCommitTs = TS_ZERO;
  let source: number | undefined;
  let forUpdateTs: Ts | undefined;
  let secondaries: string[] | null = null;
  while (!reader.done) {
    const field = reader.char();
    if (field === SHORT_VALUE) shortValue = reader.text();
    else if (field === FOR_UPDATE_TS) forUpdateTs = reader.varint() as Ts;
    else if (field === MIN_COMMIT_TS) minCommitTs = reader.varint() as Ts;
    else if (field === TXN_SOURCE) source = reader.varint();
    else {
      assert(field === ASYNC_COMMIT, 'not a lock');
      secondaries = Array.from({ length: reader.varint() }, () => reader.text());
    }
  }
  const asyncCommit = secondaries !== null;
  return {
    type,
    primary,
    startTs,
    ttlMs,
    minCommitTs,
    shortValue,
    secondaries,
    asyncCommit,
    source,
    forUpdateTs,
  };
}

export function encodeWrite(write: WriteRecord): string {
  let out = WRITE_CODES[write.type] + varint(write.startTs);
  if (write.shortValue !== null) out += SHORT_VALUE + text(write.shortValue);
  if (write.source !== undefined) out += TXN_SOURCE + varint(write.source);
  if (write.overlappedRollback) out += OVERLAPPED_ROLLBACK;
  if (write.isRewritten === true) out += REWRITTEN_FLAG;
  return out;
}

export function decodeWrite(bytes: string): WriteRecord {
  const reader = new Reader(bytes);
  const type = typeOf(WRITE_CODES, reader.char());
  const startTs = reader.varint() as Ts;
  let shortValue: string | null = null;
  let source: number | undefined;
  let overlappedRollback = false;
  let isRewritten = false;
  while (!reader.done) {
    const field = reader.char();
    if (field === SHORT_VALUE) shortValue = reader.text();
    else if (field === TXN_SOURCE) source = reader.varint();
    else if (field === REWRITTEN_FLAG) isRewritten = true;
    else overlappedRollback = field === OVERLAPPED_ROLLBACK;
  }
  return { type, startTs, shortValue, overlappedRollback, isRewritten, source };
}

/** Returns the storage key of a version. Newer versions sort first. */
export function versionKey(encodedKey: string, ts: Ts): string {
  return encodedKey + encodeTsSuffix(ts);
}

/** Splits a version's storage key into the encoded key and the timestamp. */
export function splitVersion(storageKey: string): { readonly encodedKey: string; readonly ts: Ts } {
  return { encodedKey: stripTs(storageKey), ts: decodeTsSuffix(storageKey) };
}

function typeOf<T extends string>(codes: Readonly<Record<T, string>>, code: string): T {
  for (const type of Object.keys(codes) as T[]) if (codes[type] === code) return type;
  assert(false, `unknown record type ${JSON.stringify(code)}`);
}

/** Encodes an integer as in protocol buffers: seven bits per byte, lowest first, with the top bit set if more bytes follow. */
function varint(value: number): string {
  let out = '';
  let rest = value;
  while (rest >= 128) {
    out += String.fromCharCode((rest % 128) + 128);
    rest = Math.floor(rest / 128);
  }
  return out + String.fromCharCode(rest);
}

function text(value: string): string {
  return varint(value.length) + value;
}

class Reader {
  private readonly bytes: string;
  private offset = 0;

  constructor(bytes: string) {
    this.bytes = bytes;
  }

  get done(): boolean {
    return this.offset >= this.bytes.length;
  }

  char(): string {
    return this.bytes.charAt(this.offset++);
  }

  varint(): number {
    let value = 0;
    let weight = 1;
    for (;;) {
      const byte = this.bytes.charCodeAt(this.offset++);
      value += (byte % 128) * weight;
      if (byte < 128) return value;
      weight *= 128;
    }
  }

  text(): string {
    const length = this.varint();
    this.offset += length;
    return this.bytes.slice(this.offset - length, this.offset);
  }
}

import { decodeRawKey } from '../../../model/key.ts';
import type { Modify, TxnChange } from '../txn-changes.ts';
import type { Lock } from '../txn-records.ts';
import type { KeyError, LockInfo, TxnResponse } from './msg.ts';

type Body<R extends TxnResponse> = Omit<R, 'request' | 'call' | 'error' | 'bytes'>;
export type ResponseBody = {
  [K in TxnResponse['kind']]: Body<Extract<TxnResponse, { kind: K }>>;
}[TxnResponse['kind']];

/** The result of a command: its writes, their effect on each key, and the response to send once they are applied. */
export interface Result {
  readonly modifies: readonly Modify[];
  readonly changes: readonly TxnChange[];
  readonly body: ResponseBody;
  /** True if the command starts a flashback of the Region, false if it ends one. Absent otherwise. */
  readonly inFlashback?: boolean;
  /** Locks of an async or one-phase commit that readers must see before it is applied. */
  readonly memoryLocks: readonly KeyLock[];
  /** The new pessimistic locks among `modifies`, which a leader may keep in memory instead. */
  readonly acquired?: readonly KeyLock[];
  /** True if a prewrite went ahead although its pessimistic lock was lost. */
  readonly isAmended?: boolean;
}

/** A lock with its encoded key. */
export interface KeyLock {
  readonly key: string;
  readonly lock: Lock;
}

/** Returns the result of a command that writes nothing. */
export function answerOnly(body: ResponseBody): Result {
  return { modifies: [], changes: [], body, memoryLocks: [] };
}

export function lockInfo(key: string, lock: Lock): LockInfo {
  const { startTs, ttlMs, minCommitTs, asyncCommit } = lock;
  return {
    key: decodeRawKey(key),
    primary: decodeRawKey(lock.primary),
    startTs,
    ttlMs,
    minCommitTs,
    asyncCommit,
    secondaries: (lock.secondaries ?? []).map(decodeRawKey),
    ...(lock.type === 'pessimistic' && { isPessimistic: true }),
  };
}

export function keyIsLocked(key: string, lock: Lock): KeyError {
  return { type: 'KeyIsLocked', lock: lockInfo(key, lock) };
}

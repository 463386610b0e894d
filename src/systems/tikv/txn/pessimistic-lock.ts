import { encodeRawKey } from '../../../model/key.ts';
import { TS_MAX } from '../../../model/ts.ts';
import type { Ts } from '../../../model/ts.ts';
import type { KvEngine } from '../engine.ts';
import { outcomeOf, readAt, seekWrite } from '../mvcc.ts';
import { encodeLock } from '../txn-records.ts';
import type { Lock } from '../txn-records.ts';
import type { KeyError, KvPessimisticLock } from './msg.ts';
import { answerOnly, keyIsLocked } from './result.ts';
import type { KeyLock, Result } from './result.ts';

/**
 * Locks all keys of a request or none, and reads them (tikv: src/storage/txn/actions/acquire_pessimistic_lock.rs). With
 * `mustBeNewest` (R-TXN-LOCK-NEWEST), a version above the for-update ts makes the client repeat its statement.
 */
export function acquire(
  message: KvPessimisticLock,
  engine: KvEngine,
  lockOf: (key: string) => Lock | null,
  mustBeNewest: boolean,
  safePoint: Ts,
): Result {
  const { startTs, forUpdateTs, ttlMs } = message;
  const kind = 'kv.pessimistic-lock-response';
  const refusal = (keyError: KeyError) => answerOnly({ kind, keyError, values: [] });
  if (startTs <= safePoint) return refusal({ type: 'GCTooEarly', safePoint });
  const lock: Lock = {
    ...{ type: 'pessimistic', primary: encodeRawKey(message.primary), startTs, forUpdateTs, ttlMs },
    ...{ minCommitTs: (forUpdateTs + 1) as Ts, shortValue: null, secondaries: null, asyncCommit: false },
  };
  const acquired: KeyLock[] = [];
  const values: (string | null)[] = [];
  for (const userKey of message.keys) {
    const key = encodeRawKey(userKey);
    const held = lockOf(key);
    if (held === null) {
      const error = conflictOf(message, userKey, engine, mustBeNewest);
      if (error !== null) return refusal(error);
      acquired.push({ key, lock });
    } else if (held.startTs !== startTs) return refusal(keyIsLocked(key, held));
    values.push(readAt(engine, key, forUpdateTs)?.value ?? null);
  }
  return {
    modifies: acquired.map(({ key }) => ({ cf: 'lock', key, value: encodeLock(lock) })),
    changes: acquired.map(({ key }) => ({ type: 'lock', key, startTs })),
    body: { kind, keyError: null, values },
    memoryLocks: [],
    acquired,
  };
}

function conflictOf(
  { startTs, forUpdateTs }: KvPessimisticLock,
  key: string,
  engine: KvEngine,
  mustBeNewest: boolean,
): KeyError | null {
  const encoded = encodeRawKey(key);
  const newest = seekWrite(engine, encoded, TS_MAX);
  if (newest === null) return null;
  if (mustBeNewest && newest.commitTs > forUpdateTs) {
    const conflict = { conflictStartTs: newest.write.startTs, conflictCommitTs: newest.commitTs };
    return { type: 'WriteConflict', key, startTs, ...conflict, reason: 'PessimisticRetry' };
  }
  return outcomeOf(engine, encoded, startTs).type === 'none'
    ? null
    : { type: 'PessimisticLockRolledBack', key };
}

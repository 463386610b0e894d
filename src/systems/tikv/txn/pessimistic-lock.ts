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
 * `mustBeNewest` (R-TXN-LOCK-NEWEST), a version above the for-update ts makes the client repeat its statement. A fair request gets its
 * lock all the same, as of that version; any other is refused.
 */
export function acquire(
  message: KvPessimisticLock,
  engine: KvEngine,
  lockOf: (key: string) => Lock | null,
  mustBeNewest: boolean,
  safePoint: Ts,
): Result {
  const { startTs, isFair = false } = message;
  const kind = 'kv.pessimistic-lock-response';
  const refusal = (keyError: KeyError) => answerOnly({ kind, keyError, values: [] });
  if (startTs <= safePoint) return refusal({ type: 'GCTooEarly', safePoint });
  const acquired: KeyLock[] = [];
  const values: (string | null)[] = [];
  let lockTs = message.forUpdateTs;
  for (const userKey of message.keys) {
    const key = encodeRawKey(userKey);
    const held = lockOf(key);
    if (held === null) {
      const newest = seekWrite(engine, key, TS_MAX);
      if (mustBeNewest && newest !== null && newest.commitTs > lockTs) {
        const conflict = { conflictStartTs: newest.write.startTs, conflictCommitTs: newest.commitTs };
        if (!isFair)
          return refusal({
            type: 'WriteConflict',
            key: userKey,
            startTs,
            ...conflict,
            reason: 'PessimisticRetry',
          });
        lockTs = newest.commitTs;
      }
      if (newest !== null && outcomeOf(engine, key, startTs).type !== 'none')
        return refusal({ type: 'PessimisticLockRolledBack', key: userKey });
      acquired.push({ key, lock: pessimisticLock(message, lockTs) });
    } else if (held.startTs !== startTs) return refusal(keyIsLocked(key, held));
    // The answer to an earlier attempt may have been lost, so its conflict is reported again.
    else if (isFair) lockTs = held.forUpdateTs ?? lockTs;
    values.push(readAt(engine, key, lockTs)?.value ?? null);
  }
  return {
    modifies: acquired.map(({ key, lock }) => ({ cf: 'lock', key, value: encodeLock(lock) })),
    changes: acquired.map(({ key }) => ({ type: 'lock', key, startTs })),
    body: { kind, keyError: null, values, ...(isFair && { lockTs }) },
    memoryLocks: [],
    acquired,
  };
}

function pessimisticLock({ primary, startTs, ttlMs }: KvPessimisticLock, forUpdateTs: Ts): Lock {
  return {
    ...{ type: 'pessimistic', primary: encodeRawKey(primary), startTs, forUpdateTs, ttlMs },
    ...{ minCommitTs: (forUpdateTs + 1) as Ts, shortValue: null, secondaries: null, asyncCommit: false },
  };
}

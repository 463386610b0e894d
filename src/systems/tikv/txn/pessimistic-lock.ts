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
 * Locks all keys of a request or none, and reads them (tikv: src/storage/txn/actions/acquire_pessimistic_lock.rs). With `mustBeNewest`
 * (R-TXN-LOCK-NEWEST), a version above the for-update ts makes the client repeat its statement. A fair request still gets its lock, as of
 * that version; any other request is rejected.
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
  const errorResponse = (keyError: KeyError) => answerOnly({ kind, keyError, values: [] });
  if (startTs <= safePoint) return errorResponse({ type: 'GCTooEarly', safePoint });
  const acquiredLocks: KeyLock[] = [];
  const values: (string | null)[] = [];
  let lockTs = message.forUpdateTs;
  for (const userKey of message.keys) {
    const key = encodeRawKey(userKey);
    const heldLock = lockOf(key);
    if (heldLock === null) {
      const admission = admit(message, userKey, engine, mustBeNewest);
      if (typeof admission !== 'number') return errorResponse(admission);
      lockTs = admission;
      acquiredLocks.push({ key, lock: pessimisticLock(message, lockTs) });
    } else if (heldLock.startTs !== startTs) return errorResponse(keyIsLocked(key, heldLock));
    // A repeated request finds its own lock. Return that lock's ts again, since the response that reported a conflict may have been lost.
    else if (isFair) lockTs = heldLock.forUpdateTs ?? lockTs;
    // A repeated statement raises the ts of a lock from its earlier attempt, so that a late rollback of that attempt leaves the lock alone.
    else if (heldLock.type === 'pessimistic' && (heldLock.forUpdateTs ?? startTs) < lockTs)
      acquiredLocks.push({ key, lock: pessimisticLock(message, lockTs) });
    values.push(readAt(engine, key, lockTs)?.value ?? null);
  }
  return {
    modifies: acquiredLocks.map(({ key, lock }) => ({ cf: 'lock', key, value: encodeLock(lock) })),
    changes: acquiredLocks.map(({ key }) => ({ type: 'lock', key, startTs })),
    body: {
      kind,
      keyError: null,
      values,
      ...(isFair && { lockTs, hasConflict: lockTs > message.forUpdateTs }),
    },
    memoryLocks: [],
    acquired: acquiredLocks,
  };
}

/** Returns the for-update ts at which an unlocked key can be locked, or the error. */
function admit(
  { startTs, forUpdateTs, isFair }: KvPessimisticLock,
  key: string,
  engine: KvEngine,
  mustBeNewest: boolean,
): Ts | KeyError {
  const encodedKey = encodeRawKey(key);
  const newestCommit = seekWrite(engine, encodedKey, TS_MAX);
  if (newestCommit === null) return forUpdateTs;
  const hasConflict = mustBeNewest && newestCommit.commitTs > forUpdateTs;
  if (hasConflict && !isFair) {
    const conflict = { conflictStartTs: newestCommit.write.startTs, conflictCommitTs: newestCommit.commitTs };
    return { type: 'WriteConflict', key, startTs, ...conflict, reason: 'PessimisticRetry' };
  }
  if (outcomeOf(engine, encodedKey, startTs).type !== 'none')
    return { type: 'PessimisticLockRolledBack', key };
  return hasConflict ? newestCommit.commitTs : forUpdateTs;
}

function pessimisticLock({ primary, startTs, ttlMs }: KvPessimisticLock, forUpdateTs: Ts): Lock {
  return {
    type: 'pessimistic',
    primary: encodeRawKey(primary),
    startTs,
    forUpdateTs,
    ttlMs,
    minCommitTs: (forUpdateTs + 1) as Ts,
    shortValue: null,
    secondaries: null,
    asyncCommit: false,
  };
}

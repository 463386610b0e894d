import { isTtlExpired, maxTs, TS_ZERO } from '../../../model/ts.ts';
import type { Ts } from '../../../model/ts.ts';
import { RESOLVE_LITE_KEYS } from '../../../model/txn.ts';
import type { KvCheckSecondaryLocksResponse, KvCheckTxnStatusResponse, LockInfo } from '../../tikv/msg.ts';
import type { KvBody } from './send.ts';

/** What is being found out about the transaction of a lock. Frozen. */
export interface LockResolution {
  readonly phase: 'status' | 'secondaries' | 'telling';
  /** The lock that was run into; with what its primary's lock says, once that has answered. */
  readonly lock: LockInfo;
  /** Keys that will be told how the transaction ended. */
  readonly keys: readonly string[];
  /** A writer asks. Its next attempt would meet the next lock, so it has the whole Region cleared. */
  readonly clearsRegion?: boolean;
  /** Answers that are outstanding. */
  readonly left: number;
  /** Of the secondaries that answered: how many are locked. */
  readonly locked: number;
  /** The commit ts as far as it is known; TS_ZERO while telling: it is rolled back. */
  readonly commitTs: Ts;
}

/** A request about one key. */
export interface Ask {
  readonly key: string;
  readonly body: KvBody;
}

export interface Step {
  readonly resolution: LockResolution;
  readonly asks: readonly Ask[];
}

/**
 * How a client finds out what became of a transaction whose lock it met (client-go, LockResolver):
 *
 *     status ─┬─ alive, or its primary is not there yet ─▶ null
 *             ├─ committed, or rolled back because its time was over ─▶ telling ─▶ every key was told
 *             └─ asynchronous commit whose time is over ─▶ secondaries ─▶ telling
 *
 * `callerStartTs`: start ts of a reader, which the transaction is pushed above; TS_ZERO for a writer.
 */
export function inquire(lock: LockInfo, callerStartTs: Ts, nowTs: Ts): Step {
  const { primary, startTs, key } = lock;
  const body: KvBody = {
    kind: 'kv.check-txn-status',
    primary,
    startTs,
    callerStartTs,
    currentTs: nowTs,
    // A primary may still be on its way: only a lock whose time is over is rolled back for lack of one.
    rollbackIfNotExist: isTtlExpired(startTs, lock.ttlMs, nowTs),
    resolvesPessimistic: lock.isPessimistic === true,
  };
  const resolution: LockResolution = {
    phase: 'status',
    lock,
    keys: [key],
    left: 1,
    locked: 0,
    commitTs: TS_ZERO,
  };
  return { resolution, asks: [{ key: primary, body }] };
}

/** Null: the transaction is alive, or nothing is known of it yet. */
export function onStatus(
  resolution: LockResolution,
  status: KvCheckTxnStatusResponse,
  nowTs: Ts,
): Step | null {
  const { lock: primary, commitTs, rolledBack } = status;
  if (commitTs > TS_ZERO || rolledBack) return tellMet(resolution, commitTs);
  if (primary === null || !primary.asyncCommit || !isTtlExpired(primary.startTs, primary.ttlMs, nowTs))
    return null;
  const { secondaries, startTs, minCommitTs } = primary;
  const asked: LockResolution = {
    ...resolution,
    phase: 'secondaries',
    lock: { ...primary, key: resolution.lock.key },
    left: secondaries.length,
    locked: 0,
    commitTs: minCommitTs,
  };
  if (secondaries.length === 0) return decide(asked);
  const asks = secondaries.map((key): Ask => ({
    key,
    body: { kind: 'kv.check-secondary-locks', keys: [key], startTs },
  }));
  return { resolution: asked, asks };
}

export function onSecondary(before: LockResolution, answer: KvCheckSecondaryLocksResponse): Step {
  const committed = answer.commitTs > TS_ZERO;
  const resolution: LockResolution = {
    ...before,
    left: before.left - 1,
    // A committed one says that all of them were locked.
    locked: before.locked + (committed ? before.lock.secondaries.length : answer.locked),
    commitTs: committed ? answer.commitTs : maxTs(before.commitTs, answer.minCommitTs),
  };
  return resolution.left === 0 ? decide(resolution) : { resolution, asks: [] };
}

/** A key was told. `left` is 0 when all were. */
export function onKeyResolved(resolution: LockResolution): LockResolution {
  return { ...resolution, left: resolution.left - 1 };
}

/** With all of its locks an asynchronous commit is committed; with one missing it never will be. */
function decide(resolution: LockResolution): Step {
  const { primary, secondaries } = resolution.lock;
  const all = resolution.locked >= secondaries.length;
  return tell(resolution, all ? resolution.commitTs : TS_ZERO, [primary, ...secondaries]);
}

/** client-go: txnkv/txnlock/lock_resolver.go, resolveLock and resolvePessimisticLock. */
function tellMet(resolution: LockResolution, commitTs: Ts): Step {
  const { lock, keys, clearsRegion = false } = resolution;
  // The status check has removed a pessimistic primary, and client-go leaves it at that.
  if (!clearsRegion || (lock.isPessimistic && lock.key === lock.primary))
    return tell(resolution, commitTs, keys);
  const isOneEnough = lock.isPessimistic === true || keys.length >= RESOLVE_LITE_KEYS;
  return tell(resolution, commitTs, isOneEnough ? [lock.key] : keys, { wholeRegion: true });
}

function tell(
  resolution: LockResolution,
  commitTs: Ts,
  keys: readonly string[],
  scope: { wholeRegion?: true } = {},
): Step {
  const { startTs, isPessimistic } = resolution.lock;
  // The transaction of a pessimistic lock may prewrite that key yet, and then only its primary decides.
  const bodyOf = (key: string): KvBody =>
    isPessimistic
      ? { kind: 'kv.pessimistic-rollback', startTs, keys: [key], ...scope }
      : { kind: 'kv.resolve-lock', startTs, commitTs, keys: [key], ...scope };
  return {
    resolution: { ...resolution, phase: 'telling', keys, left: keys.length, commitTs },
    asks: keys.map((key) => ({ key, body: bodyOf(key) })),
  };
}

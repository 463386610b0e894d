import { isTtlExpired, maxTs, TS_ZERO } from '../../../model/ts.ts';
import type { Ts } from '../../../model/ts.ts';
import { RESOLVE_LITE_KEYS } from '../../../model/txn.ts';
import type { KvCheckSecondaryLocksResponse, KvCheckTxnStatusResponse, LockInfo } from '../../tikv/msg.ts';
import type { KvBody } from './send.ts';

/** The state of resolving another transaction's lock. Immutable. */
export interface LockResolution {
  readonly phase: 'status' | 'secondaries' | 'resolving';
  /** The encountered lock. For an expired async commit, its fields other than the key are then taken from the primary lock. */
  readonly lock: LockInfo;
  /** The keys whose locks are resolved once the transaction's outcome is known. */
  readonly keys: readonly string[];
  /** True to resolve all of the transaction's locks in the Region. A blocked writer does so, or its retry would meet another of them. */
  readonly clearsRegion?: boolean;
  /** The number of outstanding responses. */
  readonly pendingResponses: number;
  /** The number of secondaries found locked so far. */
  readonly locked: number;
  /**
   * The commit ts as far as it is known. In phase `resolving`, TS_ZERO means that the transaction is rolled back.
   */
  readonly commitTs: Ts;
}

/** A request about one key. */
interface KeyRequest {
  readonly key: string;
  readonly body: KvBody;
}

export interface Step {
  readonly resolution: LockResolution;
  readonly requests: readonly KeyRequest[];
}

/**
 * Starts to resolve a lock, by checking its transaction's status (client-go, LockResolver):
 *
 *     status ─┬─ alive, or its primary is not there yet ─▶ null
 *             ├─ committed, or rolled back because its TTL expired ─▶ resolving ─▶ every lock is resolved
 *             └─ async commit whose TTL expired ─▶ secondaries ─▶ resolving
 *
 * `callerStartTs` is a reader's start ts, above which the transaction's min commit ts is pushed, or TS_ZERO for a writer.
 */
export function beginResolution(lock: LockInfo, callerStartTs: Ts, nowTs: Ts): Step {
  const { primary, startTs, key } = lock;
  const body: KvBody = {
    kind: 'kv.check-txn-status',
    primary,
    startTs,
    callerStartTs,
    currentTs: nowTs,
    // The primary's prewrite may still be in flight, so a missing primary causes a rollback only if the lock has expired.
    rollbackIfNotExist: isTtlExpired(startTs, lock.ttlMs, nowTs),
    resolvesPessimistic: lock.isPessimistic === true,
  };
  const resolution: LockResolution = {
    phase: 'status',
    lock,
    keys: [key],
    pendingResponses: 1,
    locked: 0,
    commitTs: TS_ZERO,
  };
  return { resolution, requests: [{ key: primary, body }] };
}

/** Returns the next step after a status check, or null if the transaction is alive or its primary is not written yet. */
export function onStatus(
  resolution: LockResolution,
  status: KvCheckTxnStatusResponse,
  nowTs: Ts,
): Step | null {
  const { lock: primary, commitTs, rolledBack } = status;
  if (commitTs > TS_ZERO || rolledBack) return resolveEncountered(resolution, commitTs);
  if (primary === null || !primary.asyncCommit || !isTtlExpired(primary.startTs, primary.ttlMs, nowTs))
    return null;
  const { secondaries, startTs, minCommitTs } = primary;
  const nextResolution: LockResolution = {
    ...resolution,
    phase: 'secondaries',
    lock: { ...primary, key: resolution.lock.key },
    pendingResponses: secondaries.length,
    locked: 0,
    commitTs: minCommitTs,
  };
  if (secondaries.length === 0) return decide(nextResolution);
  const requests = secondaries.map((key): KeyRequest => ({
    key,
    body: { kind: 'kv.check-secondary-locks', keys: [key], startTs },
  }));
  return { resolution: nextResolution, requests };
}

export function onSecondary(before: LockResolution, answer: KvCheckSecondaryLocksResponse): Step {
  const isCommitted = answer.commitTs > TS_ZERO;
  const resolution: LockResolution = {
    ...before,
    pendingResponses: before.pendingResponses - 1,
    // A committed secondary proves that all secondaries were locked.
    locked: before.locked + (isCommitted ? before.lock.secondaries.length : answer.locked),
    commitTs: isCommitted ? answer.commitTs : maxTs(before.commitTs, answer.minCommitTs),
  };
  return resolution.pendingResponses === 0 ? decide(resolution) : { resolution, requests: [] };
}

/** Counts the response for one resolved key. `pendingResponses` reaches 0 when all are resolved. */
export function onKeyResolved(resolution: LockResolution): LockResolution {
  return { ...resolution, pendingResponses: resolution.pendingResponses - 1 };
}

/** Decides an async commit: it is committed if all its keys are locked, and is rolled back if one lock is missing. */
function decide(resolution: LockResolution): Step {
  const { primary, secondaries } = resolution.lock;
  const areAllLocked = resolution.locked >= secondaries.length;
  return resolveKeys(resolution, areAllLocked ? resolution.commitTs : TS_ZERO, [primary, ...secondaries]);
}

/** Resolves the encountered locks (client-go: txnkv/txnlock/lock_resolver.go, resolveLock and resolvePessimisticLock). */
function resolveEncountered(resolution: LockResolution, commitTs: Ts): Step {
  const { lock, keys, clearsRegion = false } = resolution;
  // If the encountered lock is a pessimistic primary, the status check has already removed it, and client-go then does not resolve the
  // transaction's other locks in the Region.
  if (!clearsRegion || (lock.isPessimistic && lock.key === lock.primary))
    return resolveKeys(resolution, commitTs, keys);
  const isOneEnough = lock.isPessimistic === true || keys.length >= RESOLVE_LITE_KEYS;
  return resolveKeys(resolution, commitTs, isOneEnough ? [lock.key] : keys, { wholeRegion: true });
}

function resolveKeys(
  resolution: LockResolution,
  commitTs: Ts,
  keys: readonly string[],
  scope: { wholeRegion?: true } = {},
): Step {
  const { startTs, isPessimistic } = resolution.lock;
  // A pessimistic lock is removed without a rollback record: its transaction may still prewrite the key, and then only its primary decides.
  const bodyOf = (key: string): KvBody =>
    isPessimistic
      ? { kind: 'kv.pessimistic-rollback', startTs, keys: [key], ...scope }
      : { kind: 'kv.resolve-lock', startTs, commitTs, keys: [key], ...scope };
  return {
    resolution: { ...resolution, phase: 'resolving', keys, pendingResponses: keys.length, commitTs },
    requests: keys.map((key) => ({ key, body: bodyOf(key) })),
  };
}

import { assert, unreachable } from '../../../base/assert.ts';
import { SHARED_EMPTY_LIST } from '../../../base/lists.ts';
import { encodeRawKey, decodeRawKey } from '../../../model/key.ts';
import { isTtlExpired, maxTs, TS_MAX, TS_ZERO } from '../../../model/ts.ts';
import type { Ts } from '../../../model/ts.ts';
import type { KvEngine } from '../engine.ts';
import type { Modify, TxnChange } from '../txn-changes.ts';
import type {
  KeyError,
  KvCheckSecondaryLocks,
  KvCheckTxnStatus,
  KvCommit,
  KvFlashback,
  KvPessimisticLock,
  KvPessimisticRollback,
  KvPrepareFlashback,
  KvPrewrite,
  KvResolveLock,
  KvRollback,
  KvTxnHeartBeat,
  LockInfo,
  Mutation,
  TxnCommandMessage,
} from './msg.ts';
import { lockOf, outcomeOf, readAt, seekWrite, valueOf } from '../mvcc.ts';
import type { Commit } from '../mvcc.ts';
import { encodeLock, encodeWrite, SHORT_VALUE_MAX_BYTES, versionKey } from '../txn-records.ts';
import type { Lock } from '../txn-records.ts';
import { acquire } from './pessimistic-lock.ts';
import { answerOnly, keyIsLocked, lockInfo } from './result.ts';
import type { KeyLock, ResponseBody, Result } from './result.ts';
import type { RuleFlags } from '../../../model/rule-flags.ts';

/** The rules of Percolator that a scenario may switch off. */
export const TXN_RULES = {
  conflictCheck: 'R-TXN-CONFLICT-CHECK',
  rollbackRecord: 'R-TXN-ROLLBACK-RECORD',
  maxTsPush: 'R-TXN-MAX-TS',
  lockNewest: 'R-TXN-LOCK-NEWEST',
  lostLock: 'R-TXN-LOST-LOCK',
  sameLock: 'R-FAIR-SAME-LOCK',
};

export type TxnRules = RuleFlags<typeof TXN_RULES>;

/** A command that names its keys. */
export type KeyCommand = Exclude<TxnCommandMessage, KvPrepareFlashback | KvFlashback>;

/** A key that has passed a prewrite's checks, with the lock and value to write. */
interface Admitted extends KeyLock {
  readonly value: string | null;
  /** True if the key holds the transaction's pessimistic lock. */
  readonly wasLocked: boolean;
}

/** True if the store, not PD, chooses the commit ts or its lower bound. */
export function picksCommitTs({ asyncCommit, onePc = false }: KvPrewrite): boolean {
  return asyncCommit || onePc;
}

/**
 * Percolator's commands (TiKV, storage/txn/actions): pure functions of the applied state. The scheduler's latches ensure that no other
 * command changes the keys meanwhile.
 *
 *                     prewrite                    commit
 *     (nothing) ────────────────▶ locked ──────────────────────▶ committed at commit ts
 *         │                         │
 *         │ rollback: a record      │ rollback, TTL expired, resolved as rolled back
 *         │ that keeps late         ▼
 *         └──prewrites out────▶ rolled back
 *
 * A pessimistic lock may come before the prewrite, which replaces it. A one-phase commit is a prewrite that writes commit records.
 */
export class Actions {
  private readonly engine: KvEngine;
  private readonly rules: TxnRules;
  private readonly safePoint: Ts;
  private modifies: Modify[] = [];
  private changes: TxnChange[] = [];
  private memoryLocks: KeyLock[] = [];
  private isAmended = false;

  /**
   * An instance runs one command. Records at or below `safePoint` may have been garbage-collected. `inMemory` has the pessimistic locks
   * that the leader keeps only in memory.
   */
  constructor(
    engine: KvEngine,
    rules: TxnRules,
    safePoint = TS_ZERO,
    private readonly inMemory: ReadonlyMap<string, Lock> | null = null,
  ) {
    this.engine = engine;
    this.rules = rules;
    this.safePoint = safePoint;
  }

  /** Runs a command and returns its writes and response. `maxReadTs` is the largest ts of any read or resolved ts on this store. */
  run(message: KeyCommand, maxReadTs: Ts): Result {
    if (message.kind === 'kv.pessimistic-lock')
      return acquire(message, this.engine, (key) => this.lockOf(key), this.rules.lockNewest, this.safePoint);
    const body = this.dispatch(message, maxReadTs);
    // A command that fails for one key changes none.
    if (body.keyError !== null) return answerOnly(body);
    const { modifies, changes, memoryLocks, isAmended } = this;
    return { modifies, changes, body, memoryLocks, isAmended };
  }

  private lockOf(key: string): Lock | null {
    return this.inMemory?.get(key) ?? lockOf(this.engine, key);
  }

  private dispatch(message: Exclude<KeyCommand, KvPessimisticLock>, maxReadTs: Ts): ResponseBody {
    switch (message.kind) {
      case 'kv.prewrite':
        return this.prewrite(message, maxReadTs);
      case 'kv.commit':
        return { kind: 'kv.commit-response', keyError: this.commit(message) };
      case 'kv.rollback':
        return { kind: 'kv.rollback-response', keyError: this.rollback(message) };
      case 'kv.pessimistic-rollback':
        return this.pessimisticRollback(message);
      case 'kv.check-txn-status':
        return this.checkTxnStatus(message);
      case 'kv.check-secondary-locks':
        return this.checkSecondaryLocks(message);
      case 'kv.resolve-lock':
        return { kind: 'kv.resolve-lock-response', keyError: this.resolveLock(message) };
      case 'kv.txn-heart-beat':
        return this.heartBeat(message);
      default:
        return unreachable(message);
    }
  }

  /* ---- prewrite ------------------------------------------------------------------------------------------- */

  private prewrite(message: KvPrewrite, maxReadTs: Ts): ResponseBody {
    const errorResponse = (keyError: KeyError): ResponseBody => ({
      kind: 'kv.prewrite-response',
      keyError,
      minCommitTs: TS_ZERO,
    });
    // A conflicting delete, or the transaction's own rollback record, may have been garbage-collected.
    if (message.startTs <= this.safePoint)
      return errorResponse({ type: 'GCTooEarly', safePoint: this.safePoint });
    const blockingLocks: LockInfo[] = [];
    const admittedMutations: Admitted[] = [];
    let minCommitTs: Ts = TS_ZERO;
    let commitTs: Ts | null = null;
    for (const mutation of message.mutations) {
      const admission = this.admit(message, mutation, maxReadTs);
      if ('error' in admission) {
        if (admission.error.type !== 'KeyIsLocked') return errorResponse(admission.error);
        blockingLocks.push(admission.error.lock);
        continue;
      }
      if ('commitTs' in admission) commitTs = admission.commitTs;
      if ('key' in admission) admittedMutations.push(admission);
      minCommitTs = maxTs(
        minCommitTs,
        'commitTs' in admission ? admission.commitTs : admission.lock.minCommitTs,
      );
    }
    const [lock, ...others] = blockingLocks;
    if (lock !== undefined) return errorResponse({ type: 'KeyIsLocked', lock, others });
    if (message.onePc === true) commitTs ??= minCommitTs;
    for (const each of admittedMutations) this.writeKey(message, each, minCommitTs);
    return {
      kind: 'kv.prewrite-response',
      keyError: null,
      minCommitTs: message.asyncCommit ? minCommitTs : TS_ZERO,
      ...(commitTs !== null && { commitTs }),
    };
  }

  /** Checks one key of a prewrite. Returns its new lock, the lock or commit ts from an earlier attempt, or an error. */
  private admit(
    message: KvPrewrite,
    mutation: Mutation,
    maxReadTs: Ts,
  ): Admitted | { readonly lock: Lock } | { readonly commitTs: Ts } | { readonly error: KeyError } {
    const { startTs, forUpdateTs } = message;
    const key = encodeRawKey(mutation.key);
    const heldLock = this.lockOf(key);
    const ownLock = heldLock?.startTs === startTs ? heldLock : null;
    if (ownLock !== null && ownLock.type !== 'pessimistic') return { lock: ownLock };
    if (this.isLockReacquired(ownLock, mutation))
      return { error: { type: 'PessimisticLockNotFound', key: mutation.key } };
    if (ownLock === null) {
      const outcome = outcomeOf(this.engine, key, startTs);
      // A repeated prewrite may find its transaction committed, in one phase or by a client that resolved its async commit. Check that
      // first, so that another transaction's newer lock does not make the prewrite fail.
      if (outcome.type === 'committed') return outcome;
      const newestCommit = seekWrite(this.engine, key, TS_MAX);
      const isRolledBack = outcome.type === 'rolled-back';
      if (forUpdateTs !== undefined) {
        // The pessimistic lock was lost, and the key's for-update ts with it. So only a key unchanged since the start ts is safe.
        const hasNewerCommit = this.rules.lostLock && (newestCommit?.commitTs ?? TS_ZERO) >= startTs;
        if (heldLock !== null || isRolledBack || hasNewerCommit)
          return { error: { type: 'PessimisticLockNotFound', key: mutation.key } };
        this.isAmended = true;
      } else {
        const error =
          heldLock === null
            ? this.conflict(mutation, startTs, newestCommit, isRolledBack)
            : keyIsLocked(key, heldLock);
        if (error !== null) return { error };
      }
    }
    if (mutation.op === 'insert' && exists(this.engine, key)) {
      return { error: { type: 'AlreadyExist', key: mutation.key } };
    }
    const lock = this.prewriteLock(message, mutation, ownLock, maxReadTs);
    return { key, lock, value: mutation.value, wasLocked: ownLock !== null };
  }

  /**
   * True if the key's pessimistic lock is not the one that the client was granted with fair locking: that one was lost, and a delayed
   * duplicate of the lock request has locked a newer version.
   */
  private isLockReacquired(own: Lock | null, { lockTs }: Mutation): boolean {
    return this.rules.sameLock && own !== null && lockTs !== undefined && lockTs !== own.forUpdateTs;
  }

  /** Returns a prewrite's lock. It replaces `own`, the transaction's pessimistic lock, if there is one. */
  private prewriteLock(message: KvPrewrite, mutation: Mutation, own: Lock | null, maxReadTs: Ts): Lock {
    const { startTs, forUpdateTs } = message;
    const short = mutation.value !== null && mutation.value.length <= SHORT_VALUE_MAX_BYTES;
    // The commit ts must be above every read timestamp and every resolved ts of this store.
    const pushedMinCommitTs =
      picksCommitTs(message) && this.rules.maxTsPush ? ((maxReadTs + 1) as Ts) : TS_ZERO;
    // Only the primary lock lists the secondaries.
    const secondaries = mutation.key === message.primary ? message.secondaries : SHARED_EMPTY_LIST;
    return {
      type: mutation.op === 'insert' ? 'put' : mutation.op,
      primary: encodeRawKey(message.primary),
      startTs,
      // Heartbeats and readers may have raised the TTL and the min commit ts of the pessimistic lock.
      ttlMs: Math.max(message.ttlMs, own?.ttlMs ?? 0),
      minCommitTs: maxTs(maxTs(message.minCommitTs, pushedMinCommitTs), own?.minCommitTs ?? TS_ZERO),
      shortValue: short ? mutation.value : null,
      secondaries: message.asyncCommit ? secondaries.map(encodeRawKey) : null,
      asyncCommit: message.asyncCommit,
      source: message.source,
      forUpdateTs,
    };
  }

  private writeKey(message: KvPrewrite, { key, lock, value, wasLocked }: Admitted, commitTs: Ts): void {
    if (value !== null && lock.shortValue === null) this.put('default', versionKey(key, lock.startTs), value);
    if (picksCommitTs(message)) this.memoryLocks.push({ key, lock });
    if (message.onePc !== true) {
      this.put('lock', key, encodeLock(lock));
      this.changes.push({ type: 'prewrite', key, lock, value });
      return;
    }
    this.writeCommit(key, lock, commitTs, true);
    if (wasLocked) this.delete('lock', key);
    this.changes.push({ type: 'commit', key, lock, value, commitTs, sourceTs: TS_ZERO, onePc: true });
  }

  private conflict(
    mutation: Mutation,
    startTs: Ts,
    newest: Commit | null,
    selfRolledBack: boolean,
  ): KeyError | null {
    if (newest === null) return null;
    if (!selfRolledBack && (newest.commitTs <= startTs || !this.rules.conflictCheck)) return null;
    return {
      type: 'WriteConflict',
      key: mutation.key,
      startTs,
      conflictStartTs: newest.write.startTs,
      conflictCommitTs: newest.commitTs,
      reason: selfRolledBack ? 'SelfRolledBack' : 'Optimistic',
    };
  }

  /* ---- commit --------------------------------------------------------------------------------------------- */

  private commit(message: KvCommit): KeyError | null {
    const { startTs, commitTs } = message;
    for (let i = 0; i < message.keys.length; i++) {
      const userKey = message.keys[i] as string;
      const key = encodeRawKey(userKey);
      const lock = this.lockOf(key);
      if (lock === null || lock.startTs !== startTs || lock.type === 'pessimistic') {
        if (outcomeOf(this.engine, key, startTs).type === 'committed') continue;
        // An earlier attempt may have committed the key, and its record may have been garbage-collected.
        if (startTs <= this.safePoint) return { type: 'GCTooEarly', safePoint: this.safePoint };
        return { type: 'TxnLockNotFound', key: userKey, startTs };
      }
      if (commitTs < lock.minCommitTs) {
        const { minCommitTs } = lock;
        return { type: 'CommitTsExpired', key: userKey, startTs, attemptedCommitTs: commitTs, minCommitTs };
      }
      this.commitKey(key, lock, commitTs, message.sourceTs[i] ?? TS_ZERO);
    }
    return null;
  }

  private commitKey(key: string, lock: Lock, commitTs: Ts, sourceTs: Ts): void {
    this.writeCommit(key, lock, commitTs, lock.asyncCommit);
    this.delete('lock', key);
    const value = lock.type === 'put' ? valueOf(this.engine, key, lock) : null;
    this.changes.push({ type: 'commit', key, lock, value, commitTs, sourceTs });
  }

  private writeCommit(key: string, lock: Lock, commitTs: Ts, isPicked: boolean): void {
    const { type, startTs, shortValue, source } = lock;
    assert(type !== 'pessimistic', 'a pessimistic lock has nothing to commit');
    // A commit ts that a store has picked can equal the start ts of another transaction that was rolled back meanwhile. This commit then
    // overwrites that rollback record, so mark the overlap (tikv: src/storage/txn/actions/commit.rs, which finds such timestamps in the
    // lock).
    const overlappedRollback = isPicked && outcomeOf(this.engine, key, commitTs).type === 'rolled-back';
    const record = { type, startTs, shortValue, source, overlappedRollback };
    this.put('write', versionKey(key, commitTs), encodeWrite(record));
  }

  /* ---- rollback ------------------------------------------------------------------------------------------- */

  private rollback(message: KvRollback): KeyError | null {
    for (const userKey of message.keys) {
      const error = this.rollbackKey(encodeRawKey(userKey), message.startTs);
      if (error !== null) return error;
    }
    return null;
  }

  private pessimisticRollback(message: KvPessimisticRollback): ResponseBody {
    const { keys, startTs, forUpdateTs = TS_MAX } = message;
    for (const key of keys.map(encodeRawKey)) {
      const lock = this.lockOf(key);
      if (lock?.type !== 'pessimistic' || lock.startTs !== startTs) continue;
      if ((lock.forUpdateTs ?? startTs) <= forUpdateTs) this.unlock(key, startTs);
    }
    return { kind: 'kv.pessimistic-rollback-response', keyError: null };
  }

  private unlock(key: string, startTs: Ts): void {
    this.delete('lock', key);
    this.changes.push({ type: 'unlock', key, startTs });
  }

  private rollbackKey(key: string, startTs: Ts): KeyError | null {
    const lock = this.lockOf(key);
    if (lock !== null && lock.startTs === startTs) {
      this.dropLock(key, lock);
      this.writeRollbackRecord(key, startTs);
      return null;
    }
    const outcome = outcomeOf(this.engine, key, startTs);
    if (outcome.type === 'committed') {
      return { type: 'Committed', key: decodeRawKey(key), startTs, commitTs: outcome.commitTs };
    }
    if (outcome.type === 'none') this.writeRollbackRecord(key, startTs);
    return null;
  }

  private dropLock(key: string, lock: Lock): void {
    this.delete('lock', key);
    if (lock.type === 'put' && lock.shortValue === null)
      this.delete('default', versionKey(key, lock.startTs));
    this.changes.push({ type: 'rollback', key, startTs: lock.startTs });
  }

  /** Writes a rollback record, so that a delayed prewrite of the transaction fails. */
  private writeRollbackRecord(key: string, startTs: Ts): void {
    if (!this.rules.rollbackRecord) return;
    const commit = seekWrite(this.engine, key, startTs);
    // Another transaction's async commit may have a commit ts equal to `startTs`. Mark its record instead of overwriting it.
    if (commit !== null && commit.commitTs === startTs && commit.write.startTs !== startTs) {
      this.put(
        'write',
        versionKey(key, startTs),
        encodeWrite({ ...commit.write, overlappedRollback: true, isRewritten: true }),
      );
      return;
    }
    const record = { type: 'rollback', startTs, shortValue: null, overlappedRollback: false } as const;
    this.put('write', versionKey(key, startTs), encodeWrite(record));
  }

  /* ---- transaction status ------------------------------------------------------------------------------------ */

  private checkTxnStatus(message: KvCheckTxnStatus): ResponseBody {
    const { startTs, primary } = message;
    const key = encodeRawKey(primary);
    const lock = this.lockOf(key);
    if (lock !== null && lock.startTs === startTs) return this.checkLock(message, key, lock);
    const outcome = outcomeOf(this.engine, key, startTs);
    if (outcome.type === 'committed') return status({ commitTs: outcome.commitTs });
    if (outcome.type === 'rolled-back') return status({ rolledBack: true });
    if (!message.rollbackIfNotExist) return status({ keyError: { type: 'TxnNotFound', primary, startTs } });
    if (message.resolvesPessimistic === true)
      return status({ rolledBack: true, action: 'LockNotExistDoNothing' });
    this.writeRollbackRecord(key, startTs);
    return status({ rolledBack: true, action: 'LockNotExistRollback' });
  }

  private checkLock(message: KvCheckTxnStatus, key: string, lock: Lock): ResponseBody {
    const { callerStartTs, currentTs } = message;
    // An async commit is committed once all its secondaries are locked, so only they can decide its status.
    if (lock.asyncCommit) return status({ lock: lockInfo(key, lock) });
    if (isTtlExpired(lock.startTs, lock.ttlMs, currentTs)) {
      if (lock.type === 'pessimistic' && message.resolvesPessimistic === true) {
        this.unlock(key, lock.startTs);
        return status({ rolledBack: true, action: 'TTLExpirePessimisticRollback' });
      }
      this.dropLock(key, lock);
      this.writeRollbackRecord(key, lock.startTs);
      return status({ rolledBack: true, action: 'TTLExpireRollback' });
    }
    if (callerStartTs === TS_ZERO || lock.minCommitTs > callerStartTs) {
      const isPushed = callerStartTs !== TS_ZERO;
      return status({ lock: lockInfo(key, lock), action: isPushed ? 'MinCommitTsPushed' : 'NoAction' });
    }
    const pushedLock: Lock = { ...lock, minCommitTs: (callerStartTs + 1) as Ts };
    this.put('lock', key, encodeLock(pushedLock));
    return status({ lock: lockInfo(key, pushedLock), action: 'MinCommitTsPushed' });
  }

  private checkSecondaryLocks(message: KvCheckSecondaryLocks): ResponseBody {
    const { startTs } = message;
    let lockedCount = 0;
    let minCommitTs: Ts = TS_ZERO;
    let commitTs: Ts = TS_ZERO;
    for (const userKey of message.keys) {
      const key = encodeRawKey(userKey);
      const lock = this.lockOf(key);
      // A key with only a pessimistic lock is not prewritten. Drop that lock and roll the key back, so that it never can be.
      if (lock?.startTs === startTs && lock.type === 'pessimistic') this.dropLock(key, lock);
      else if (lock?.startTs === startTs) {
        lockedCount++;
        minCommitTs = maxTs(minCommitTs, lock.minCommitTs);
        continue;
      }
      const outcome = outcomeOf(this.engine, key, startTs);
      if (outcome.type === 'committed') commitTs = maxTs(commitTs, outcome.commitTs);
      else if (outcome.type === 'none') this.writeRollbackRecord(key, startTs);
    }
    return {
      kind: 'kv.check-secondary-locks-response',
      keyError: null,
      locked: lockedCount,
      minCommitTs,
      commitTs,
    };
  }

  private resolveLock({ keys, startTs, commitTs }: KvResolveLock): KeyError | null {
    for (const userKey of keys) {
      const key = encodeRawKey(userKey);
      const lock = this.lockOf(key);
      if (lock === null || lock.startTs !== startTs) continue;
      if (commitTs === TS_ZERO) this.rollbackKey(key, startTs);
      else if (lock.type === 'pessimistic') this.unlock(key, startTs);
      else this.commitKey(key, lock, commitTs, TS_ZERO);
    }
    return null;
  }

  private heartBeat({ primary, startTs, adviseTtlMs }: KvTxnHeartBeat): ResponseBody {
    const key = encodeRawKey(primary);
    const lock = this.lockOf(key);
    if (lock === null || lock.startTs !== startTs) {
      const keyError: KeyError = { type: 'TxnNotFound', primary, startTs };
      return { kind: 'kv.txn-heart-beat-response', keyError, ttlMs: 0 };
    }
    const ttlMs = Math.max(lock.ttlMs, adviseTtlMs);
    if (ttlMs > lock.ttlMs) {
      const extendedLock = { ...lock, ttlMs };
      this.put('lock', key, encodeLock(extendedLock));
      this.changes.push({ type: 'heart-beat', key, lock: extendedLock });
    }
    return { kind: 'kv.txn-heart-beat-response', keyError: null, ttlMs };
  }

  private put(cf: Modify['cf'], key: string, value: string): void {
    this.modifies.push({ cf, key, value });
  }

  private delete(cf: Modify['cf'], key: string): void {
    this.modifies.push({ cf, key, value: null });
  }
}

function exists(engine: KvEngine, key: string): boolean {
  const newestVersion = readAt(engine, key, TS_MAX);
  return newestVersion !== null && newestVersion.value !== null;
}

type Status = Extract<ResponseBody, { kind: 'kv.check-txn-status-response' }>;

function status(part: Partial<Status>): Status {
  return {
    kind: 'kv.check-txn-status-response',
    keyError: null,
    action: 'NoAction',
    commitTs: TS_ZERO,
    rolledBack: false,
    lock: null,
    ...part,
  };
}

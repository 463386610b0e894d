import { must } from '../../../base/assert.ts';
import { compareStrings } from '../../../base/compare.ts';
import { encodeRawKey } from '../../../model/key.ts';
import type { KeyRange } from '../../../model/region.ts';
import { US_PER_MS } from '../../../model/time.ts';
import { maxTs, TS_ZERO } from '../../../model/ts.ts';
import type { Ts } from '../../../model/ts.ts';
import type { CommitProtocol } from '../../../model/txn.ts';
import type { ClientFailure } from '../../../model/words/clients.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { KeyError, KvPrewriteResponse, TxnResponse } from '../../tikv/msg.ts';
import type { Answer, Call } from '../call.ts';
import { beginPhase, isOnePc, regroup, sendBatches, sendItem } from './batches.ts';
import { askTs, renewBudget } from './budget.ts';
import { armHeartBeat, heartBeat, onHeartBeatEnded, onHeartbeatTs } from './heartbeats.ts';
import type { Progress, TxnCaller, TxnHost, TxnWrite } from './host.ts';
import { lockWaitLeftUs } from './lock-request.ts';
import {
  beginLocking,
  beginUnlocking,
  isOfStatement,
  lockAgain,
  onForUpdateTs,
  onLockConflict,
  onLocked,
  onUnlocked,
  withLockTs,
} from './locking.ts';
import { onLocksEncountered, onSecondary, onStatus, onKeyResolved } from './obstacles.ts';
import type { Next } from './obstacles.ts';
import { ageMs, workOf } from './send.ts';
import { commitOptions } from './sizes.ts';
import { allDone, INITIAL_WORK, readItems, withItem } from './work.ts';
import type { TxnWork } from './work.ts';

/** A store's response to a transactional request, after the client has handled its Region errors. */
type KvAnswer = Answer & TxnResponse;

/**
 * Runs a Percolator transaction as client-go does: its statements read at the start ts or lock, then all keys are prewritten, a commit ts
 * is fetched, and the primary is committed. That decides the transaction, and the secondaries are committed afterwards.
 */
export const transaction = {
  begin(caller: TxnCaller, host: TxnHost, ctx: ActorContext): void {
    caller.work = { ...INITIAL_WORK, retriesUntilUs: caller.deadlineUs } satisfies TxnWork;
    askTs(caller, host, ctx);
  },

  onTs(caller: TxnCaller, ts: Ts, host: TxnHost, ctx: ActorContext): void {
    const work = workOf(caller);
    if (work.phase === 'start-ts') start(caller, ts, host, ctx);
    else if (work.phase === 'min-commit-ts') prewrite(caller, ts, host, ctx);
    else if (work.phase === 'commit-ts') commit(caller, maxTs(ts, work.minCommitTs), host, ctx);
    else if (work.phase === 'for-update-ts' && onForUpdateTs(caller, ts, host, ctx))
      nextStatement(caller, host, ctx);
  },

  onHeartbeatTs,

  /** Continues an idle transaction after its plan was extended. */
  resume(caller: TxnCaller, host: TxnHost, ctx: ActorContext): void {
    nextStatement(caller, host, ctx);
  },

  onAnswer(caller: TxnCaller, call: Call, answer: Answer, host: TxnHost, ctx: ActorContext): void {
    const response = answer as KvAnswer;
    const index = call.spec.tag;
    const { phase, isUnlocking } = workOf(caller);
    if (response.kind !== 'kv.txn-heart-beat-response')
      host.trace(caller, { type: 'answered', progress: progressOf(response, phase) }, ctx);
    switch (response.kind) {
      case 'kv.pessimistic-lock-response':
        if (response.keyError !== null) onLockError(caller, call, response.keyError, host, ctx);
        else if (onLocked(caller, index, response, host, ctx)) nextStatement(caller, host, ctx);
        return;
      case 'kv.pessimistic-rollback-response':
        if (phase === 'lock' && isUnlocking) onUnlocked(caller, index, host, ctx);
        else if (phase === 'lock' || phase === 'prewrite')
          takeNextStep(caller, index, onKeyResolved(caller, index), host, ctx);
        else onRolledBack(caller, index, host, ctx);
        return;
      case 'kv.get-response':
        if (response.keyError !== null) onKeyError(caller, index, response.keyError, host, ctx);
        else onRead(caller, index, response.value, host, ctx);
        return;
      case 'kv.prewrite-response':
        if (response.keyError !== null) onKeyError(caller, index, response.keyError, host, ctx);
        else onPrewritten(caller, index, response, host, ctx);
        return;
      case 'kv.commit-response':
        if (response.keyError !== null) onCommitError(caller, index, response.keyError, host, ctx);
        else onCommitted(caller, index, host, ctx);
        return;
      case 'kv.rollback-response':
        // The rollback may find the transaction committed: an unanswered one-phase commit can reach the store after its retry has failed.
        if (response.keyError?.type === 'Committed' && phase === 'rollback' && workOf(caller).options.onePc)
          endInOnePhase(caller, response.keyError.commitTs, host, ctx);
        else onRolledBack(caller, index, host, ctx);
        return;
      case 'kv.check-txn-status-response':
        takeNextStep(caller, index, onStatus(caller, index, response, host, ctx), host, ctx);
        return;
      case 'kv.check-secondary-locks-response':
        onSecondary(caller, index, response, host, ctx);
        return;
      case 'kv.resolve-lock-response':
        takeNextStep(caller, index, onKeyResolved(caller, index), host, ctx);
        return;
      case 'kv.txn-heart-beat-response':
        onHeartBeatEnded(caller);
        return;
    }
  },

  onGaveUp(caller: TxnCaller, call: Call, error: ClientFailure, host: TxnHost, ctx: ActorContext): void {
    if (call.spec.body.kind === 'kv.txn-heart-beat') onHeartBeatEnded(caller);
    else giveUp(caller, error, host, ctx);
  },

  onSpansRegions(caller: TxnCaller, call: Call, range: KeyRange, host: TxnHost, ctx: ActorContext): void {
    regroup(caller, call.spec.tag, range, host, ctx);
  },

  onNoTs(caller: TxnCaller, error: ClientFailure, host: TxnHost, ctx: ActorContext): void {
    giveUp(caller, error, host, ctx);
  },

  onWake(caller: TxnCaller, host: TxnHost, ctx: ActorContext): void {
    const work = workOf(caller);
    heartBeat(caller, host, ctx);
    if (work.phase === 'lock' && work.isUnlocking && allDone(work)) lockAgain(caller, host, ctx);
    work.items.forEach((item, index) => {
      if (item.state === 'asleep') retryItem(caller, index, host, ctx);
    });
  },
};

function progressOf({ kind, keyError }: KvAnswer, phase: TxnWork['phase']): Progress {
  if (keyError !== null || kind === 'kv.check-txn-status-response')
    return phase === 'lock' ? 'lock-wait' : 'none';
  return 'made';
}

/* ---- statements --------------------------------------------------------------------------------------------- */

function start(caller: TxnCaller, startTs: Ts, host: TxnHost, ctx: ActorContext): void {
  const work: TxnWork = { ...workOf(caller), phase: 'idle', startTs, startedUs: ctx.monotonicUs() };
  if (host.planOf(caller).mode === 'pessimistic') {
    const lockTtlMs = Math.floor(must(host.txn, 'settings of transactions').managedTtlUs / US_PER_MS);
    const options = { ...work.options, lockTtlMs, keepAlive: true };
    caller.work = { ...work, forUpdateTs: startTs, options } satisfies TxnWork;
  } else caller.work = work;
  host.trace(caller, { type: 'begun', startTs }, ctx);
  nextStatement(caller, host, ctx);
}

function nextStatement(caller: TxnCaller, host: TxnHost, ctx: ActorContext): void {
  const { reads, statements = [reads.length], ending = 'commit' } = host.planOf(caller);
  const previousWork = workOf(caller);
  const end = statements[previousWork.statements];
  if (end === undefined) {
    caller.work = { ...previousWork, phase: 'idle', items: [] } satisfies TxnWork;
    if (ending === 'open') host.trace(caller, { type: 'idle', startTs: previousWork.startTs }, ctx);
    else if (ending === 'rollback') rollback(caller, ['failure.rolled-back'], false, host, ctx);
    else beginCommit(caller, host.writesOf(caller, previousWork.values), host, ctx);
    return;
  }
  const keys = reads.slice(previousWork.values.length, end);
  const values = [...previousWork.values, ...keys.map(() => null)];
  const work: TxnWork = { ...previousWork, statements: previousWork.statements + 1, values };
  if (work.forUpdateTs === undefined) {
    caller.work = { ...work, phase: 'read', items: readItems(keys) } satisfies TxnWork;
    renewBudget(caller, ctx);
    if (keys.length === 0) onAllRead(caller, host, ctx);
    else keys.forEach((_key, index) => sendItem(caller, index, host, ctx));
    return;
  }
  caller.work = work;
  if (keys.length === 0) nextStatement(caller, host, ctx);
  else beginLocking(caller, keys, host, ctx);
}

function onRead(
  caller: TxnCaller,
  index: number,
  value: string | null,
  host: TxnHost,
  ctx: ActorContext,
): void {
  const previousWork = workOf(caller);
  const values = previousWork.values.with(index - previousWork.items.length, value);
  const work = withItem({ ...previousWork, values }, index, { state: 'done', resolution: null });
  caller.work = work;
  if (allDone(work)) onAllRead(caller, host, ctx);
}

function onAllRead(caller: TxnCaller, host: TxnHost, ctx: ActorContext): void {
  const { startTs, values: all, items } = workOf(caller);
  const [keys, values] = [items.map(({ key }) => key), all.slice(all.length - items.length)];
  host.trace(caller, { type: 'read', startTs, forUpdateTs: null, keys, values }, ctx);
  nextStatement(caller, host, ctx);
}

function onLockError(caller: TxnCaller, call: Call, error: KeyError, host: TxnHost, ctx: ActorContext): void {
  const previousWork = workOf(caller);
  const work: TxnWork = { ...previousWork, waitsSinceUs: previousWork.waitsSinceUs ?? call.sentAtUs };
  caller.work = work;
  const mayWait = lockWaitLeftUs(work, host, ctx) > 0;
  if (error.type === 'Deadlock' && mayWait && isOfStatement(caller, error.deadlockKey, host))
    beginUnlocking(caller, host, ctx);
  else if (error.type === 'WriteConflict') onLockConflict(caller, host, ctx);
  else if (error.type === 'GCTooEarly') giveUp(caller, ['failure.gc-too-early', error.safePoint], host, ctx);
  else if (error.type !== 'KeyIsLocked') rollback(caller, ['failure.error', error.type], true, host, ctx);
  else if (mayWait) onLocksEncountered(caller, call.spec.tag, [error.lock], host, ctx);
  else rollback(caller, ['failure.error', 'LockWaitTimeout'], false, host, ctx);
}

/* ---- prewriting --------------------------------------------------------------------------------------------- */

function beginCommit(caller: TxnCaller, writes: readonly TxnWrite[], host: TxnHost, ctx: ActorContext): void {
  const previousWork = workOf(caller);
  host.trace(caller, { type: 'committing', startTs: previousWork.startTs, keys: writes.length }, ctx);
  if (writes.length === 0) {
    if (previousWork.locks === 'none') host.end(caller, 'acked', ctx);
    else beginPhase(caller, 'release', host, ctx);
    return;
  }
  const sortedWrites = writes.toSorted((a, b) => compareStrings(encodeRawKey(a.key), encodeRawKey(b.key)));
  // The key that a pessimistic transaction has locked first stays its primary.
  const first = Math.max(
    0,
    sortedWrites.findIndex(({ key }) => key === previousWork.mutations[0]?.key),
  );
  const mutations = withLockTs([...sortedWrites.slice(first), ...sortedWrites.slice(0, first)], previousWork);
  const bySize = commitOptions(host.planOf(caller), mutations, ctx);
  const { lockTtlMs, keepAlive } = previousWork.forUpdateTs === undefined ? bySize : previousWork.options;
  const options = { ...bySize, lockTtlMs, keepAlive };
  const work: TxnWork = { ...previousWork, mutations, options, ttlMs: lockTtlMs + ageMs(previousWork, ctx) };
  if (options.asyncCommit || options.onePc) {
    // The stores choose the commit ts. Get a lower bound from PD first, so that it is above that of every transaction committed so far.
    caller.work = { ...work, phase: 'min-commit-ts' } satisfies TxnWork;
    askTs(caller, host, ctx);
  } else {
    caller.work = work;
    prewrite(caller, work.forUpdateTs ?? work.startTs, host, ctx);
  }
}

/** Starts the prewrite phase. The commit ts will be above `floor`. */
function prewrite(caller: TxnCaller, floor: Ts, host: TxnHost, ctx: ActorContext): void {
  const work = workOf(caller);
  const minCommitTs = (maxTs(floor, work.startTs) + 1) as Ts;
  caller.work = { ...work, minCommitTs, locks: 'prewritten' } satisfies TxnWork;
  // Responses lost before this phase do not make its outcome undetermined.
  caller.undetermined = false;
  host.trace(caller, { type: 'prewriting', startTs: work.startTs }, ctx);
  beginPhase(caller, 'prewrite', host, ctx);
  if (work.options.keepAlive && work.locks === 'none') armHeartBeat(caller, host, ctx);
}

function onPrewritten(
  caller: TxnCaller,
  index: number,
  response: KvPrewriteResponse,
  host: TxnHost,
  ctx: ActorContext,
): void {
  const previousWork = workOf(caller);
  if (previousWork.phase !== 'prewrite') return;
  // An attempt at a one-phase commit may have succeeded before a Region split divided the batch.
  const { commitTs = previousWork.commitTs } = previousWork.options.onePc ? response : {};
  if (isOnePc(previousWork, must(previousWork.items[index], 'batch').writes)) {
    endInOnePhase(caller, commitTs, host, ctx);
    return;
  }
  const updatedWork = {
    ...previousWork,
    commitTs,
    minCommitTs: maxTs(previousWork.minCommitTs, response.minCommitTs),
  };
  const work = withItem(updatedWork, index, { state: 'done', resolution: null });
  caller.work = work;
  if (!allDone(work)) {
    sendBatches(caller, host, ctx);
    return;
  }
  // An async commit is committed as soon as all its keys are prewritten.
  if (work.options.asyncCommit || commitTs !== TS_ZERO) {
    caller.work = { ...work, commitTs: commitTs === TS_ZERO ? work.minCommitTs : commitTs } satisfies TxnWork;
    reportCommitted(caller, work.options.asyncCommit ? 'async' : 'onePc', host, ctx);
    beginPhase(caller, 'secondaries', host, ctx);
    return;
  }
  caller.work = { ...work, phase: 'commit-ts' } satisfies TxnWork;
  askTs(caller, host, ctx);
}

function endInOnePhase(caller: TxnCaller, commitTs: Ts, host: TxnHost, ctx: ActorContext): void {
  caller.work = { ...workOf(caller), commitTs } satisfies TxnWork;
  reportCommitted(caller, 'onePc', host, ctx);
  host.end(caller, 'acked', ctx);
}

/* ---- committing ---------------------------------------------------------------------------------------------- */

function commit(caller: TxnCaller, commitTs: Ts, host: TxnHost, ctx: ActorContext): void {
  caller.work = { ...workOf(caller), commitTs } satisfies TxnWork;
  // In a two-phase commit, only a lost response to the commit leaves the outcome undetermined.
  caller.undetermined = false;
  beginPhase(caller, 'commit', host, ctx);
}

function onCommitted(caller: TxnCaller, index: number, host: TxnHost, ctx: ActorContext): void {
  const work = withItem(workOf(caller), index, { state: 'done' });
  const isDecided = work.phase === 'commit' && (host.primaryFirst || allDone(work));
  caller.work = isDecided ? ({ ...work, phase: 'secondaries' } satisfies TxnWork) : work;
  if (isDecided) reportCommitted(caller, 'twoPc', host, ctx);
  ctx.sometimes('txn.primary-committed-alone', isDecided && !allDone(work));
  if (allDone(work)) host.end(caller, 'acked', ctx);
  else sendBatches(caller, host, ctx);
}

function onCommitError(
  caller: TxnCaller,
  index: number,
  error: KeyError,
  host: TxnHost,
  ctx: ActorContext,
): void {
  const work = workOf(caller);
  if (work.phase === 'secondaries') {
    // The transaction is already committed, so an error on a secondary is ignored.
    onCommitted(caller, index, host, ctx);
    return;
  }
  if (error.type === 'GCTooEarly') {
    giveUp(caller, ['failure.gc-too-early', error.safePoint], host, ctx);
    return;
  }
  if (error.type === 'CommitTsExpired') {
    ctx.sometimes('txn.commit-ts-pushed');
    host.cancel(caller);
    caller.work = { ...work, phase: 'commit-ts', isHeartbeatInFlight: false } satisfies TxnWork;
    askTs(caller, host, ctx);
    return;
  }
  ctx.sometimes('txn.primary-gone-at-commit');
  // TxnLockNotFound: another client found the primary lock expired and rolled it back.
  rollback(caller, ['failure.error', error.type], true, host, ctx);
}

function reportCommitted(
  caller: TxnCaller,
  protocol: CommitProtocol,
  host: TxnHost,
  ctx: ActorContext,
): void {
  const { startTs, commitTs, mutations } = workOf(caller);
  const keys = mutations.map((mutation) => mutation.key);
  host.trace(caller, { type: 'committed', startTs, commitTs, keys, protocol }, ctx);
}

/* ---- giving up ------------------------------------------------------------------------------------------------ */

function onKeyError(
  caller: TxnCaller,
  index: number,
  error: KeyError,
  host: TxnHost,
  ctx: ActorContext,
): void {
  const { phase, startTs } = workOf(caller);
  if (phase !== 'read' && phase !== 'prewrite') return;
  if (error.type === 'KeyIsLocked') {
    const { lock, others = [] } = error;
    // A prewrite waits only for the locks of older transactions, so waits cannot form a cycle. A younger transaction would commit above
    // this one's start ts, which is a write conflict anyway (client-go: txnkv/transaction/prewrite.go).
    if (phase === 'prewrite' && [lock, ...others].some((each) => each.startTs > startTs))
      rollback(caller, ['failure.error', 'WriteConflict'], true, host, ctx);
    else onLocksEncountered(caller, index, [lock, ...others], host, ctx);
    return;
  }
  if (error.type === 'GCTooEarly') {
    giveUp(caller, ['failure.gc-too-early', error.safePoint], host, ctx);
    return;
  }
  // These errors restart the transaction. That includes AlreadyExist: the next attempt reads the other transaction's write, and so sees
  // that the key exists.
  const isRetryable = ['WriteConflict', 'AlreadyExist', 'PessimisticLockNotFound'].includes(error.type);
  rollback(caller, ['failure.error', error.type], isRetryable, host, ctx);
}

function rollback(
  caller: TxnCaller,
  error: ClientFailure,
  again: boolean,
  host: TxnHost,
  ctx: ActorContext,
): void {
  const work = workOf(caller);
  // Other keys may still await a prewrite or a status check, and the next attempt would mistake those responses for its own (client-go:
  // txnkv/transaction/2pc.go, batchExecutor.process cancels the other batches at the first error).
  host.cancel(caller);
  caller.work = { ...work, error, mayRetry: again } satisfies TxnWork;
  if (work.mutations.length === 0) abort(caller, host, ctx);
  else beginPhase(caller, 'rollback', host, ctx);
}

function onRolledBack(caller: TxnCaller, index: number, host: TxnHost, ctx: ActorContext): void {
  const work = withItem(workOf(caller), index, { state: 'done' });
  caller.work = work;
  if (!allDone(work)) sendBatches(caller, host, ctx);
  else if (work.phase === 'release') host.end(caller, 'acked', ctx);
  else if (work.phase === 'cleanup') host.end(caller, 'failed', ctx);
  else abort(caller, host, ctx);
}

function abort(caller: TxnCaller, host: TxnHost, ctx: ActorContext): void {
  const { startTs, error, mayRetry, retriesUntilUs } = workOf(caller);
  const isRetried =
    mayRetry && host.planOf(caller).ending === undefined && ctx.monotonicUs() < retriesUntilUs;
  host.trace(caller, { type: 'conflict', startTs, error, isRetried }, ctx);
  if (!isRetried) {
    host.end(caller, 'failed', ctx);
    return;
  }
  caller.work = { ...INITIAL_WORK, retriesUntilUs } satisfies TxnWork;
  askTs(caller, host, ctx);
}

/**
 * Ends a transaction after a timeout or a fatal error. Its outcome is unknown if a request that could have committed it got no response.
 */
function giveUp(caller: TxnCaller, error: ClientFailure, host: TxnHost, ctx: ActorContext): void {
  const work = workOf(caller);
  const { phase, startTs } = work;
  caller.work = { ...work, queue: [] } satisfies TxnWork;
  if (phase === 'secondaries' || phase === 'release' || phase === 'cleanup') {
    host.end(caller, phase === 'cleanup' ? 'failed' : 'acked', ctx);
    return;
  }
  const { asyncCommit, onePc } = work.options;
  const mayBeOnePc = onePc && work.locks === 'prewritten';
  const mayHaveCommitted = phase === 'commit' || (phase === 'prewrite' && asyncCommit) || mayBeOnePc;
  const outcome = mayHaveCommitted && caller.undetermined ? 'unknown' : 'failed';
  ctx.sometimes('txn.outcome-unknown', outcome === 'unknown');
  host.trace(caller, { type: outcome === 'unknown' ? 'unknown' : 'aborted', startTs, error }, ctx);
  // Roll back in the background, or the locks would block others and hold back the resolved ts until they expire (client-go:
  // txnkv/transaction/2pc.go, cleanup).
  const mayHoldLocks = work.mutations.length > 0 && (work.locks !== 'none' || work.forUpdateTs !== undefined);
  const cleanupCaller = outcome === 'failed' && mayHoldLocks ? host.background(caller, ctx) : null;
  if (cleanupCaller !== null) beginPhase(cleanupCaller, 'cleanup', host, ctx);
  host.end(caller, outcome, ctx);
}

/** Takes the next step for a blocked key: retries it, gives up, or keeps waiting. */
function takeNextStep(caller: TxnCaller, index: number, next: Next, host: TxnHost, ctx: ActorContext): void {
  if (next === 'retry') retryItem(caller, index, host, ctx);
  else if (next === 'late') giveUp(caller, ['failure.error', 'KeyIsLocked'], host, ctx);
}

/* ---- calls ----------------------------------------------------------------------------------------------------- */

/** Resends the request of the read or batch at `index`, after the blocking lock was resolved or a backoff has ended. */
function retryItem(caller: TxnCaller, index: number, host: TxnHost, ctx: ActorContext): void {
  caller.work = withItem(workOf(caller), index, { state: 'open', resolution: null });
  sendItem(caller, index, host, ctx);
}

import { compareStrings } from '../../../base/compare.ts';
import { encodeRawKey } from '../../../model/key.ts';
import type { KeyRange } from '../../../model/region.ts';
import { maxTs } from '../../../model/ts.ts';
import type { Ts } from '../../../model/ts.ts';
import type { Failure } from '../../../model/words/clients.ts';
import type { Context } from '../../../sim/actor.ts';
import type { KeyError, TxnResponse } from '../../tikv/msg.ts';
import type { Answer, Call } from '../call.ts';
import { beginPhase, regroup, sendBatches, sendItem } from './batches.ts';
import type { TxnCaller, TxnHost, TxnWrite } from './host.ts';
import { onObstacle, onSecondary, onStatus, onTold } from './obstacles.ts';
import type { Next } from './obstacles.ts';
import { ageMs, send, workOf } from './send.ts';
import { commitOptions } from './sizes.ts';
import { allDone, FRESH, readItems, withItem } from './work.ts';
import type { TxnWork } from './work.ts';

/** A store's answer, without the parts that the core has dealt with. */
type KvAnswer = Answer & TxnResponse;

/**
 * A transaction of Percolator with optimistic locks, as client-go commits it: reads at its start ts, locks of all
 * keys (prewrite), a commit ts, the primary, and then the others, which nobody waits for in the sense that the
 * transaction is committed by then.
 */
export const transaction = {
  begin(caller: TxnCaller, host: TxnHost, ctx: Context): void {
    caller.work = FRESH;
    host.askTs(caller, ctx);
  },

  onTs(caller: TxnCaller, ts: Ts, host: TxnHost, ctx: Context): void {
    const work = workOf(caller);
    if (work.phase === 'start-ts') start(caller, ts, host, ctx);
    else if (work.phase === 'min-commit-ts') prewrite(caller, ts, host, ctx);
    else if (work.phase === 'commit-ts') commit(caller, maxTs(ts, work.minCommitTs), host, ctx);
  },

  onAnswer(caller: TxnCaller, call: Call, answer: Answer, host: TxnHost, ctx: Context): void {
    const response = answer as KvAnswer;
    const index = call.spec.tag;
    switch (response.kind) {
      case 'kv.get-response':
        if (response.keyError !== null) onKeyError(caller, index, response.keyError, host, ctx);
        else onRead(caller, index, response.value, host, ctx);
        return;
      case 'kv.prewrite-response':
        if (response.keyError !== null) onKeyError(caller, index, response.keyError, host, ctx);
        else onPrewritten(caller, index, response.minCommitTs, host, ctx);
        return;
      case 'kv.commit-response':
        if (response.keyError !== null) onCommitError(caller, index, response.keyError, host, ctx);
        else onCommitted(caller, index, host, ctx);
        return;
      case 'kv.rollback-response':
        onRolledBack(caller, index, host, ctx);
        return;
      case 'kv.check-txn-status-response':
        follow(caller, index, onStatus(caller, index, response, host, ctx), host, ctx);
        return;
      case 'kv.check-secondary-locks-response':
        onSecondary(caller, index, response, host, ctx);
        return;
      case 'kv.resolve-lock-response':
        follow(caller, index, onTold(caller, index), host, ctx);
        return;
      case 'kv.txn-heart-beat-response':
        onHeartBeatEnded(caller);
        return;
    }
  },

  onGaveUp(caller: TxnCaller, call: Call, error: Failure, host: TxnHost, ctx: Context): void {
    if (call.spec.body.kind === 'kv.txn-heart-beat') onHeartBeatEnded(caller);
    else giveUp(caller, error, host, ctx);
  },

  onScattered(caller: TxnCaller, call: Call, range: KeyRange, host: TxnHost, ctx: Context): void {
    regroup(caller, call.spec.tag, range, host, ctx);
  },

  onNoTs(caller: TxnCaller, error: Failure, host: TxnHost, ctx: Context): void {
    giveUp(caller, error, host, ctx);
  },

  onWake(caller: TxnCaller, host: TxnHost, ctx: Context): void {
    const work = workOf(caller);
    heartBeat(caller, host, ctx);
    work.items.forEach((item, index) => {
      if (item.state === 'asleep') retryItem(caller, index, host, ctx);
    });
  },
};

/* ---- reading ------------------------------------------------------------------------------------------------ */

function start(caller: TxnCaller, startTs: Ts, host: TxnHost, ctx: Context): void {
  const { reads } = host.planOf(caller);
  const startedUs = ctx.monotonicUs();
  const values = reads.map(() => null);
  caller.work = {
    ...FRESH,
    phase: 'read',
    startTs,
    startedUs,
    items: readItems(reads),
    values,
  } satisfies TxnWork;
  host.tell(caller, { type: 'begun', startTs }, ctx);
  if (reads.length === 0) onAllRead(caller, host, ctx);
  else reads.forEach((_key, index) => sendItem(caller, index, host, ctx));
}

function onRead(caller: TxnCaller, index: number, value: string | null, host: TxnHost, ctx: Context): void {
  const before = workOf(caller);
  const values = before.values.map((known, i) => (i === index ? value : known));
  const work = withItem({ ...before, values }, index, { state: 'done', obstacle: null });
  caller.work = work;
  if (allDone(work)) onAllRead(caller, host, ctx);
}

function onAllRead(caller: TxnCaller, host: TxnHost, ctx: Context): void {
  const { startTs, values } = workOf(caller);
  host.tell(caller, { type: 'read', startTs, values }, ctx);
  const mutations = host.writesOf(caller, values);
  if (mutations.length === 0) host.end(caller, 'acked', ctx);
  else beginCommit(caller, mutations, host, ctx);
}

/* ---- locking ------------------------------------------------------------------------------------------------ */

function beginCommit(caller: TxnCaller, writes: readonly TxnWrite[], host: TxnHost, ctx: Context): void {
  const before = workOf(caller);
  const mutations = writes.toSorted((a, b) => compareStrings(encodeRawKey(a.key), encodeRawKey(b.key)));
  const options = commitOptions(host.planOf(caller), mutations, ctx);
  const work: TxnWork = { ...before, mutations, options, ttlMs: options.lockTtlMs + ageMs(before, ctx) };
  if (options.asyncCommit) {
    // Its commit ts comes from the stores, and must still be above that of whatever has committed by now.
    caller.work = { ...work, phase: 'min-commit-ts' } satisfies TxnWork;
    host.askTs(caller, ctx);
  } else {
    caller.work = work;
    prewrite(caller, work.startTs, host, ctx);
  }
}

/** The commit ts will be above `floor`. */
function prewrite(caller: TxnCaller, floor: Ts, host: TxnHost, ctx: Context): void {
  const work = workOf(caller);
  const beatUs = ctx.monotonicUs() + beatEveryUs(work);
  const minCommitTs = (maxTs(floor, work.startTs) + 1) as Ts;
  caller.work = { ...work, minCommitTs, beatUs } satisfies TxnWork;
  // Answers that an earlier attempt has lost say nothing of this one.
  caller.undetermined = false;
  beginPhase(caller, 'prewrite', host, ctx);
  if (work.options.keepAlive) host.sleep(caller, beatEveryUs(work), ctx);
}

function onPrewritten(caller: TxnCaller, index: number, minCommitTs: Ts, host: TxnHost, ctx: Context): void {
  const before = workOf(caller);
  if (before.phase !== 'prewrite') return;
  const known = { ...before, minCommitTs: maxTs(before.minCommitTs, minCommitTs) };
  const work = withItem(known, index, { state: 'done', obstacle: null });
  caller.work = work;
  if (!allDone(work)) {
    sendBatches(caller, host, ctx);
    return;
  }
  // All locks of an asynchronous commit stand: it is committed, whoever says so first.
  if (work.options.asyncCommit) {
    caller.work = { ...work, commitTs: work.minCommitTs } satisfies TxnWork;
    tellCommitted(caller, host, ctx);
    beginPhase(caller, 'secondaries', host, ctx);
    return;
  }
  caller.work = { ...work, phase: 'commit-ts' } satisfies TxnWork;
  host.askTs(caller, ctx);
}

/** A transaction that takes long keeps others from taking it for dead. */
function heartBeat(caller: TxnCaller, host: TxnHost, ctx: Context): void {
  const work = workOf(caller);
  const now = ctx.monotonicUs();
  const locking = work.phase === 'prewrite' || work.phase === 'commit-ts' || work.phase === 'commit';
  if (!locking || now < work.beatUs || !work.options.keepAlive) return;
  caller.work = { ...work, beatUs: now + beatEveryUs(work) } satisfies TxnWork;
  host.sleep(caller, beatEveryUs(work), ctx);
  const primary = work.mutations[0]?.key ?? '';
  if (work.phase === 'prewrite' && work.items[0]?.state !== 'done') return;
  // One at a time, as in client-go: they would queue at a slow store, ahead of the commit.
  if (work.isBeating) return;
  caller.work = { ...workOf(caller), isBeating: true } satisfies TxnWork;
  ctx.sometimes('txn.lock-ttl-extended');
  const adviseTtlMs = work.options.lockTtlMs + ageMs(work, ctx);
  send(
    caller,
    0,
    primary,
    { kind: 'kv.txn-heart-beat', primary, startTs: work.startTs, adviseTtlMs },
    host,
    ctx,
  );
}

function onHeartBeatEnded(caller: TxnCaller): void {
  caller.work = { ...workOf(caller), isBeating: false } satisfies TxnWork;
}

function beatEveryUs(work: TxnWork): number {
  return Math.floor((work.options.lockTtlMs * 1_000) / 2);
}

/* ---- committing ---------------------------------------------------------------------------------------------- */

function commit(caller: TxnCaller, commitTs: Ts, host: TxnHost, ctx: Context): void {
  caller.work = { ...workOf(caller), commitTs } satisfies TxnWork;
  // Only a lost answer to the commit leaves the result of two phases in doubt.
  caller.undetermined = false;
  beginPhase(caller, 'commit', host, ctx);
}

function onCommitted(caller: TxnCaller, index: number, host: TxnHost, ctx: Context): void {
  const work = withItem(workOf(caller), index, { state: 'done' });
  const isDecided = work.phase === 'commit' && (host.primaryFirst || allDone(work));
  caller.work = isDecided ? ({ ...work, phase: 'secondaries' } satisfies TxnWork) : work;
  if (isDecided) tellCommitted(caller, host, ctx);
  ctx.sometimes('txn.primary-committed-alone', isDecided && !allDone(work));
  if (allDone(work)) host.end(caller, 'acked', ctx);
  else sendBatches(caller, host, ctx);
}

function onCommitError(caller: TxnCaller, index: number, error: KeyError, host: TxnHost, ctx: Context): void {
  const work = workOf(caller);
  if (work.phase === 'secondaries') {
    // It is committed: what is wrong with this key now is not this transaction's business any more.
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
    caller.work = { ...work, phase: 'commit-ts', isBeating: false } satisfies TxnWork;
    host.askTs(caller, ctx);
    return;
  }
  ctx.sometimes('txn.primary-gone-at-commit');
  // TxnLockNotFound: somebody took it for dead and rolled its primary back.
  rollback(caller, error.type, true, host, ctx);
}

function tellCommitted(caller: TxnCaller, host: TxnHost, ctx: Context): void {
  const { startTs, commitTs, mutations } = workOf(caller);
  const keys = mutations.map((mutation) => mutation.key);
  host.tell(caller, { type: 'committed', startTs, commitTs, keys }, ctx);
}

/* ---- giving up ------------------------------------------------------------------------------------------------ */

function onKeyError(caller: TxnCaller, index: number, error: KeyError, host: TxnHost, ctx: Context): void {
  const { phase, startTs } = workOf(caller);
  if (phase !== 'read' && phase !== 'prewrite') return;
  if (error.type === 'KeyIsLocked') {
    const { lock, others = [] } = error;
    // A writer waits only for older transactions, so waits cannot form a cycle. A younger one would commit above this one's start ts
    // anyway (client-go: txnkv/transaction/prewrite.go).
    if (phase === 'prewrite' && [lock, ...others].some((each) => each.startTs > startTs))
      rollback(caller, 'WriteConflict', true, host, ctx);
    else onObstacle(caller, index, [lock, ...others], host, ctx);
    return;
  }
  if (error.type === 'GCTooEarly') {
    giveUp(caller, ['failure.gc-too-early', error.safePoint], host, ctx);
    return;
  }
  // The next attempt reads what the other one wrote; a key that exists already will exist then too.
  const again = error.type === 'WriteConflict' || error.type === 'AlreadyExist';
  rollback(caller, error.type, again, host, ctx);
}

function rollback(caller: TxnCaller, error: string, again: boolean, host: TxnHost, ctx: Context): void {
  const work = workOf(caller);
  // Other keys may still wait for a prewrite or a lock's status, and the next attempt would take those answers for its own
  // (client-go: txnkv/transaction/2pc.go, batchExecutor.process cancels the other batches at the first error).
  host.cancel(caller);
  caller.work = { ...work, error, again } satisfies TxnWork;
  if (work.mutations.length === 0) abort(caller, host, ctx);
  else beginPhase(caller, 'rollback', host, ctx);
}

function onRolledBack(caller: TxnCaller, index: number, host: TxnHost, ctx: Context): void {
  const work = withItem(workOf(caller), index, { state: 'done' });
  caller.work = work;
  if (!allDone(work)) sendBatches(caller, host, ctx);
  else if (work.phase === 'cleanup') host.end(caller, 'failed', ctx);
  else abort(caller, host, ctx);
}

function abort(caller: TxnCaller, host: TxnHost, ctx: Context): void {
  const { startTs, error, again } = workOf(caller);
  const isRetried = again && ctx.monotonicUs() < caller.deadlineUs;
  host.tell(caller, { type: 'conflict', startTs, error: ['failure.error', error], isRetried }, ctx);
  if (!isRetried) {
    host.end(caller, 'failed', ctx);
    return;
  }
  caller.work = FRESH;
  host.askTs(caller, ctx);
}

/** Its time is over. Whether it is committed is in doubt once the commit of its primary was sent. */
function giveUp(caller: TxnCaller, error: Failure, host: TxnHost, ctx: Context): void {
  const work = workOf(caller);
  const { phase, startTs } = work;
  caller.work = { ...work, queue: [] } satisfies TxnWork;
  if (phase === 'secondaries' || phase === 'cleanup') {
    host.end(caller, phase === 'cleanup' ? 'failed' : 'acked', ctx);
    return;
  }
  const doubtful = phase === 'commit' || (phase === 'prewrite' && work.options.asyncCommit);
  const how = doubtful && caller.undetermined ? 'unknown' : 'failed';
  ctx.sometimes('txn.outcome-unknown', how === 'unknown');
  host.tell(caller, { type: how === 'unknown' ? 'unknown' : 'aborted', startTs, error }, ctx);
  // Its locks would block others and hold the resolved ts until they expire (client-go: txnkv/transaction/2pc.go, cleanup).
  const mayHoldLocks = work.mutations.length > 0 && phase !== 'min-commit-ts';
  const cleaner = how === 'failed' && mayHoldLocks ? host.background(caller, ctx) : null;
  if (cleaner !== null) beginPhase(cleaner, 'cleanup', host, ctx);
  host.end(caller, how, ctx);
}

/** What an obstacle's end, or the lack of one, means for the key. */
function follow(caller: TxnCaller, index: number, next: Next, host: TxnHost, ctx: Context): void {
  if (next === 'retry') retryItem(caller, index, host, ctx);
  else if (next === 'late') giveUp(caller, ['failure.error', 'KeyIsLocked'], host, ctx);
}

/* ---- calls ----------------------------------------------------------------------------------------------------- */

/** Whatever stood in its way is gone, or time has passed: the item's call again. */
function retryItem(caller: TxnCaller, index: number, host: TxnHost, ctx: Context): void {
  caller.work = withItem(workOf(caller), index, { state: 'open', obstacle: null });
  sendItem(caller, index, host, ctx);
}

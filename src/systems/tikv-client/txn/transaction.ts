import { must } from '../../../base/assert.ts';
import { maxTs } from '../../../model/ts.ts';
import type { Ts } from '../../../model/ts.ts';
import type { Failure } from '../../../model/words/clients.ts';
import type { Context } from '../../../sim/actor.ts';
import type { KeyError, TxnResponse } from '../../tikv/msg.ts';
import type { Answer, Call } from '../call.ts';
import type { TxnCaller, TxnHost, TxnWrite } from './host.ts';
import { onObstacle, onSecondary, onStatus, onTold } from './obstacles.ts';
import type { Next } from './obstacles.ts';
import { send, workOf } from './send.ts';
import type { KvBody } from './send.ts';
import { allDone, FRESH, openItems, withItem } from './work.ts';
import type { TxnWork } from './work.ts';

/** A store's answer, without the parts that the core has dealt with. */
type KvAnswer = Answer & TxnResponse;

/**
 * A transaction of Percolator with optimistic locks, as client-go commits it: reads at its start ts, locks of all
 * keys (prewrite), a commit ts, the primary, and then the others, which nobody waits for in the sense that the
 * transaction is committed by then. One call per key, so that a call always belongs to one Region.
 */
export const transaction = {
  begin(caller: TxnCaller, host: TxnHost, ctx: Context): void {
    caller.work = FRESH;
    host.askTs(caller, ctx);
  },

  onTs(caller: TxnCaller, ts: Ts, host: TxnHost, ctx: Context): void {
    const work = workOf(caller);
    if (work.phase === 'start-ts') start(caller, ts, host, ctx);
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
    items: openItems(reads),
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
  else prewrite(caller, mutations, host, ctx);
}

/* ---- locking ------------------------------------------------------------------------------------------------ */

function prewrite(caller: TxnCaller, mutations: readonly TxnWrite[], host: TxnHost, ctx: Context): void {
  const work = workOf(caller);
  const beatUs = ctx.monotonicUs() + beatEveryUs(caller, host);
  const items = openItems(mutations.map((mutation) => mutation.key));
  const minCommitTs = (work.startTs + 1) as Ts;
  caller.work = { ...work, phase: 'prewrite', mutations, items, minCommitTs, beatUs } satisfies TxnWork;
  mutations.forEach((_mutation, index) => sendItem(caller, index, host, ctx));
  if (host.planOf(caller).keepAlive) host.sleep(caller, beatEveryUs(caller, host), ctx);
}

function onPrewritten(caller: TxnCaller, index: number, minCommitTs: Ts, host: TxnHost, ctx: Context): void {
  const before = workOf(caller);
  if (before.phase !== 'prewrite') return;
  const known = { ...before, minCommitTs: maxTs(before.minCommitTs, minCommitTs) };
  const work = withItem(known, index, { state: 'done', obstacle: null });
  caller.work = work;
  if (!allDone(work)) return;
  // All locks of an asynchronous commit stand: it is committed, whoever says so first.
  if (host.planOf(caller).asyncCommit) {
    caller.work = { ...work, commitTs: work.minCommitTs } satisfies TxnWork;
    tellCommitted(caller, host, ctx);
    commitAll(caller, 'secondaries', host, ctx);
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
  if (!locking || now < work.beatUs || !host.planOf(caller).keepAlive) return;
  caller.work = { ...work, beatUs: now + beatEveryUs(caller, host) } satisfies TxnWork;
  host.sleep(caller, beatEveryUs(caller, host), ctx);
  const primary = work.mutations[0]?.key ?? '';
  if (work.phase === 'prewrite' && work.items[0]?.state !== 'done') return;
  // One at a time, as in client-go: they would queue at a slow store, ahead of the commit.
  if (work.isBeating) return;
  caller.work = { ...workOf(caller), isBeating: true } satisfies TxnWork;
  ctx.sometimes('txn.lock-ttl-extended');
  const adviseTtlMs = host.planOf(caller).lockTtlMs + Math.floor((now - work.startedUs) / 1_000);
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

function beatEveryUs(caller: TxnCaller, host: TxnHost): number {
  return Math.floor((host.planOf(caller).lockTtlMs * 1_000) / 2);
}

/* ---- committing ---------------------------------------------------------------------------------------------- */

function commit(caller: TxnCaller, commitTs: Ts, host: TxnHost, ctx: Context): void {
  const work = workOf(caller);
  caller.work = { ...work, commitTs } satisfies TxnWork;
  if (!host.primaryFirst) {
    commitAll(caller, 'commit', host, ctx);
    return;
  }
  const primary = work.mutations[0]?.key ?? '';
  caller.work = { ...work, commitTs, phase: 'commit', items: openItems([primary]) } satisfies TxnWork;
  sendItem(caller, 0, host, ctx);
}

/** In order of the keys; without R-TXN-PRIMARY-FIRST the others are not made to wait for the primary. */
function commitAll(caller: TxnCaller, phase: 'commit' | 'secondaries', host: TxnHost, ctx: Context): void {
  const work = workOf(caller);
  const keys = work.mutations.map((mutation) => mutation.key);
  caller.work = { ...work, phase, items: openItems(keys) } satisfies TxnWork;
  for (let index = keys.length - 1; index >= 0; index--) sendItem(caller, index, host, ctx);
}

function onCommitted(caller: TxnCaller, index: number, host: TxnHost, ctx: Context): void {
  const work = withItem(workOf(caller), index, { state: 'done' });
  caller.work = work;
  if (!allDone(work)) return;
  if (work.phase === 'commit') tellCommitted(caller, host, ctx);
  const secondaries = work.mutations.slice(1).map((mutation) => mutation.key);
  if (work.phase === 'secondaries' || secondaries.length < work.items.length || secondaries.length === 0) {
    host.end(caller, 'acked', ctx);
    return;
  }
  ctx.sometimes('txn.primary-committed-alone');
  caller.work = { ...work, phase: 'secondaries', items: openItems(secondaries) } satisfies TxnWork;
  secondaries.forEach((_key, i) => sendItem(caller, i, host, ctx));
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
    caller.work = { ...work, phase: 'commit-ts' } satisfies TxnWork;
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
  const { phase } = workOf(caller);
  if (phase !== 'read' && phase !== 'prewrite') return;
  if (error.type === 'KeyIsLocked') {
    onObstacle(caller, index, error.lock, host, ctx);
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
  const keys = work.mutations.map((mutation) => mutation.key);
  caller.work = { ...work, phase: 'rollback', items: openItems(keys), error, again } satisfies TxnWork;
  if (keys.length === 0) abort(caller, host, ctx);
  else keys.forEach((_key, index) => sendItem(caller, index, host, ctx));
}

function onRolledBack(caller: TxnCaller, index: number, host: TxnHost, ctx: Context): void {
  const work = withItem(workOf(caller), index, { state: 'done' });
  caller.work = work;
  if (allDone(work)) abort(caller, host, ctx);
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
  const { phase, startTs } = workOf(caller);
  if (phase === 'secondaries') {
    host.end(caller, 'acked', ctx);
    return;
  }
  const doubtful = phase === 'commit' || (phase === 'prewrite' && host.planOf(caller).asyncCommit);
  const how = doubtful && caller.undetermined ? 'unknown' : 'failed';
  ctx.sometimes('txn.outcome-unknown', how === 'unknown');
  host.tell(caller, { type: how === 'unknown' ? 'unknown' : 'aborted', startTs, error }, ctx);
  host.end(caller, how, ctx);
}

/** What an obstacle's end, or the lack of one, means for the key. */
function follow(caller: TxnCaller, index: number, next: Next, host: TxnHost, ctx: Context): void {
  if (next === 'retry') retryItem(caller, index, host, ctx);
  else if (next === 'late') giveUp(caller, ['failure.error', 'KeyIsLocked'], host, ctx);
}

/* ---- calls ----------------------------------------------------------------------------------------------------- */

/** Whatever stood in its way is gone, or time has passed: the key's call again. */
function retryItem(caller: TxnCaller, index: number, host: TxnHost, ctx: Context): void {
  caller.work = withItem(workOf(caller), index, { state: 'open', obstacle: null });
  sendItem(caller, index, host, ctx);
}

function sendItem(caller: TxnCaller, index: number, host: TxnHost, ctx: Context): void {
  const { items, mutations, startTs, commitTs, bypass, phase } = workOf(caller);
  const { key } = must(items[index], 'item');
  switch (phase) {
    case 'read':
      send(caller, index, key, { kind: 'kv.get', key, ts: startTs, bypass }, host, ctx);
      return;
    case 'prewrite':
      send(caller, index, key, prewriteBody(caller, index, host), host, ctx);
      return;
    case 'commit':
    case 'secondaries': {
      // After the primary the items are the other keys.
      const others = phase === 'secondaries' && items.length < mutations.length;
      const sourceTs = mutations[others ? index + 1 : index]?.sourceTs;
      const body = { kind: 'kv.commit', keys: [key], startTs, commitTs } as const;
      send(caller, index, key, { ...body, sourceTs: sourceTs === undefined ? [] : [sourceTs] }, host, ctx);
      return;
    }
    case 'rollback':
      send(caller, index, key, { kind: 'kv.rollback', keys: [key], startTs }, host, ctx);
      return;
    case 'start-ts':
    case 'commit-ts':
      return;
  }
}

function prewriteBody(caller: TxnCaller, index: number, host: TxnHost): KvBody {
  const { startTs, mutations, minCommitTs } = workOf(caller);
  const { lockTtlMs, asyncCommit, source } = host.planOf(caller);
  const keys = mutations.map((mutation) => mutation.key);
  const { op, key, value } = must(mutations[index], 'mutation');
  return {
    kind: 'kv.prewrite',
    startTs,
    primary: keys[0] ?? '',
    mutations: [{ op, key, value }],
    ttlMs: lockTtlMs,
    minCommitTs: asyncCommit ? minCommitTs : ((startTs + 1) as Ts),
    asyncCommit,
    secondaries: asyncCommit && index === 0 ? keys.slice(1) : [],
    source,
  };
}

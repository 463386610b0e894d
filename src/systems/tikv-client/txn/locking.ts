import { must } from '../../../base/assert.ts';
import { US_PER_MS } from '../../../model/time.ts';
import type { Ts } from '../../../model/ts.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { KvPessimisticLockResponse } from '../../tikv/msg.ts';
import { sendBatches } from './batches.ts';
import { askTs, renewBudget } from './budget.ts';
import { armHeartBeat } from './heartbeats.ts';
import type { TxnCaller, TxnHost, TxnWrite } from './host.ts';
import { workOf } from './send.ts';
import { allDone, withItem } from './work.ts';
import type { TxnWork } from './work.ts';

/**
 * A statement of a pessimistic transaction locks its keys and reads their values (client-go: txnkv/transaction/pessimistic.go). It uses the
 * transaction's last ts, as TiDB does for an update by primary key, and takes a fresh one only after a conflict.
 *
 * With fair locking, a single-key statement gets its lock despite a conflict, so repeating it needs no second request (client-go:
 * txnkv/transaction/txn.go, where it is called aggressive locking).
 */

/** The pause after a statement has freed its locks, in which the transaction that waited for them can take them. */
const PAUSE_AFTER_DEADLOCK_US = 5 * US_PER_MS;

export function beginLocking(
  caller: TxnCaller,
  keys: readonly string[],
  host: TxnHost,
  ctx: ActorContext,
): void {
  const work = workOf(caller);
  const queue = keys.map((key): TxnWrite => ({ op: 'lock', key, value: null }));
  const mutations = [...work.mutations, ...queue];
  const usesFairLocking = keys.length === 1 && must(host.txn, 'settings of transactions').fairLocking;
  const statement = { items: [], queue, isFair: usesFairLocking, waitsSinceUs: null };
  caller.work = { ...work, phase: 'lock', mutations, ...statement } satisfies TxnWork;
  renewBudget(caller, ctx);
  sendBatches(caller, host, ctx);
}

/** Handles a batch of granted locks. Returns true if the statement now has all its locks. */
export function onLocked(
  caller: TxnCaller,
  index: number,
  { values: read, lockTs }: KvPessimisticLockResponse,
  host: TxnHost,
  ctx: ActorContext,
): boolean {
  const previousWork = workOf(caller);
  const { startTs, forUpdateTs = startTs } = previousWork;
  const keys = must(previousWork.items[index], 'batch').writes.map(({ key }) => key);
  const valuesByKey = new Map(keys.map((key, i) => [key, read[i] ?? null]));
  const { reads } = host.planOf(caller);
  const values = previousWork.values.map((knownValue, i) => valuesByKey.get(reads[i] ?? '') ?? knownValue);
  const mutations =
    lockTs === undefined
      ? previousWork.mutations
      : previousWork.mutations.map((each) => (valuesByKey.has(each.key) ? { ...each, lockTs } : each));
  const work = withItem({ ...previousWork, values, mutations, locks: 'pessimistic' }, index, {
    state: 'done',
    resolution: null,
  });
  caller.work = work;
  const repeatsWithFreshTs = lockTs !== undefined && lockTs > forUpdateTs && host.repeatsWithFreshTs;
  if (!repeatsWithFreshTs)
    host.trace(caller, { type: 'read', startTs, forUpdateTs, keys, values: read }, ctx);
  if (previousWork.locks === 'none') armHeartBeat(caller, host, ctx);
  if (repeatsWithFreshTs) onLockConflict(caller, host, ctx);
  else if (allDone(work)) return true;
  else sendBatches(caller, host, ctx);
  return false;
}

/** Handles a write conflict: gets a new for-update ts, to repeat the statement for the keys that are not locked yet. */
export function onLockConflict(caller: TxnCaller, host: TxnHost, ctx: ActorContext): void {
  const work = workOf(caller);
  const unfinishedWrites = work.items.flatMap(({ state, writes }) => (state === 'done' ? [] : writes));
  host.cancel(caller);
  const queue = [...unfinishedWrites, ...work.queue];
  caller.work = {
    ...work,
    phase: 'for-update-ts',
    items: [],
    queue,
    isHeartbeatInFlight: false,
  } satisfies TxnWork;
  askTs(caller, host, ctx);
}

/** Returns the number of keys that the transaction's earlier statements have locked. They come first in `mutations` and `values`. */
function earlierKeys(caller: TxnCaller, host: TxnHost): number {
  return host.planOf(caller).statements?.[workOf(caller).statements - 2] ?? 0;
}

/** True if the key belongs to the current statement, so that repeating the statement ends a deadlock on it (client-go: `IsRetryable`). */
export function isOfStatement(caller: TxnCaller, key: string, host: TxnHost): boolean {
  return workOf(caller).mutations.findIndex((each) => each.key === key) >= earlierKeys(caller, host);
}

/** Frees all keys of the current statement, which is then repeated (client-go: txnkv/transaction/txn.go, lockKeys). */
export function beginUnlocking(caller: TxnCaller, host: TxnHost, ctx: ActorContext): void {
  const work = workOf(caller);
  host.cancel(caller);
  const queue = work.mutations.slice(earlierKeys(caller, host));
  caller.work = {
    ...work,
    isUnlocking: true,
    items: [],
    queue,
    isHeartbeatInFlight: false,
  } satisfies TxnWork;
  renewBudget(caller, ctx);
  sendBatches(caller, host, ctx);
}

export function onUnlocked(caller: TxnCaller, index: number, host: TxnHost, ctx: ActorContext): void {
  const work = withItem(workOf(caller), index, { state: 'done' });
  caller.work = work;
  if (allDone(work)) host.sleep(caller, PAUSE_AFTER_DEADLOCK_US, ctx);
  else sendBatches(caller, host, ctx);
}

/** Retries a statement that has released its locks. If it is the transaction's first, the primary key is locked first again. */
export function lockAgain(caller: TxnCaller, host: TxnHost, ctx: ActorContext): void {
  const work = workOf(caller);
  const earlier = earlierKeys(caller, host);
  caller.work = {
    ...work,
    isUnlocking: false,
    queue: work.mutations.slice(earlier),
    values: work.values.map((value, i) => (i < earlier ? value : null)),
    locks: earlier === 0 ? 'none' : work.locks,
  } satisfies TxnWork;
  onLockConflict(caller, host, ctx);
}

/** Repeats the statement at a new for-update ts. Returns true if it already has all its locks. */
export function onForUpdateTs(caller: TxnCaller, forUpdateTs: Ts, host: TxnHost, ctx: ActorContext): boolean {
  caller.work = { ...workOf(caller), phase: 'lock', forUpdateTs } satisfies TxnWork;
  renewBudget(caller, ctx);
  const { startTs, queue, mutations, values } = workOf(caller);
  if (queue.length > 0) {
    sendBatches(caller, host, ctx);
    return false;
  }
  // Fair locking already returned the value with the lock. Trace the read at that lock's ts, since the lock may have been lost afterwards.
  const { key, lockTs = forUpdateTs } = must(mutations.at(-1), 'the key of the statement');
  host.trace(
    caller,
    { type: 'read', startTs, forUpdateTs: lockTs, keys: [key], values: values.slice(-1) },
    ctx,
  );
  return true;
}

/** Adds the lock's for-update ts to each write whose key was locked with fair locking, so that the store can verify that lock. */
export function withLockTs(writes: readonly TxnWrite[], { mutations }: TxnWork): readonly TxnWrite[] {
  const lockTsOf = new Map(mutations.map(({ key, lockTs }) => [key, lockTs]));
  return writes.map((write) => {
    const lockTs = lockTsOf.get(write.key);
    return lockTs === undefined ? write : { ...write, lockTs };
  });
}

import { US_PER_MS } from '../../../model/time.ts';
import { physicalMs, TS_ZERO } from '../../../model/ts.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { KvCheckSecondaryLocksResponse, KvCheckTxnStatusResponse, LockInfo } from '../../tikv/msg.ts';
import { backoffUs } from '../backoff.ts';
import type { TxnCaller, TxnHost } from './host.ts';
import {
  beginResolution,
  onSecondary as secondaryAnswered,
  onStatus as statusAnswered,
  onKeyResolved as keyTold,
} from './lock-resolution.ts';
import type { Step } from './lock-resolution.ts';
import { nowTs, send, workOf } from './send.ts';
import { withItem } from './work.ts';
import type { TxnWork } from './work.ts';

/**
 * Handles the locks that block a transaction:
 *
 *     KeyIsLocked ─▶ resolve ─┬─ ended, and its locks are resolved ─▶ try again
 *                             ├─ alive, pushed above this reader's ts ─▶ bypass the lock
 *                             └─ alive ─▶ sleep, unless the blocked request is for a pessimistic lock ─▶ try again
 */

/** The next step for a blocked key: wait for a response or timer, retry the key, or give up at the deadline. */
export type Next = 'wait' | 'retry' | 'late';

/** Starts to resolve the locks of the first lock's transaction. Locks of other transactions are left to the next attempt. */
export function onLocksEncountered(
  caller: TxnCaller,
  index: number,
  locks: readonly [LockInfo, ...LockInfo[]],
  host: TxnHost,
  ctx: ActorContext,
): void {
  const work = workOf(caller);
  const [lock] = locks;
  host.trace(caller, { type: 'blocked', key: lock.key, lockTs: lock.startTs }, ctx);
  caller.work = withItem(work, index, { state: 'blocked' });
  const { resolution, requests } = beginResolution(
    lock,
    work.phase === 'read' ? work.startTs : TS_ZERO,
    nowTs(work, ctx),
  );
  const keys = locks
    .filter(({ startTs, isPessimistic }) => startTs === lock.startTs && isPessimistic === lock.isPessimistic)
    .map(({ key }) => key);
  applyResolutionStep(
    caller,
    index,
    { resolution: { ...resolution, keys, clearsRegion: work.phase !== 'read' }, requests },
    host,
    ctx,
  );
}

export function onStatus(
  caller: TxnCaller,
  index: number,
  status: KvCheckTxnStatusResponse,
  host: TxnHost,
  ctx: ActorContext,
): Next {
  const work = workOf(caller);
  const resolution = work.items[index]?.resolution ?? null;
  if (resolution === null) return 'wait';
  const step = statusAnswered(resolution, status, nowTs(work, ctx));
  if (step !== null) {
    applyResolutionStep(caller, index, step, host, ctx);
    return 'wait';
  }
  // Retry without a backoff, because a request for a pessimistic lock waits at the store.
  if (work.phase === 'lock') return 'retry';
  // TxnNotFound: the primary is not there yet.
  ctx.sometimes('txn.primary-not-there-yet', status.lock === null);
  if (status.lock === null) return sleepOnLock(caller, index, resolution.lock, host, ctx);
  if (work.phase === 'read' && status.action === 'MinCommitTsPushed') {
    caller.work = { ...work, bypass: [...work.bypass, status.lock.startTs] } satisfies TxnWork;
    return 'retry';
  }
  return sleepOnLock(caller, index, status.lock, host, ctx);
}

export function onSecondary(
  caller: TxnCaller,
  index: number,
  answer: KvCheckSecondaryLocksResponse,
  host: TxnHost,
  ctx: ActorContext,
): void {
  const resolution = workOf(caller).items[index]?.resolution ?? null;
  ctx.sometimes('txn.async-commit-recovered');
  if (resolution !== null)
    applyResolutionStep(caller, index, secondaryAnswered(resolution, answer), host, ctx);
}

export function onKeyResolved(caller: TxnCaller, index: number): Next {
  const work = workOf(caller);
  const previousResolution = work.items[index]?.resolution ?? null;
  if (previousResolution === null) return 'wait';
  const resolution = keyTold(previousResolution);
  caller.work = withItem(work, index, { resolution });
  return resolution.pendingResponses === 0 ? 'retry' : 'wait';
}

/** Stores the new state of a lock's resolution, and sends its requests. */
function applyResolutionStep(
  caller: TxnCaller,
  index: number,
  { resolution, requests }: Step,
  host: TxnHost,
  ctx: ActorContext,
): void {
  const { lock, phase, commitTs } = resolution;
  if (phase === 'resolving') {
    ctx.sometimes('txn.lock-committed-by-other', commitTs !== TS_ZERO);
    ctx.sometimes('txn.lock-rolled-back-by-other', commitTs === TS_ZERO);
    host.trace(caller, { type: 'resolved', key: lock.key, lockTs: lock.startTs, commitTs }, ctx);
  }
  caller.work = withItem(workOf(caller), index, { resolution });
  for (const { key, body } of requests) send(caller, index, key, body, host, ctx);
}

/** Backs off before retrying a locked key, at most until the lock expires. */
function sleepOnLock(
  caller: TxnCaller,
  index: number,
  lock: LockInfo,
  host: TxnHost,
  ctx: ActorContext,
): Next {
  const work = workOf(caller);
  const backoffKind = work.phase === 'read' ? 'txnLockFast' : 'txnLock';
  const ttlLeftMs = Math.max(0, physicalMs(lock.startTs) + lock.ttlMs - physicalMs(nowTs(work, ctx))) + 1;
  const waitUs = Math.min(
    ttlLeftMs * US_PER_MS,
    backoffUs(backoffKind, work.waits, host.client, ctx.rng('client/backoff')),
  );
  if (ctx.monotonicUs() + waitUs >= caller.deadlineUs) return 'late';
  caller.work = withItem({ ...work, waits: work.waits + 1 }, index, { state: 'asleep' });
  host.sleep(caller, waitUs, ctx);
  return 'wait';
}

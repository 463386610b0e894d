import { must } from '../../../base/assert.ts';
import { encodeRawKey } from '../../../model/key.ts';
import { rangeContains } from '../../../model/region.ts';
import type { KeyRange } from '../../../model/region.ts';
import { TS_ZERO } from '../../../model/ts.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import { renewBudget } from './budget.ts';
import type { TxnCaller, TxnHost, TxnWrite } from './host.ts';
import { lockRequest } from './lock-request.ts';
import { send, workOf } from './send.ts';
import type { KvBody } from './send.ts';
import { KEY_BYTES, mutationBytes } from './sizes.ts';
import { withItem } from './work.ts';
import type { Item, TxnWork } from './work.ts';

/**
 * Sends the keys of a phase in batches, each for one Region (client-go: txnkv/transaction/2pc.go, doActionOnGroupMutations).
 *
 *     queue ──up to txn.batch-bytes──▶ batch ──up to txn.commit-concurrency at once──▶ store
 *       ▲                                │
 *       └── keys beyond its Region ──────┘
 */

/** Begins a phase that sends every key of the transaction. */
export function beginPhase(
  caller: TxnCaller,
  phase: TxnWork['phase'],
  host: TxnHost,
  ctx: ActorContext,
): void {
  const work = workOf(caller);
  caller.work = { ...work, phase, items: [], queue: work.mutations } satisfies TxnWork;
  renewBudget(caller, ctx);
  sendBatches(caller, host, ctx);
}

export function sendBatches(caller: TxnCaller, host: TxnHost, ctx: ActorContext): void {
  for (let work = workOf(caller); mayBeginBatch(work, host, ctx); work = workOf(caller)) {
    const { items, queue } = work;
    const writes = queue.slice(0, batchLength(work, ctx));
    const batch: Item = { key: must(writes[0], 'key').key, writes, state: 'open', resolution: null };
    caller.work = { ...work, items: [...items, batch], queue: queue.slice(writes.length) } satisfies TxnWork;
    sendItem(caller, items.length, host, ctx);
  }
}

/**
 * Splits a batch that extends beyond `range`, the Region of its first key. The batch was formed before the route was known, or before a
 * split.
 */
export function regroup(
  caller: TxnCaller,
  index: number,
  range: KeyRange,
  host: TxnHost,
  ctx: ActorContext,
): void {
  const work = workOf(caller);
  const { writes } = must(work.items[index], 'batch');
  const isInside = ({ key }: TxnWrite) => rangeContains(range, encodeRawKey(key));
  ctx.sometimes('txn.one-pc-divided', isOnePc(work, writes));
  const queue = [...writes.filter((each) => !isInside(each)), ...work.queue];
  caller.work = withItem({ ...work, queue }, index, { writes: writes.filter(isInside) });
  sendItem(caller, index, host, ctx);
  sendBatches(caller, host, ctx);
}

export function sendItem(caller: TxnCaller, index: number, host: TxnHost, ctx: ActorContext): void {
  const work = workOf(caller);
  const item = must(work.items[index], 'item');
  const body =
    work.phase === 'lock'
      ? lockRequest(work, item, host, ctx)
      : requestOf(work, item, host.planOf(caller).source);
  if (body !== null) send(caller, index, item.key, body, host, ctx);
}

/** True if this batch is sent as a one-phase commit. */
export function isOnePc({ phase, options, mutations }: TxnWork, writes: readonly TxnWrite[]): boolean {
  return phase === 'prewrite' && options.onePc && writes.length === mutations.length;
}

function mayBeginBatch(work: TxnWork, host: TxnHost, ctx: ActorContext): boolean {
  const { phase, items, queue, locks, isUnlocking } = work;
  if (queue.length === 0) return false;
  // The first batch has the primary, and its commit decides the transaction (R-TXN-PRIMARY-FIRST).
  if (phase === 'commit' && host.primaryFirst) return items.length === 0;
  // Lock the primary first, because another client that meets one of this transaction's other locks checks the primary.
  if (phase === 'lock' && locks === 'none' && !isUnlocking) return items.length === 0;
  return !ctx.reaches('txn.commit-concurrency', items.filter(({ state }) => state !== 'done').length);
}

/** Returns the number of queued keys in the next batch, which ends once it reaches the size limit. Values count only in prewrites. */
function batchLength({ phase, queue }: TxnWork, ctx: ActorContext): number {
  let bytes = 0;
  for (const [length, write] of queue.entries()) {
    if (ctx.reaches('txn.batch-bytes', bytes)) return length;
    bytes += phase === 'prewrite' ? mutationBytes(write) : KEY_BYTES;
  }
  return queue.length;
}

function requestOf(work: TxnWork, { key, writes }: Item, source: number | undefined): KvBody | null {
  const { phase, startTs, commitTs, bypass, mutations, minCommitTs, ttlMs, forUpdateTs } = work;
  const keys = writes.map((write) => write.key);
  switch (phase) {
    case 'read':
      return { kind: 'kv.get', key, ts: startTs, bypass };
    case 'prewrite': {
      const { asyncCommit } = work.options;
      const primary = must(mutations[0], 'primary').key;
      const secondaries = asyncCommit && key === primary ? mutations.slice(1).map((each) => each.key) : [];
      return {
        kind: 'kv.prewrite',
        startTs,
        primary,
        mutations: writes,
        ttlMs,
        minCommitTs,
        asyncCommit,
        secondaries,
        source,
        forUpdateTs,
        onePc: isOnePc(work, writes),
      };
    }
    case 'commit':
    case 'secondaries':
      return {
        kind: 'kv.commit',
        keys,
        startTs,
        commitTs,
        sourceTs: writes.map(({ sourceTs = TS_ZERO }) => sourceTs),
      };
    case 'rollback':
    case 'release':
    case 'cleanup':
      return { kind: work.locks === 'prewritten' ? 'kv.rollback' : 'kv.pessimistic-rollback', keys, startTs };
    case 'start-ts':
    case 'idle':
    case 'lock':
    case 'for-update-ts':
    case 'min-commit-ts':
    case 'commit-ts':
      return null;
  }
}

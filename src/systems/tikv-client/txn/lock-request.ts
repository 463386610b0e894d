import { must } from '../../../base/assert.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { TxnHost } from './host.ts';
import { ageMs } from './send.ts';
import type { KvBody } from './send.ts';
import type { Item, TxnWork } from './work.ts';

/** Returns the time in µs for which the statement may still wait for locks. */
export function lockWaitLeftUs({ waitsSinceUs }: TxnWork, host: TxnHost, ctx: ActorContext): number {
  const nowUs = ctx.monotonicUs();
  return must(host.txn, 'settings of transactions').lockWaitTimeoutUs - (nowUs - (waitsSinceUs ?? nowUs));
}

/** Returns the request that locks a batch of the current statement's keys, or that unlocks them after a deadlock. */
export function lockRequest(work: TxnWork, { writes }: Item, host: TxnHost, ctx: ActorContext): KvBody {
  const keys = writes.map(({ key }) => key);
  if (work.isUnlocking)
    return { kind: 'kv.pessimistic-rollback', keys, startTs: work.startTs, forUpdateTs: work.forUpdateTs };
  return {
    kind: 'kv.pessimistic-lock',
    keys,
    primary: must(work.mutations[0], 'primary').key,
    startTs: work.startTs,
    forUpdateTs: must(work.forUpdateTs, 'for-update ts'),
    ttlMs: work.options.lockTtlMs + ageMs(work, ctx),
    isFirstLock: work.mutations.length === 1,
    ...(work.isFair && { isFair: true }),
    // The response must arrive before the call times out, or the client would mark the store unreachable.
    waitUs: Math.max(0, Math.min(lockWaitLeftUs(work, host, ctx), Math.floor(host.client.rpcTimeoutUs / 2))),
  };
}

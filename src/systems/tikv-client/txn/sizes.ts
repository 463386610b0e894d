import { MIB } from '../../../model/settings/setting.ts';
import { simulatedSizeOf } from '../../../model/value.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { Mutation } from '../../tikv/msg.ts';
import type { TxnPlan } from './host.ts';

/** What follows from the size of a transaction (client-go: txnkv/transaction/2pc.go). */

/** A record key as TiDB encodes it: `t`, the table id, `_r` and the handle. */
export const KEY_BYTES = 19;

const TTL_MS_PER_ROOT_MIB = 6_000;
const TTL_MAX_MS = 20_000;
/** `ttl-refreshed-txn-size`. */
const HEARTBEATS_ABOVE_BYTES = 32 * MIB;

export type CommitOptions = Pick<TxnPlan, 'lockTtlMs' | 'asyncCommit' | 'keepAlive'> & {
  readonly onePc: boolean;
};

export function mutationBytes({ value }: Mutation): number {
  return KEY_BYTES + simulatedSizeOf(value);
}

export function totalBytes(mutations: readonly Mutation[]): number {
  return mutations.reduce((sum, each) => sum + mutationBytes(each), 0);
}

/**
 * A large transaction gets a longer TTL, sends heartbeats unasked, and commits in two phases, since its primary cannot list all its keys.
 * One phase takes a single batch, and whether that has a single Region shows only when it is sent.
 */
export function commitOptions(
  plan: Pick<TxnPlan, keyof CommitOptions>,
  mutations: readonly Mutation[],
  ctx: Pick<ActorContext, 'limit' | 'reaches'>,
): CommitOptions {
  const bytes = totalBytes(mutations);
  const bySizeMs = bytes < ctx.limit('txn.batch-bytes') ? 0 : TTL_MS_PER_ROOT_MIB * Math.sqrt(bytes / MIB);
  return {
    lockTtlMs: Math.max(plan.lockTtlMs, Math.min(TTL_MAX_MS, Math.floor(bySizeMs))),
    asyncCommit: plan.asyncCommit && !ctx.reaches('txn.async-keys', mutations.length - 1),
    onePc: plan.onePc === true && totalBytes(mutations.slice(0, -1)) < ctx.limit('txn.batch-bytes'),
    keepAlive: plan.keepAlive || bytes > HEARTBEATS_ABOVE_BYTES,
  };
}

import { MIB } from '../../../model/settings/setting.ts';
import { simulatedSizeOf } from '../../../model/value.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { Mutation } from '../../tikv/msg.ts';
import type { TxnPlan } from './host.ts';

/** The commit options that depend on a transaction's size (client-go: txnkv/transaction/2pc.go). */

/** The size of a record key as TiDB encodes it: `t`, the table id, `_r` and the handle. */
export const KEY_BYTES = 19;

const TTL_MS_PER_ROOT_MIB = 6_000;
const TTL_MAX_MS = 20_000;
/** The size above which a transaction always sends heartbeats (`ttl-refreshed-txn-size`). */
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
 * Returns the commit options for a transaction's size. A large one gets a longer TTL, always sends heartbeats, and cannot use async commit,
 * since its primary cannot list all its keys. One-phase commit needs a single batch; whether that is in one Region is known only when it is
 * sent.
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

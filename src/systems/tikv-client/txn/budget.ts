import { US_PER_S } from '../../../model/time.ts';
import type { TxnPhase } from '../../../model/txn.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { TxnCaller, TxnHost } from './host.ts';
import { workOf } from './send.ts';

/**
 * The retry budget of each phase, as a multiple of the limit `client.op-seconds`. With that limit at 40 s, these are client-go's budgets:
 * 30 s for a timestamp, 80 s for a prewrite or a commit, and 40 s for the rest (client-go: txnkv/transaction/2pc.go, times
 * `BackOffWeight`).
 */
const BUDGET_BY_PHASE: Readonly<Record<TxnPhase, number>> = {
  'start-ts': 0.75,
  'for-update-ts': 0.75,
  'min-commit-ts': 0.75,
  'commit-ts': 0.75,
  prewrite: 2,
  commit: 2,
  secondaries: 2,
  idle: 1,
  read: 1,
  lock: 1,
  release: 1,
  rollback: 1,
  cleanup: 1,
};

/** Resets a transaction's deadline to the full retry budget of its current phase. An infinite deadline stays infinite. */
export function renewBudget(caller: TxnCaller, ctx: ActorContext): void {
  if (caller.deadlineUs === Infinity) return;
  const seconds = BUDGET_BY_PHASE[workOf(caller).phase] * ctx.limit('client.op-seconds');
  caller.deadlineUs = ctx.monotonicUs() + seconds * US_PER_S;
}

/** Asks PD for the timestamp that the transaction's current phase waits for. */
export function askTs(caller: TxnCaller, host: TxnHost, ctx: ActorContext): void {
  renewBudget(caller, ctx);
  host.askTs(caller, ctx);
}

import { unreachable } from '../../../base/assert.ts';
import { ruleOn } from '../../../model/config.ts';
import type { ClientConfig, TxnConfig } from '../../../model/config.ts';
import { readableValue } from '../../../model/table-row.ts';
import { type Ts, TS_ZERO } from '../../../model/ts.ts';
import type { ConsoleAnswer } from '../../../model/words/clients.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { CallSpec } from '../../tikv-client/call.ts';
import { renewBudget } from '../../tikv-client/txn/budget.ts';
import type { TxnOutcome, TxnHost, TxnEvent, TxnPlan, TxnWrite } from '../../tikv-client/txn/host.ts';
import { workOf } from '../../tikv-client/txn/send.ts';
import { transaction } from '../../tikv-client/txn/transaction.ts';
import { waitsForTs } from '../../tikv-client/txn/work.ts';
import type { OperationHost, OperationKind } from '../operation.ts';
import type { Slot } from '../slot.ts';
import { answerStatement, enqueue, scriptOf, skipStatement, takeStatement } from './named-txn.ts';
import { answerToUpdate, mayWrite, mutationsOf } from './txn-program.ts';
import type { Statement, TxnSpec } from './txn-program.ts';
import { abortReasonOf } from '../../../model/txn.ts';

/**
 * The operation that runs a transaction, for a workload or for the user. The TiKV client runs the commit protocol. This operation supplies
 * what to read and write, and traces the transaction.
 */
export const txn: OperationKind = {
  writeOf: (slot) => (mayWrite(specOf(slot)) ? { op: 'txn', key: specOf(slot).reads[0] ?? '' } : null),
  awaitedKey: (slot) => {
    const work = workOf(slot);
    const item = waitsForTs(work) ? undefined : work.items.find(({ state }) => state !== 'done');
    return item?.resolution?.lock.key ?? item?.key ?? null;
  },
  begin: (slot, host, ctx) => {
    const { request } = slot;
    const name = scriptOf(slot)?.name;
    if (name !== undefined)
      ctx.trace({ kind: 'txn.statement', client: host.process, request, txn: name, statement: 'begin' });
    transaction.begin(slot, new WorkloadTxn(host), ctx);
  },
  onTs: (slot, ts, host, ctx) => transaction.onTs(slot, ts, new WorkloadTxn(host), ctx),
  onAnswer: (slot, call, answer, host, ctx) =>
    transaction.onAnswer(slot, call, answer, new WorkloadTxn(host), ctx),
  onGaveUp: (slot, call, error, host, ctx) =>
    transaction.onGaveUp(slot, call, error, new WorkloadTxn(host), ctx),
  onSpansRegions: (slot, call, range, host, ctx) =>
    transaction.onSpansRegions(slot, call, range, new WorkloadTxn(host), ctx),
  onNoTs: (slot, error, host, ctx) => transaction.onNoTs(slot, error, new WorkloadTxn(host), ctx),
  onWake: (slot, host, ctx) => transaction.onWake(slot, new WorkloadTxn(host), ctx),
};

/** Handles the application's next statement for a named transaction. */
export function onStatement(
  slot: Slot,
  { statement, typed }: { readonly statement: Statement; readonly typed: string },
  host: OperationHost,
  ctx: ActorContext,
): void {
  enqueue(slot, statement, typed);
  if (slot.isIdle && takeStatement(slot, host, ctx)) transaction.resume(slot, new WorkloadTxn(host), ctx);
}

class WorkloadTxn implements TxnHost {
  constructor(private readonly host: OperationHost) {}

  get client(): ClientConfig {
    return this.host.client;
  }

  get txn(): TxnConfig | undefined {
    return this.host.txn;
  }

  get primaryFirst(): boolean {
    return ruleOn(this.host.rules, 'R-TXN-PRIMARY-FIRST');
  }

  get repeatsWithFreshTs(): boolean {
    return ruleOn(this.host.rules, 'R-FAIR-FRESH-TS');
  }

  planOf(slot: Slot): TxnPlan {
    return specOf(slot);
  }

  writesOf(slot: Slot, values: readonly (string | null)[]): readonly TxnWrite[] {
    return mutationsOf(specOf(slot), values, slot.request);
  }

  call(slot: Slot, spec: CallSpec, ctx: ActorContext): void {
    this.host.call(slot, spec, ctx);
  }

  cancel(slot: Slot): void {
    this.host.cancel(slot);
  }

  askTs(slot: Slot, ctx: ActorContext): void {
    this.host.askTs(slot, ctx);
  }

  sleep(slot: Slot, us: number, ctx: ActorContext): void {
    this.host.sleep(slot, us, ctx);
  }

  background(slot: Slot, ctx: ActorContext): Slot {
    return this.host.background(slot, ctx);
  }

  end(slot: Slot, how: TxnOutcome, ctx: ActorContext): void {
    const script = slot.isBackground ? null : scriptOf(slot);
    if (script !== null) {
      answerStatement(slot, ['answer.txn-committed', TS_ZERO, null], this.host, ctx);
      for (const { typed } of script.queue)
        skipStatement(script.name, typed, slot.request, this.host.process, ctx);
    }
    this.host.end(slot, how, ctx);
  }

  /** Answers the current statement of a named transaction, and starts the next one if one is queued. */
  private finishStatement(slot: Slot, startTs: Ts, ctx: ActorContext): void {
    const { host } = this;
    const script = scriptOf(slot);
    const answer: ConsoleAnswer =
      script === null || script.updates.length === 0
        ? ['answer.txn-begun', startTs]
        : answerToUpdate(script, specOf(slot).reads, workOf(slot).values);
    answerStatement(slot, answer, host, ctx);
    ctx.report({ is: 'write-ended', request: slot.request, how: 'acked' });
    if (takeStatement(slot, host, ctx)) transaction.resume(slot, this, ctx);
  }

  trace(slot: Slot, event: TxnEvent, ctx: ActorContext): void {
    const { host } = this;
    const { process: client } = host;
    const { request } = slot;
    const { mode, purpose: says } = specOf(slot);
    const script = scriptOf(slot);
    switch (event.type) {
      case 'begun': {
        const { startTs } = event;
        ctx.trace({
          kind: 'txn.begun',
          client,
          request,
          startTs,
          says,
          ...(mode === 'pessimistic' && { mode }),
        });
        return;
      }
      case 'read': {
        const { startTs, forUpdateTs, keys } = event;
        const values = keys.map((key, i) => readableValue(key, event.values[i] ?? null));
        if (forUpdateTs === null) ctx.trace({ kind: 'txn.read', client, request, startTs, keys, values });
        else ctx.trace({ kind: 'txn.read-for-update', client, request, startTs, forUpdateTs, keys, values });
        return;
      }
      case 'idle':
        return this.finishStatement(slot, event.startTs, ctx);
      case 'answered': {
        const isAdvancing = script !== null && event.progress === 'made';
        // Extend the deadline, which is meant to bound the retries of a TiKV request, not a lock wait or a long statement.
        if (isAdvancing || event.progress === 'lock-wait') renewBudget(slot, ctx);
        if (isAdvancing) ctx.report({ is: 'write-advanced', request });
        return;
      }
      case 'committing':
      case 'prewriting': {
        if (script === null && mode !== 'pessimistic') return;
        const eventFields = { client, request, startTs: event.startTs };
        ctx.trace(
          event.type === 'committing'
            ? { kind: 'txn.committing', ...eventFields, keys: event.keys }
            : { kind: 'txn.prewriting', ...eventFields },
        );
        return;
      }
      case 'committed': {
        const { startTs, commitTs, keys, protocol } = event;
        const latencyUs = ctx.monotonicUs() - slot.invokedAtUs + (script?.busyUs ?? 0);
        ctx.trace({ kind: 'txn.committed', client, request, startTs, commitTs, keys, latencyUs, protocol });
        answerStatement(slot, ['answer.txn-committed', commitTs, protocol], host, ctx);
        ctx.report({ is: 'write-ended', request, how: 'acked' });
        return;
      }
      case 'conflict': {
        const { startTs, error, isRetried } = event;
        ctx.trace({ kind: 'txn.aborted', client, request, startTs, error });
        const isUserRollback = error[0] === 'failure.rolled-back';
        answerStatement(
          slot,
          isUserRollback ? ['answer.txn-rolled-back'] : ['answer.txn-failed', error],
          host,
          ctx,
        );
        // An application retries after a conflict or a deadlock, so these count as aborts. A lock timeout counts as a failure.
        const outcome = abortReasonOf(error) === 'lockTimeout' ? 'failed' : 'aborted';
        ctx.report(
          isRetried ? { is: 'write-restarted', request } : { is: 'write-ended', request, how: outcome },
        );
        return;
      }
      case 'aborted':
      case 'unknown': {
        const { startTs, error, type } = event;
        ctx.trace({ kind: `txn.${type}`, client, request, startTs, error });
        answerStatement(
          slot,
          [type === 'unknown' ? 'answer.unknown' : 'answer.txn-failed', error],
          host,
          ctx,
        );
        return;
      }
      case 'blocked': {
        const { key, lockTs } = event;
        ctx.trace({ kind: 'txn.blocked', client, request, key, lockTs, error: 'KeyIsLocked' });
        return;
      }
      case 'resolved': {
        const { key, lockTs, commitTs } = event;
        ctx.trace({ kind: 'txn.resolved', client, request, key, lockTs, commitTs });
        return;
      }
      default:
        unreachable(event);
    }
  }
}

function specOf(slot: Slot): TxnSpec {
  return slot.spec as TxnSpec;
}

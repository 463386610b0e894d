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
import type { ClientThread } from '../client-thread.ts';
import { answerStatement, enqueue, scriptOf, skipStatement, takeStatement } from './named-txn.ts';
import { answerToUpdate, mayWrite, mutationsOf } from './txn-program.ts';
import type { Statement, TxnSpec } from './txn-program.ts';
import { abortReasonOf } from '../../../model/txn.ts';

/**
 * The operation that runs a transaction, for a workload or for the user. The TiKV client runs the commit protocol. This operation supplies
 * what to read and write, and traces the transaction.
 */
export const txn: OperationKind = {
  writeOf: (thread) => (mayWrite(specOf(thread)) ? { op: 'txn', key: specOf(thread).reads[0] ?? '' } : null),
  awaitedKey: (thread) => {
    const work = workOf(thread);
    const item = waitsForTs(work) ? undefined : work.items.find(({ state }) => state !== 'done');
    return item?.resolution?.lock.key ?? item?.key ?? null;
  },
  begin: (thread, host, ctx) => {
    const { request } = thread;
    const name = scriptOf(thread)?.name;
    if (name !== undefined)
      ctx.trace({ kind: 'txn.statement', client: host.process, request, txn: name, statement: 'begin' });
    transaction.begin(thread, new WorkloadTxn(host), ctx);
  },
  onTs: (thread, ts, host, ctx) => transaction.onTs(thread, ts, new WorkloadTxn(host), ctx),
  onHeartbeatTs: (thread, startTs, host, ctx) =>
    transaction.onHeartbeatTs(thread, startTs, new WorkloadTxn(host), ctx),
  onAnswer: (thread, call, answer, host, ctx) =>
    transaction.onAnswer(thread, call, answer, new WorkloadTxn(host), ctx),
  onGaveUp: (thread, call, error, host, ctx) =>
    transaction.onGaveUp(thread, call, error, new WorkloadTxn(host), ctx),
  onSpansRegions: (thread, call, range, host, ctx) =>
    transaction.onSpansRegions(thread, call, range, new WorkloadTxn(host), ctx),
  onNoTs: (thread, error, host, ctx) => transaction.onNoTs(thread, error, new WorkloadTxn(host), ctx),
  onWake: (thread, host, ctx) => transaction.onWake(thread, new WorkloadTxn(host), ctx),
};

/** Handles the application's next statement for a named transaction. */
export function onStatement(
  thread: ClientThread,
  { statement, typed }: { readonly statement: Statement; readonly typed: string },
  host: OperationHost,
  ctx: ActorContext,
): void {
  enqueue(thread, statement, typed);
  if (thread.isIdle && takeStatement(thread, host, ctx))
    transaction.resume(thread, new WorkloadTxn(host), ctx);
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

  planOf(thread: ClientThread): TxnPlan {
    return specOf(thread);
  }

  writesOf(thread: ClientThread, values: readonly (string | null)[]): readonly TxnWrite[] {
    return mutationsOf(specOf(thread), values, thread.request);
  }

  call(thread: ClientThread, spec: CallSpec, ctx: ActorContext): void {
    this.host.call(thread, spec, ctx);
  }

  cancel(thread: ClientThread): void {
    this.host.cancel(thread);
  }

  askTs(thread: ClientThread, ctx: ActorContext): void {
    this.host.askTs(thread, ctx);
  }

  askHeartbeatTs(thread: ClientThread, startTs: Ts, ctx: ActorContext): void {
    this.host.askHeartbeatTs(thread, startTs, ctx);
  }

  sleep(thread: ClientThread, us: number, ctx: ActorContext): void {
    this.host.sleep(thread, us, ctx);
  }

  background(thread: ClientThread, ctx: ActorContext): ClientThread {
    return this.host.background(thread, ctx);
  }

  end(thread: ClientThread, how: TxnOutcome, ctx: ActorContext): void {
    const script = thread.isBackground ? null : scriptOf(thread);
    if (script !== null) {
      answerStatement(thread, ['answer.txn-committed', TS_ZERO, null], this.host, ctx);
      for (const { typed } of script.queue)
        skipStatement(script.name, typed, thread.request, this.host.process, ctx);
    }
    this.host.end(thread, how, ctx);
  }

  /** Answers the current statement of a named transaction, and starts the next one if one is queued. */
  private finishStatement(thread: ClientThread, startTs: Ts, ctx: ActorContext): void {
    const { host } = this;
    const script = scriptOf(thread);
    const answer: ConsoleAnswer =
      script === null || script.updates.length === 0
        ? ['answer.txn-begun', startTs]
        : answerToUpdate(script, specOf(thread).reads, workOf(thread).values);
    answerStatement(thread, answer, host, ctx);
    ctx.report({ is: 'write-ended', request: thread.request, how: 'acked' });
    if (takeStatement(thread, host, ctx)) transaction.resume(thread, this, ctx);
  }

  trace(thread: ClientThread, event: TxnEvent, ctx: ActorContext): void {
    const { host } = this;
    const { process: client } = host;
    const { request } = thread;
    const { mode, purpose: says } = specOf(thread);
    const script = scriptOf(thread);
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
        return this.finishStatement(thread, event.startTs, ctx);
      case 'answered': {
        const isAdvancing = script !== null && event.progress === 'made';
        // Extend the deadline, which is meant to bound the retries of a TiKV request, not a lock wait or a long statement.
        if (isAdvancing || event.progress === 'lock-wait') renewBudget(thread, ctx);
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
        const latencyUs = ctx.monotonicUs() - thread.invokedAtUs + (script?.busyUs ?? 0);
        ctx.trace({ kind: 'txn.committed', client, request, startTs, commitTs, keys, latencyUs, protocol });
        answerStatement(thread, ['answer.txn-committed', commitTs, protocol], host, ctx);
        ctx.report({ is: 'write-ended', request, how: 'acked' });
        return;
      }
      case 'conflict': {
        const { startTs, error, isRetried } = event;
        ctx.trace({ kind: 'txn.aborted', client, request, startTs, error });
        const isUserRollback = error[0] === 'failure.rolled-back';
        answerStatement(
          thread,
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
          thread,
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

function specOf(thread: ClientThread): TxnSpec {
  return thread.spec as TxnSpec;
}

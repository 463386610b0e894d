import type { KeyRange } from '../../../../model/region.ts';
import type { Ts } from '../../../../model/ts.ts';
import type { ClientFailure } from '../../../../model/words/clients.ts';
import type { ActorContext } from '../../../../sim/actor.ts';
import type { Answer, Call, CallSpec } from '../../../tikv-client/call.ts';
import type { TikvClient } from '../../../tikv-client/client.ts';
import type { TxnOutcome, TxnCaller, TxnHost, TxnPlan, TxnWrite } from '../../../tikv-client/txn/host.ts';
import { transaction } from '../../../tikv-client/txn/transaction.ts';
import type { CaptureContext } from '../../capture-context.ts';
import type { SpanScope } from '../span-sink.ts';
import { SinkHost } from './sink-host.ts';
import type { Batch } from './sink-host.ts';

/** A component that writes one transaction at a time to the downstream cluster. */
export interface TxnWriter {
  readonly tikv: TikvClient;
  readonly batch: Batch;
  readonly plan: TxnPlan;
  /** Returns the transaction's writes, given the values that its plan has read. */
  writes(values: readonly (string | null)[]): readonly TxnWrite[];
  onEnded(how: TxnOutcome, host: TxnWriterHost, context: CaptureContext): void;
}

export interface SleptTimer {
  readonly kind: 'txn.slept';
  readonly request: number;
}

export class TxnWriterHost extends SinkHost implements TxnHost {
  protected readonly part = 'txn';
  /** A sink always commits the primary key first. Turning off the rule R-TXN-PRIMARY-FIRST affects only clients of the upstream cluster. */
  readonly primaryFirst = true;

  constructor(
    context: CaptureContext,
    scope: SpanScope,
    private readonly writer: TxnWriter,
  ) {
    super(context, scope);
  }

  callerOf(): Batch {
    return this.writer.batch;
  }

  planOf(): TxnPlan {
    return this.writer.plan;
  }

  writesOf(_batch: TxnCaller, values: readonly (string | null)[]): readonly TxnWrite[] {
    return this.writer.writes(values);
  }

  call(batch: TxnCaller, spec: CallSpec, ctx: ActorContext): void {
    this.writer.tikv.call(batch, spec, this, ctx);
  }

  cancel(batch: TxnCaller): void {
    this.writer.tikv.forget(batch);
  }

  askTs(batch: TxnCaller, ctx: ActorContext): void {
    this.writer.tikv.askTs(batch.index, this, ctx);
  }

  askHeartbeatTs(batch: TxnCaller, startTs: Ts, ctx: ActorContext): void {
    this.writer.tikv.askHeartbeatTs(batch.index, startTs, this, ctx);
  }

  sleep(batch: TxnCaller, us: number): void {
    const sleepTimer: SleptTimer = { kind: 'txn.slept', request: batch.request };
    this.wake(us, sleepTimer);
  }

  /**
   * Returns null, since a sink does not roll back a failed transaction in the background. A sink has no deadline and stops only when it is
   * closed, and then the span's next sink resolves the locks that it left.
   */
  background(): null {
    return null;
  }

  /** A sink traces only the rows that it wrote, not the steps of its transactions. */
  trace(): void {}

  end(_batch: TxnCaller, how: TxnOutcome): void {
    this.writer.onEnded(how, this, this.context);
  }

  onAnswered(call: Call, answer: Answer, ctx: ActorContext): void {
    transaction.onAnswer(this.writer.batch, call, answer, this, ctx);
  }

  onGaveUp(call: Call, error: ClientFailure, ctx: ActorContext): void {
    transaction.onGaveUp(this.writer.batch, call, error, this, ctx);
  }

  onSpansRegions(call: Call, range: KeyRange, ctx: ActorContext): void {
    transaction.onSpansRegions(this.writer.batch, call, range, this, ctx);
  }

  onTs(_caller: number, ts: Ts, ctx: ActorContext): void {
    transaction.onTs(this.writer.batch, ts, this, ctx);
  }

  onHeartbeatTs(_caller: number, startTs: Ts, ctx: ActorContext): void {
    transaction.onHeartbeatTs(this.writer.batch, startTs, this, ctx);
  }

  /** Nothing to do: a transaction's batch has no deadline, so its timestamp requests are never given up. */
  onNoTs(): void {}
}

import type { AwaitedReply } from '../../../../model/awaited.ts';
import type { ProcessId } from '../../../../model/ids.ts';
import { minTs } from '../../../../model/ts.ts';
import type { Ts } from '../../../../model/ts.ts';
import type { SinkError } from '../../../../model/words/servers.ts';
import type { Message } from '../../../../sim/actor.ts';
import { awaitedLocks } from '../../../tikv-client/txn/work.ts';
import type { CdcRow } from '../../../tikv/msg.ts';
import { TikvClient } from '../../../tikv-client/client.ts';
import type { CaptureContext } from '../../capture-context.ts';
import type { SpanScope, SpanSink } from '../span-sink.ts';
import { RawSink } from './raw-sink.ts';
import { TxnSink } from './txn-sink.ts';

/** Identifies the part of the sink, raw or transactional, that a timer belongs to. */
interface PartTimer {
  readonly part: 'raw' | 'txn';
}

/**
 * The sink for a downstream TiKV cluster. It writes raw rows as TiKV-CDC does, and table rows in transactions. A span may have both, since
 * nothing upstream keeps them apart.
 */
export class TikvSink implements SpanSink {
  private constructor(
    private readonly raw: RawSink,
    private readonly txn: TxnSink,
  ) {}

  static begin(scope: SpanScope, startTs: Ts, { env }: CaptureContext): TikvSink {
    const client = (): TikvClient =>
      new TikvClient(env.recoveryPdMembers ?? [env.recoveryPd], env.config.client);
    return new TikvSink(
      new RawSink(scope, startTs, env.config.ticdc.sinkWorkers, client()),
      new TxnSink(scope, startTs, client()),
    );
  }

  get failure(): SinkError | null {
    return this.raw.failure;
  }

  get inFlight(): number {
    return this.raw.inFlight + this.txn.inFlight;
  }

  get queued(): number {
    return this.raw.queued + this.txn.queued;
  }

  get unanswered(): number {
    return this.raw.unanswered + this.txn.unanswered;
  }

  get awaited(): readonly AwaitedReply[] {
    return [...this.raw.tikv.awaited(), ...awaitedLocks(this.txn.batch.work), ...this.txn.tikv.awaited()];
  }

  checkpoint(context: CaptureContext): Ts {
    return minTs(this.raw.checkpoint(context), this.txn.checkpoint(context));
  }

  enqueue(row: CdcRow, context: CaptureContext): void {
    if (row.startTs === undefined) this.raw.enqueue(row, context);
    else this.txn.enqueue(row);
  }

  mark(ts: Ts, context: CaptureContext): void {
    this.txn.mark(ts);
    this.raw.mark(ts, context);
  }

  tick(context: CaptureContext): void {
    this.txn.tick(context);
    this.raw.tick(context);
  }

  receive(from: ProcessId, message: Message, context: CaptureContext): boolean {
    return this.raw.receive(from, message, context) || this.txn.receive(from, message, context);
  }

  timer(due: object, context: CaptureContext): void {
    const { part, ...innerTimer } = due as PartTimer;
    if (part === 'raw') this.raw.timer(innerTimer, context);
    else this.txn.timer(innerTimer, context);
  }

  disconnected(peer: ProcessId, context: CaptureContext): void {
    this.raw.disconnected(peer, context);
    this.txn.disconnected(peer, context);
  }

  close(context: CaptureContext): void {
    this.raw.close(context);
    this.txn.close(context);
  }

  clone(): TikvSink {
    return new TikvSink(this.raw.clone(), this.txn.clone());
  }
}

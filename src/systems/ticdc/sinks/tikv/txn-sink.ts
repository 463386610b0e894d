import { must } from '../../../../base/assert.ts';
import { ruleOn } from '../../../../model/config.ts';
import type { ProcessId } from '../../../../model/ids.ts';
import type { Ts } from '../../../../model/ts.ts';
import type { ActorContext, Message } from '../../../../sim/actor.ts';
import type { CdcRow } from '../../../tikv/msg.ts';
import type { ClientTimer, TikvClient } from '../../../tikv-client/client.ts';
import type { TxnOutcome, TxnPlan, TxnWrite } from '../../../tikv-client/txn/host.ts';
import { transaction } from '../../../tikv-client/txn/transaction.ts';
import type { CaptureContext } from '../../capture-context.ts';
import type { SpanScope, SpanSink } from '../span-sink.ts';
import { R_CKPT_AFTER_FLUSH } from './raw-sink.ts';
import { Batch } from './sink-host.ts';
import { TxnWriterHost } from './txn-writer.ts';
import type { SleptTimer, TxnWriter } from './txn-writer.ts';

const R_TXN_SINK_WHOLE = 'R-TXN-SINK-WHOLE';

/**
 * The options of downstream transactions. As in client-go, the locks of a small transaction have a TTL of 3 s, in case this capture dies.
 */
const PLAN: TxnPlan = { reads: [], lockTtlMs: 3_000, asyncCommit: false, keepAlive: false };

/**
 * Writes a span's transactions to the downstream TiKV cluster, atomically and in commit ts order: rows with one commit ts upstream get one
 * commit ts downstream (TiCDC's `transaction-atomicity=table`). Several upstream transactions may share a downstream transaction, which
 * writes only the last version of each key.
 */
export class TxnSink implements SpanSink, TxnWriter {
  readonly tikv: TikvClient;
  private rows: CdcRow[] = [];
  /** Upstream rows of the transaction under way. */
  private inFlightRows: readonly CdcRow[] = [];
  batch = new Batch(0);
  private markedTs: Ts;
  private closed = false;

  constructor(
    private readonly scope: SpanScope,
    private readonly startTs: Ts,
    tikv: TikvClient,
  ) {
    this.markedTs = startTs;
    this.tikv = tikv;
  }

  get plan(): TxnPlan {
    return { ...PLAN, source: this.scope.source };
  }

  get inFlight(): number {
    return this.inFlightRows.length;
  }

  get queued(): number {
    return this.rows.length;
  }

  get unanswered(): number {
    return this.batch.calls.length;
  }

  checkpoint(context: CaptureContext): Ts {
    if (!ruleOn(context.env.rules, R_CKPT_AFTER_FLUSH)) return this.markedTs;
    const first = this.inFlightRows[0] ?? this.rows[0];
    return first === undefined ? this.markedTs : (Math.min(this.markedTs, first.ts - 1) as Ts);
  }

  enqueue(row: CdcRow): void {
    if (row.ts > this.startTs) this.rows.push(row);
  }

  mark(ts: Ts): void {
    this.markedTs = ts;
  }

  /** Begins the next transaction if there are rows to write and none is in progress. */
  tick(context: CaptureContext): void {
    const host = this.host(context);
    this.tikv.sweep(host, context.ctx);
    if (this.closed || this.inFlightRows.length > 0 || this.rows.length === 0) return;
    this.inFlightRows = this.takeBatch(context);
    this.begin(host, context.ctx);
  }

  receive(from: ProcessId, message: Message, context: CaptureContext): boolean {
    return this.tikv.receive(from, message, this.host(context), context.ctx);
  }

  timer(due: object, context: CaptureContext): void {
    const timer = due as ClientTimer | SleptTimer;
    const host = this.host(context);
    if (timer.kind !== 'txn.slept') this.tikv.timer(timer, host, context.ctx);
    else if (timer.request === this.batch.request && !this.closed)
      transaction.onWake(this.batch, host, context.ctx);
  }

  disconnected(peer: ProcessId, context: CaptureContext): void {
    this.tikv.disconnected(peer, this.host(context), context.ctx);
  }

  close(context: CaptureContext): void {
    this.closed = true;
    this.tikv.finish(this.batch, this.host(context), context.ctx);
  }

  clone(): TxnSink {
    const copy = new TxnSink(this.scope, this.startTs, this.tikv.clone());
    copy.rows = this.rows.slice();
    copy.inFlightRows = this.inFlightRows;
    copy.batch = this.batch.clone();
    copy.markedTs = this.markedTs;
    copy.closed = this.closed;
    return copy;
  }

  /** Returns the writes of the current transaction: the last version of each key, with its upstream commit ts. */
  writes(): readonly TxnWrite[] {
    const last = new Map<string, CdcRow>();
    for (const row of this.inFlightRows) last.set(row.key, row);
    return [...last.values()].map(({ key, value, ts: sourceTs }) => {
      return { op: value === null ? 'delete' : 'put', key, value, sourceTs };
    });
  }

  /**
   * Handles the end of a transaction. One that was not acknowledged is retried. Its outcome may be unknown, so it may take effect twice.
   */
  onEnded(how: TxnOutcome, host: TxnWriterHost, context: CaptureContext): void {
    if (how !== 'acked' && this.closed) return;
    this.tikv.forget(this.batch);
    if (how !== 'acked') {
      context.ctx.sometimes('sink.transaction-repeated');
      this.begin(host, context.ctx);
      return;
    }
    const { changefeed, span } = this.scope;
    const { capture } = context.env;
    for (const { key, ts } of this.inFlightRows)
      context.ctx.trace({ kind: 'sink.wrote', capture, changefeed, span, key, ts });
    this.inFlightRows = [];
  }

  private host(context: CaptureContext): TxnWriterHost {
    return new TxnWriterHost(context, this.scope, this);
  }

  private begin(host: TxnWriterHost, ctx: ActorContext): void {
    this.batch.request = host.nextRequest();
    transaction.begin(this.batch, host, ctx);
  }

  /** Takes as many whole transactions as fit into a batch. With the rule R-TXN-SINK-WHOLE off, it takes a single row. */
  private takeBatch(context: CaptureContext): readonly CdcRow[] {
    const { rows } = this;
    const limit = context.env.config.ticdc.sinkBatchEntries;
    if (!ruleOn(context.env.rules, R_TXN_SINK_WHOLE)) return this.takeRows(1);
    let count = 0;
    while (count < rows.length) {
      const { ts } = must(rows[count], 'row');
      let end = count;
      while (end < rows.length && rows[end]?.ts === ts) end++;
      if (count > 0 && end > limit) break;
      count = end;
    }
    return this.takeRows(count);
  }

  private takeRows(count: number): readonly CdcRow[] {
    const takenRows = this.rows.slice(0, count);
    this.rows = this.rows.slice(count);
    return takenRows;
  }
}

import { must } from '../../../../base/assert.ts';
import { hash32 } from '../../../../base/hash.ts';
import { ruleOn } from '../../../../model/config.ts';
import type { ProcessId } from '../../../../model/ids.ts';
import { encodeRawKey } from '../../../../model/key.ts';
import { rangeContains } from '../../../../model/region.ts';
import type { KeyRange } from '../../../../model/region.ts';
import type { Ts } from '../../../../model/ts.ts';
import type { ClientFailure } from '../../../../model/words/clients.ts';
import type { SinkError } from '../../../../model/words/servers.ts';
import type { ActorContext, Message } from '../../../../sim/actor.ts';
import type { CdcRow, Fence, RawPair, RawWrite, Unrouted } from '../../../tikv/msg.ts';
import type { Answer, Call } from '../../../tikv-client/call.ts';
import type { ClientTimer, TikvClient } from '../../../tikv-client/client.ts';
import type { CaptureContext } from '../../capture-context.ts';
import { rowBytes } from '../../row-bytes.ts';
import type { SpanScope, SpanSink } from '../span-sink.ts';
import { Batch, SinkHost } from './sink-host.ts';
import { SinkWorker } from './sink-worker.ts';
import { US_PER_S } from '../../../../model/time.ts';

const R_KEY_AFFINITY = 'R-KEY-AFFINITY';
const R_OP_ORDER = 'R-OP-ORDER';
export const R_CKPT_AFTER_FLUSH = 'R-CKPT-AFTER-FLUSH';

const REQUEST_BYTES = 64;

/** The rows of each TiKV request in a batch, indexed by the request's `spec.tag`. */
type RowsByRequest = readonly (readonly CdcRow[])[];

/**
 * Writes raw rows to a TiKV cluster, as TiKV-CDC does: several workers, each responsible for its share of the keys, with one batch in
 * flight. A batch is divided among the Regions of its keys. Delivery is at least once. A worker waits for its whole batch before it sends
 * the next, which keeps the order per key.
 */
export class RawSink implements SpanSink {
  readonly tikv: TikvClient;
  private workers: SinkWorker[] = [];
  private batches: Batch[] = [];
  private nextWorker = 0;
  private markedTs: Ts;
  private closed = false;
  private error: SinkError | null = null;

  constructor(
    private readonly scope: SpanScope,
    /** Rows at or below this ts are already downstream. */
    private readonly startTs: Ts,
    workers: number,
    tikv: TikvClient,
  ) {
    this.markedTs = startTs;
    this.tikv = tikv;
    for (let i = 0; i < workers; i++) {
      const worker = new SinkWorker();
      worker.mark(startTs);
      this.workers.push(worker);
      this.batches.push(new Batch(i));
    }
  }

  get failure(): SinkError | null {
    return this.error;
  }

  get inFlight(): number {
    return this.workers.reduce((sum, worker) => sum + worker.inFlight, 0);
  }

  get queued(): number {
    return this.workers.reduce((sum, worker) => sum + worker.queued, 0);
  }

  get unanswered(): number {
    return this.batches.reduce((sum, batch) => sum + batch.calls.length, 0);
  }

  /** Returns the lowest flushed ts of all workers (R-CKPT-AFTER-FLUSH). */
  checkpoint(context: CaptureContext): Ts {
    if (!ruleOn(context.env.rules, R_CKPT_AFTER_FLUSH)) return this.markedTs;
    let min = this.markedTs;
    for (const worker of this.workers) if (worker.flushedTs < min) min = worker.flushedTs;
    return min;
  }

  enqueue(row: CdcRow, context: CaptureContext): void {
    if (row.ts <= this.startTs) return;
    this.nextWorker = (this.nextWorker + 1) % this.workers.length;
    const index = ruleOn(context.env.rules, R_KEY_AFFINITY)
      ? hash32(row.key) % this.workers.length
      : this.nextWorker;
    must(this.workers[index], 'sink worker').enqueue(row);
  }

  mark(ts: Ts, context: CaptureContext): void {
    this.markedTs = ts;
    for (const worker of this.workers) worker.mark(ts);
    this.send(context);
  }

  tick(context: CaptureContext): void {
    this.tikv.sweep(new RawHost(context, this.scope, this), context.ctx);
    for (const worker of this.workers) worker.becomeDue();
    this.send(context);
  }

  receive(from: ProcessId, message: Message, context: CaptureContext): boolean {
    return this.tikv.receive(from, message, new RawHost(context, this.scope, this), context.ctx);
  }

  timer(due: object, context: CaptureContext): void {
    this.tikv.timer(due as ClientTimer, new RawHost(context, this.scope, this), context.ctx);
  }

  disconnected(peer: ProcessId, context: CaptureContext): void {
    this.tikv.disconnected(peer, new RawHost(context, this.scope, this), context.ctx);
  }

  close(context: CaptureContext): void {
    this.closed = true;
    const host = new RawHost(context, this.scope, this);
    for (const batch of this.batches) this.tikv.finish(batch, host, context.ctx);
  }

  batch(index: number): Batch {
    return must(this.batches[index], 'batch');
  }

  /** Sends `rows` in one TiKV request, which is split if they turn out to be in several Regions. */
  write(batch: Batch, rows: readonly CdcRow[], host: RawHost, ctx: ActorContext): void {
    const parts = (batch.work ?? []) as RowsByRequest;
    batch.work = [...parts, rows];
    const keys = rows.map((row) => encodeRawKey(row.key));
    const encodedKey = must(keys[0], 'first key');
    const spec = {
      encodedKey,
      keys,
      body: host.bodyOf(rows),
      readOnly: false,
      tag: parts.length,
      pinned: 0,
    } as const;
    this.tikv.call(batch, spec, host, ctx);
  }

  onGaveUp([why]: ClientFailure, ctx: ActorContext): void {
    // This is no failure: the sink is closed, or another capture now has the span and writes these rows.
    if (this.closed || why === 'failure.cancelled' || why === 'failure.fenced') return;
    ctx.sometimes('limit.sink.raw-seconds');
    this.error ??= ['sink.no-answer'];
  }

  onWritten(index: number, rows: number, context: CaptureContext): void {
    if (must(this.workers[index], 'sink worker').acked(rows)) this.sendNext(index, context);
  }

  clone(): RawSink {
    const copy = new RawSink(this.scope, this.startTs, 0, this.tikv.clone());
    copy.workers = this.workers.map((worker) => worker.clone());
    copy.batches = this.batches.map((batch) => batch.clone());
    copy.nextWorker = this.nextWorker;
    copy.markedTs = this.markedTs;
    copy.closed = this.closed;
    copy.error = this.error;
    return copy;
  }

  private send(context: CaptureContext): void {
    for (let index = 0; index < this.workers.length; index++) this.sendNext(index, context);
  }

  private sendNext(index: number, context: CaptureContext): void {
    if (this.closed) return;
    const { env } = context;
    const worker = must(this.workers[index], 'sink worker');
    const rows = worker.takeBatch(env.config.ticdc, ruleOn(env.rules, R_OP_ORDER));
    if (rows === null) return;
    const host = new RawHost(context, this.scope, this);
    const batch = this.batch(index);
    batch.request = host.nextRequest();
    batch.work = null;
    batch.deadlineUs = context.ctx.monotonicUs() + context.ctx.limit('sink.raw-seconds') * US_PER_S;
    this.write(batch, rows, host, context.ctx);
  }
}

class RawHost extends SinkHost {
  protected readonly part = 'raw';

  constructor(
    context: CaptureContext,
    scope: SpanScope,
    private readonly sink: RawSink,
  ) {
    super(context, scope);
  }

  callerOf(index: number): Batch {
    return this.sink.batch(index);
  }

  bodyOf(rows: readonly CdcRow[]): Unrouted<RawWrite> & { readonly bytes: number } {
    const { ctx, env } = this.context;
    const { changefeed, span, token } = this.scope;
    const fence: Fence | null =
      this.fenced && env.config.ticdc.fence === 'token' ? { scope: `${changefeed} ${span}`, token } : null;
    let bytes = REQUEST_BYTES;
    for (const row of rows) bytes += rowBytes(row);
    const pairs = rows.map((row) => pairOf(row, ctx.wallMs()));
    return { kind: 'raw.write', bytes, pairs, ...(fence === null ? {} : { fence }) };
  }

  onSent(call: Call, ctx: ActorContext): void {
    const { changefeed, span } = this.scope;
    const { request } = this.callerOf(call.caller);
    const rows = this.rowsOf(call).length;
    ctx.trace({ kind: 'sink.sent', capture: this.context.env.capture, changefeed, span, request, rows });
  }

  onAnswered(call: Call, _answer: Answer, ctx: ActorContext): void {
    const { changefeed, span } = this.scope;
    const { capture } = this.context.env;
    const rows = this.rowsOf(call);
    for (const { key, ts } of rows) ctx.trace({ kind: 'sink.wrote', capture, changefeed, span, key, ts });
    this.sink.onWritten(call.caller, rows.length, this.context);
  }

  onGaveUp(_call: Call, error: ClientFailure, ctx: ActorContext): void {
    this.sink.onGaveUp(error, ctx);
  }

  onSpansRegions(call: Call, range: KeyRange, ctx: ActorContext): void {
    const rowsInRange: CdcRow[] = [];
    const rowsOutOfRange: CdcRow[] = [];
    for (const row of this.rowsOf(call))
      (rangeContains(range, encodeRawKey(row.key)) ? rowsInRange : rowsOutOfRange).push(row);
    const batch = this.callerOf(call.caller);
    this.sink.write(batch, rowsInRange, this, ctx);
    this.sink.write(batch, rowsOutOfRange, this, ctx);
  }

  onTs(): void {}

  onNoTs(): void {}

  private rowsOf(call: Call): readonly CdcRow[] {
    return must((this.callerOf(call.caller).work as RowsByRequest)[call.spec.tag], 'rows of the call');
  }
}

/**
 * Converts a row to a raw write. A value with an expiry gets its remaining TTL by this capture's clock, or is deleted if it has expired.
 */
function pairOf({ key, value, ts, expireS }: CdcRow, wallMs: number): RawPair {
  if (expireS === undefined || value === null) return { key, value, sourceTs: ts };
  const ttlS = expireS - Math.floor(wallMs / 1_000);
  return ttlS <= 0 ? { key, value: null, sourceTs: ts } : { key, value, sourceTs: ts, ttlS };
}

import type { AwaitedReply } from '../../../model/awaited.ts';
import { ruleOn } from '../../../model/config.ts';
import type { ProcessId } from '../../../model/ids.ts';
import type { Ts } from '../../../model/ts.ts';
import type { SinkError } from '../../../model/words/servers.ts';
import type { Message } from '../../../sim/actor.ts';
import type { CaptureContext } from '../capture-context.ts';
import type { MountedRow } from '../ddl/mounter.ts';
import { rowBytes } from '../row-bytes.ts';
import { rebuildWaitUs, ServerRequest } from './request.ts';
import type { SpanScope, SpanSink } from './span-sink.ts';
import { R_CKPT_AFTER_FLUSH } from './tikv/raw-sink.ts';

/**
 * The base of the Kafka and storage sinks. Rows queue in commit ts order, one batch is in flight at a time, and the checkpoint stays below
 * the first row that is not acknowledged.
 *
 *     rows  ───waiting───┊──under way──▶ server
 *                        └ checkpoint
 */
export abstract class ServerSink implements SpanSink {
  protected rows: MountedRow[] = [];
  protected inFlightRows: readonly MountedRow[] = [];
  protected request: ServerRequest;
  protected closed = false;
  private markedTs: Ts;
  private error: SinkError | null = null;
  private rebuiltAtUs = 0;
  private bufferedBytes = 0;

  constructor(
    protected readonly scope: SpanScope,
    private startTs: Ts,
    private readonly server: ProcessId,
  ) {
    this.markedTs = startTs;
    this.request = new ServerRequest(server);
  }

  /** True if this kind of target accepts the row. */
  protected abstract wants(row: MountedRow): boolean;
  /** Starts a write if there are rows to write. Called only when no request is in flight. */
  protected abstract write(context: CaptureContext): void;
  /** Handles the server's response. It must empty `inFlightRows` once all of those rows are at the target. */
  protected abstract answered(message: Message, context: CaptureContext): void;
  protected abstract copy(): ServerSink;

  get inFlight(): number {
    return this.inFlightRows.length;
  }

  get queued(): number {
    return this.rows.length;
  }

  get bytes(): number {
    return this.bufferedBytes;
  }

  get unanswered(): number {
    return this.request.unanswered ? 1 : 0;
  }

  get warning(): SinkError | null {
    return this.error;
  }

  get awaited(): readonly AwaitedReply[] {
    const { server, error, request } = this;
    return error === null
      ? request.awaited
      : [
          ...request.awaited,
          { on: 'target', server, error, retryAt: request.pending ? null : this.rebuiltAtUs },
        ];
  }

  checkpoint(context: CaptureContext): Ts {
    if (!ruleOn(context.env.rules, R_CKPT_AFTER_FLUSH)) return this.markedTs;
    const first = this.inFlightRows[0] ?? this.rows[0];
    return first === undefined ? this.markedTs : (Math.min(this.markedTs, first.ts - 1) as Ts);
  }

  enqueue(row: MountedRow): void {
    if (row.ts <= this.startTs || !this.wants(row)) return;
    this.rows.push(row);
    this.bufferedBytes += rowBytes(row);
  }

  mark(ts: Ts, context: CaptureContext): void {
    this.markedTs = ts;
    this.maybeWrite(context);
  }

  tick(context: CaptureContext): void {
    if (this.closed && !this.request.unanswered) return;
    if (!this.request.tick(context)) this.rebuild(this.request.failure, context);
    this.maybeWrite(context);
  }

  receive(from: ProcessId, message: Message, context: CaptureContext): boolean {
    if (!this.request.takes(from, message)) return false;
    this.answered(message, context);
    this.maybeWrite(context);
    return true;
  }

  timer(): void {
    // This sink sets no timers, because ticks are frequent enough.
  }

  disconnected(peer: ProcessId, context: CaptureContext): void {
    this.request.disconnected(peer, context);
  }

  close(): void {
    this.closed = true;
  }

  clone(): ServerSink {
    const copy = this.copy();
    copy.startTs = this.startTs;
    copy.rows = this.rows.slice();
    copy.inFlightRows = this.inFlightRows;
    copy.request = this.request.clone();
    copy.closed = this.closed;
    copy.markedTs = this.markedTs;
    copy.error = this.error;
    copy.rebuiltAtUs = this.rebuiltAtUs;
    copy.bufferedBytes = this.bufferedBytes;
    return copy;
  }

  /**
   * Rebuilds the sink after an error. The processor keeps running and reports a warning, and the sink later writes again from its
   * checkpoint (tiflow: cdc/processor/sinkmanager/manager.go).
   */
  protected rebuild(error: SinkError, context: CaptureContext): void {
    this.rebuiltAtUs = context.ctx.monotonicUs() + rebuildWaitUs(context);
    context.ctx.sometimes('sink.rebuilt');
    this.error = error;
    this.request = new ServerRequest(this.server);
    this.requeue();
  }

  /** Returns the rows in flight to the front of the queue. */
  protected requeue(): void {
    this.rows = [...this.inFlightRows, ...this.rows];
    this.inFlightRows = [];
  }

  /** Records that the rows in flight are durable at the target. */
  protected arrived({ ctx, env }: CaptureContext): void {
    const { changefeed, span } = this.scope;
    const { capture } = env;
    for (const row of this.inFlightRows) {
      const { key, ts } = row;
      this.bufferedBytes -= rowBytes(row);
      ctx.trace({ kind: 'sink.wrote', capture, changefeed, span, key, ts });
    }
    this.inFlightRows = [];
    this.error = null;
  }

  protected traceSent(request: number, { ctx, env }: CaptureContext): void {
    const { changefeed, span } = this.scope;
    const rows = this.inFlightRows.length;
    ctx.trace({ kind: 'sink.sent', capture: env.capture, changefeed, span, request, rows });
  }

  private maybeWrite(context: CaptureContext): void {
    if (this.closed || this.request.pending || context.ctx.monotonicUs() < this.rebuiltAtUs) return;
    this.write(context);
  }
}

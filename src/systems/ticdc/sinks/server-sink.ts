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
 * What sinks have in common that write to a server which keeps what it is given: rows wait in the order of their commit ts, some of
 * them are on their way, and the checkpoint stands before the first that has not arrived.
 *
 *     rows  ───waiting───┊──under way──▶ server
 *                        └ checkpoint
 */
export abstract class ServerSink implements SpanSink {
  protected rows: MountedRow[] = [];
  protected underWay: readonly MountedRow[] = [];
  protected request: ServerRequest;
  protected closed = false;
  private marked: Ts;
  private error: SinkError | null = null;
  private rebuiltAtUs = 0;
  private kept = 0;

  constructor(
    protected readonly scope: SpanScope,
    private readonly startTs: Ts,
    private readonly server: ProcessId,
  ) {
    this.marked = startTs;
    this.request = new ServerRequest(server);
  }

  /** Whether a row is for this kind of target at all. */
  protected abstract wants(row: MountedRow): boolean;
  /** Begins to write when there is something to write; nothing is under way. */
  protected abstract write(context: CaptureContext): void;
  /** What the server answered; `underWay` becomes empty once all of it is there. */
  protected abstract answered(message: Message, context: CaptureContext): void;
  protected abstract copy(): ServerSink;

  get inFlight(): number {
    return this.underWay.length;
  }

  get queued(): number {
    return this.rows.length;
  }

  get bytes(): number {
    return this.kept;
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
    if (!ruleOn(context.env.rules, R_CKPT_AFTER_FLUSH)) return this.marked;
    const first = this.underWay[0] ?? this.rows[0];
    return first === undefined ? this.marked : (Math.min(this.marked, first.ts - 1) as Ts);
  }

  enqueue(row: MountedRow): void {
    if (row.ts <= this.startTs || !this.wants(row)) return;
    this.rows.push(row);
    this.kept += rowBytes(row);
  }

  mark(ts: Ts, context: CaptureContext): void {
    this.marked = ts;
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
    // Ticks are often enough.
  }

  disconnected(peer: ProcessId, context: CaptureContext): void {
    this.request.disconnected(peer, context);
  }

  close(): void {
    this.closed = true;
  }

  clone(): ServerSink {
    const copy = this.copy();
    copy.rows = this.rows.slice();
    copy.underWay = this.underWay;
    copy.request = this.request.clone();
    copy.closed = this.closed;
    copy.marked = this.marked;
    copy.error = this.error;
    copy.rebuiltAtUs = this.rebuiltAtUs;
    copy.kept = this.kept;
    return copy;
  }

  /** The processor goes on, reports a warning, and later writes again from its checkpoint (tiflow: cdc/processor/sinkmanager/manager.go). */
  protected rebuild(error: SinkError, context: CaptureContext): void {
    this.rebuiltAtUs = context.ctx.monotonicUs() + rebuildWaitUs(context);
    context.ctx.sometimes('sink.rebuilt');
    this.error = error;
    this.request = new ServerRequest(this.server);
    this.takeBack();
  }

  /** The rows under way wait again. */
  protected takeBack(): void {
    this.rows = [...this.underWay, ...this.rows];
    this.underWay = [];
  }

  /** The rows under way are at the target for good. */
  protected arrived({ ctx, env }: CaptureContext): void {
    const { changefeed, span } = this.scope;
    const { capture } = env;
    for (const row of this.underWay) {
      const { key, ts } = row;
      this.kept -= rowBytes(row);
      ctx.trace({ kind: 'sink.wrote', capture, changefeed, span, key, ts });
    }
    this.underWay = [];
    this.error = null;
  }

  protected traceSent(request: number, { ctx, env }: CaptureContext): void {
    const { changefeed, span } = this.scope;
    const rows = this.underWay.length;
    ctx.trace({ kind: 'sink.sent', capture: env.capture, changefeed, span, request, rows });
  }

  private maybeWrite(context: CaptureContext): void {
    if (this.closed || this.request.pending || context.ctx.monotonicUs() < this.rebuiltAtUs) return;
    this.write(context);
  }
}

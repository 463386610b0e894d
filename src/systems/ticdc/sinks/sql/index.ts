import { must } from '../../../../base/assert.ts';
import { rowChangeOf } from '../../../../formats/row-change.ts';
import { sqlStatementsForTxns } from '../../../../formats/sql.ts';
import type { SqlTxn } from '../../../../formats/sql.ts';
import type { AwaitedReply } from '../../../../model/awaited.ts';
import { ruleOn } from '../../../../model/config.ts';
import type { ProcessId } from '../../../../model/ids.ts';
import type { SqlTarget } from '../../../../model/sql-target.ts';
import { maxTs } from '../../../../model/ts.ts';
import type { Ts } from '../../../../model/ts.ts';
import type { SinkError } from '../../../../model/words/servers.ts';
import type { Message } from '../../../../sim/actor.ts';
import type { TsoRequest, TsoResponse } from '../../../pd/msg.ts';
import type { ExecuteTxnResponse, TxnControl } from '../../../sql-server/msg.ts';
import { pdTimeoutUs } from '../../../tikv-client/pd-link.ts';
import { requestNumber } from '../../capture-context.ts';
import type { CaptureContext } from '../../capture-context.ts';
import type { MountedRow } from '../../ddl/mounter.ts';
import { rowBytes } from '../../row-bytes.ts';
import type { ServerRequest } from '../request.ts';
import type { SpanScope, SpanSink } from '../span-sink.ts';
import { R_CKPT_AFTER_FLUSH } from '../tikv/raw-sink.ts';
import { databaseRequest } from './connection.ts';
import { Dispatch } from './dispatch.ts';
import type { RowTxn } from './dispatch.ts';
import { rollBack, transactionSteps } from './transaction.ts';

/** A transaction that may get more rows. */
interface OpenTxn extends RowTxn {
  readonly rows: MountedRow[];
  bytes: number;
}

/** A database connection, which runs one downstream transaction at a time. */
interface Lane {
  queue: readonly RowTxn[];
  inFlightTxns: readonly RowTxn[];
  request: ServerRequest;
}

/**
 * Writes a span's transactions to an SQL database, through several connections at once (tiflow: cdc/sink/dmlsink/txn/).
 *
 *     rows ──▶ transactions ──no common key──▶ connection 0 ──BEGIN; …; COMMIT──▶ database
 *                           └────────────────▶ connection 1 ──…
 *
 * An earlier sink may already have written rows that were committed before this sink started, so those use REPLACE. A duplicate-entry error
 * on any other row stops the sink and restarts the changefeed.
 */
export class SqlSink implements SpanSink {
  /** Transactions that may get more rows, because the sorter has not yet marked their commit ts as complete. */
  private open: OpenTxn[] = [];
  private dispatch: Dispatch;
  private lanes: readonly Lane[];
  /** PD's time when this sink started, or null until it is known. Rows committed before then are written in safe mode. */
  private replicatingTs: Ts | null = null;
  private lastPdRequest = { id: 0, atUs: 0 };
  private markedTs: Ts;
  private bufferedBytes = 0;
  private closed = false;
  private error: SinkError | null = null;

  constructor(
    private readonly scope: SpanScope,
    startTs: Ts,
    private target: SqlTarget,
  ) {
    this.markedTs = startTs;
    this.dispatch = new Dispatch(target.workers);
    this.lanes = Array.from({ length: target.workers }, () => ({
      queue: [],
      inFlightTxns: [],
      request: databaseRequest(target),
    }));
  }

  get failure(): SinkError | null {
    return this.error;
  }

  get inFlight(): number {
    return this.lanes.reduce((sum, { inFlightTxns }) => sum + rowsOf(inFlightTxns), 0);
  }

  get queued(): number {
    const waitingRowCount = rowsOf(this.open) + rowsOf(this.dispatch.queued);
    return this.lanes.reduce((sum, { queue }) => sum + rowsOf(queue), waitingRowCount);
  }

  get bytes(): number {
    return this.bufferedBytes;
  }

  /**
   * The number of unfinished batches. One that waits to be retried counts, since it may still commit (tiflow:
   * cdc/sink/tablesink/progress_tracker.go).
   */
  get unanswered(): number {
    return this.lanes.filter(({ request }) => request.pending).length;
  }

  get needsConnection(): boolean {
    return this.dispatch.queued.length > 0;
  }

  get isRetrying(): boolean {
    return this.lanes.some(({ request }) => request.isRetrying);
  }

  get awaited(): readonly AwaitedReply[] {
    const {
      error,
      target: { server },
    } = this;
    return error === null
      ? this.lanes.flatMap(({ request }) => request.awaited)
      : [{ on: 'target', server, error, retryAt: null }];
  }

  checkpoint(context: CaptureContext): Ts {
    if (!ruleOn(context.env.rules, R_CKPT_AFTER_FLUSH)) return this.markedTs;
    let min = before(this.markedTs, this.dispatch.queued.slice(0, 1));
    // A transaction that conflicted with those of two connections can be queued behind later ones, so each whole queue must be checked.
    for (const { inFlightTxns, queue } of this.lanes) min = before(before(min, inFlightTxns), queue);
    return min;
  }

  enqueue(row: MountedRow, { ctx }: Pick<CaptureContext, 'ctx'>): void {
    // Skip rows that arrive again after a Region was resubscribed, and raw KV writes, which belong to no table.
    if (row.ts <= this.markedTs || row.startTs === undefined) return;
    const { ts, startTs } = row;
    const isSameTxn = (each: OpenTxn) => each.ts === ts && each.startTs === startTs;
    const txn = this.open.findLast(isSameTxn);
    const holdsRow = (each: OpenTxn) => isSameTxn(each) && each.rows.some(({ key }) => key === row.key);
    if (txn !== undefined && this.open.some(holdsRow)) return;
    const isFull =
      this.target.atomicity === 'none' &&
      (ctx.reaches('sink.sql-txn-bytes', txn?.bytes ?? 0) ||
        ctx.reaches('sink.sql-txn-rows', txn?.rows.length ?? 0));
    const bytes = rowBytes(row);
    this.bufferedBytes += bytes;
    if (txn === undefined || isFull) this.open.push({ ts, startTs, rows: [row], bytes });
    else {
      txn.rows.push(row);
      txn.bytes += bytes;
    }
  }

  mark(ts: Ts, context: CaptureContext): void {
    // A duplicate row can make the sorter report a lower `ts` than before, but `markedTs` must not decrease.
    this.markedTs = maxTs(this.markedTs, ts);
    this.dispatch.add(this.open);
    this.open = [];
    this.write(context);
  }

  tick(context: CaptureContext): void {
    for (const { request } of this.lanes) if (!request.tick(context)) this.error ??= request.failure;
    this.write(context);
  }

  receive(from: ProcessId, message: Message, context: CaptureContext): boolean {
    if (message.kind === 'pd.tso-response') return this.onTso(message as TsoResponse, context);
    if (message.kind !== 'sql.execute-response') return false;
    const { error, tidb } = message as ExecuteTxnResponse;
    if (tidb === undefined && this.lanes.some(({ request }) => request.proceeds(from, message, context)))
      return true;
    const lane = this.lanes.find(({ request }) => request.takes(from, message));
    if (lane === undefined) return false;
    if (tidb !== undefined) {
      this.target = { ...this.target, tidb };
      lane.queue = [...lane.inFlightTxns, ...lane.queue];
      lane.inFlightTxns = [];
    } else if (error === null) this.arrived(lane, context);
    else this.error ??= ['sink.error', error];
    this.write(context);
    return true;
  }

  timer(): void {
    // This sink sets no timers, because ticks are frequent enough.
  }

  disconnected(peer: ProcessId, context: CaptureContext): void {
    for (const { request } of this.lanes) request.disconnected(peer, context);
    if (peer === context.env.upstreamPd) this.lastPdRequest = { id: 0, atUs: 0 };
  }

  close(): void {
    this.closed = true;
  }

  abandon({ ctx }: CaptureContext): void {
    for (const { request } of this.lanes) rollBack(request, ctx);
  }

  clone(): SqlSink {
    const copy = new SqlSink(this.scope, this.markedTs, this.target);
    copy.open = this.open.map((txn) => ({ ...txn, rows: txn.rows.slice() }));
    copy.dispatch = this.dispatch.clone();
    copy.lanes = this.lanes.map((lane) => ({ ...lane, request: lane.request.clone() }));
    copy.replicatingTs = this.replicatingTs;
    copy.lastPdRequest = this.lastPdRequest;
    copy.bufferedBytes = this.bufferedBytes;
    copy.closed = this.closed;
    copy.error = this.error;
    return copy;
  }

  private write(context: CaptureContext): void {
    if (this.closed || this.error !== null) return;
    if (this.replicatingTs === null) {
      this.askTs(context);
      return;
    }
    const { ctx } = context;
    const queuedTxnCount = this.dispatch.queued.length;
    const lookAheadCount = ctx.reaches('sink.sql-look-ahead', queuedTxnCount)
      ? ctx.limit('sink.sql-look-ahead')
      : queuedTxnCount;
    const assignments = this.dispatch.take(lookAheadCount);
    for (const { txn, lane } of assignments) {
      const targetLane = must(this.lanes[lane], 'lane');
      targetLane.queue = [...targetLane.queue, txn];
    }
    ctx.sometimes('sink.sql-conflict-with-two-connections', assignments.length < lookAheadCount);
    for (const lane of this.lanes)
      if (lane.queue.length > 0 && !lane.request.pending) this.send(lane, this.replicatingTs, context);
  }

  private send(lane: Lane, replicatingTs: Ts, context: CaptureContext): void {
    let count = 0;
    for (let rows = 0; count < lane.queue.length && rows < this.target.txnRowsMax; count++)
      rows += must(lane.queue[count], 'transaction').rows.length;
    lane.inFlightTxns = lane.queue.slice(0, count);
    lane.queue = lane.queue.slice(count);
    const statements = sqlStatementsForTxns(lane.inFlightTxns.map(changesOf), this.target, replicatingTs);
    const id = requestNumber(context);
    const { ctx, env } = context;
    const { changefeed, span } = this.scope;
    const changes = lane.inFlightTxns.flatMap(({ rows }) => rows.map(({ key, ts }) => ({ key, ts })));
    const [begin, ...rest] = transactionSteps(id, { changefeed, statements, changes }, this.target);
    const first: TxnControl = { ...begin, tidb: this.target.tidb };
    lane.request.sendSteps([first, ...rest], context);
    const rows = changes.length;
    ctx.trace({ kind: 'sink.sent', capture: env.capture, changefeed, span, request: id, rows });
  }

  private arrived(lane: Lane, { ctx, env }: CaptureContext): void {
    const { changefeed, span } = this.scope;
    const { capture } = env;
    for (const txn of lane.inFlightTxns) {
      this.dispatch.done(txn);
      for (const row of txn.rows) {
        const { key, ts } = row;
        this.bufferedBytes -= rowBytes(row);
        ctx.trace({ kind: 'sink.wrote', capture, changefeed, span, key, ts });
      }
    }
    lane.inFlightTxns = [];
  }

  private askTs(context: CaptureContext): void {
    const { ctx, env } = context;
    const nowUs = ctx.monotonicUs();
    if (this.lastPdRequest.id !== 0 && nowUs - this.lastPdRequest.atUs < pdTimeoutUs(env.config.client))
      return;
    this.lastPdRequest = { id: context.ids.next(), atUs: nowUs };
    const request: TsoRequest = { kind: 'pd.tso-request', bytes: 24, id: this.lastPdRequest.id, count: 1 };
    ctx.send(env.upstreamPd, request);
  }

  private onTso({ id, last, error }: TsoResponse, context: CaptureContext): boolean {
    if (id !== this.lastPdRequest.id || this.replicatingTs !== null) return false;
    // Clear the request, so that the next tick asks again if PD granted no timestamp.
    this.lastPdRequest = { id: 0, atUs: 0 };
    if (error === null) this.replicatingTs = last;
    if (error === null) this.write(context);
    return true;
  }
}

/** Returns the highest timestamp that is at most `ts` and below the commit ts of every one of `txns`. */
function before(ts: Ts, txns: readonly RowTxn[]): Ts {
  let min = ts;
  for (const txn of txns) if (txn.ts <= min) min = (txn.ts - 1) as Ts;
  return min;
}

function rowsOf(txns: readonly RowTxn[]): number {
  return txns.reduce((sum, { rows }) => sum + rows.length, 0);
}

/** Converts a transaction's rows to SQL changes. Deletes of rows that did not exist are dropped. */
function changesOf({ ts, rows }: RowTxn): SqlTxn {
  return { commitTs: ts, changes: rows.flatMap((row) => rowChangeOf(row) ?? []) };
}

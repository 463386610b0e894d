import { ACCOUNTS_ONLY_CATALOGUE } from '../../model/catalogue.ts';
import type { Catalogue } from '../../model/catalogue.ts';
import { ruleOn } from '../../model/config.ts';
import type { ChangefeedId, ProcessId } from '../../model/ids.ts';
import { writesToTikv } from '../../model/sink-uri.ts';
import type { RedoSpec } from '../../model/recovery.ts';
import type { TableFilter } from '../../model/table-filter.ts';
import { maxTs, minTs, TS_MAX, TS_ZERO, type Ts } from '../../model/ts.ts';
import type { ResolvedTsHoldReason } from '../../model/words/held.ts';
import type { Message } from '../../sim/actor.ts';
import type { CdcEventBatch, CdcRow } from '../tikv/msg.ts';
import type { CaptureContext } from './capture-context.ts';
import { mount } from './ddl/mounter.ts';
import { KvClient } from './kv-client.ts';
import type { SubscriptionOptions } from './kv-client.ts';
import type { Span, TableState, TableStatus } from './msg.ts';
import type { RedoWriter } from './redo/writer.ts';
import { rowBytes } from './row-bytes.ts';
import { makeSink } from './sinks/index.ts';
import type { SpanSink } from './sinks/index.ts';
import { Sorter } from './sorter.ts';
import type { SpanWaits } from './waits.ts';

/** The parts of a changefeed's configuration that a table pipeline needs: its sink, end ts, filter and redo log. */
export interface PipelineSpec {
  /** The sink URI. */
  readonly sink: string;
  readonly targetTs: Ts;
  readonly bdrMode?: boolean | undefined;
  readonly filter?: TableFilter;
  /** The settings of the redo log, to which changes are written first. Absent without a redo log. */
  readonly redo?: RedoSpec;
}

/** The schema history that a capture knows, and the owner's DDL barrier for one table. */
export interface Schemas {
  /** The schema history, with every job up to `resolved`. Later rows cannot be mounted yet. */
  readonly catalogue: Catalogue;
  readonly resolved: Ts;
  readonly barrier: Ts;
}

const STATIC_SCHEMAS: Schemas = { catalogue: ACCOUNTS_ONLY_CATALOGUE, resolved: TS_MAX, barrier: TS_MAX };

/**
 * One span's pipeline on one capture:
 *
 *   kv-client ──rows──────────────> sorter ──rows ≤ gate──> sink ──> target (the mounter gives each row its schema on the way)
 *       └──── frontier min = resolved ──^ (gate)              └──> checkpoint
 *
 * With a redo log the sorted rows go there at once, and wait in a second sorter until they are durable:
 *
 *   sorter ──rows ≤ gate──┬──> redo log
 *                         └──> logged ──rows ≤ durable──> sink
 *
 *   Preparing ──resolved > start──> Prepared ──promoted──> Replicating
 *       └───────────────┬──────────────┘                        │ remove
 *                       │ remove                                v
 *                       └─────────────> Stopped <──no write── Stopping
 *                                                 in flight
 */
export class Table {
  private stateNow: TableState = 'Preparing';
  private kv: KvClient;
  private sorter = new Sorter();
  /** The second sorter, which holds rows that were passed to the redo log until they may go downstream. Null without a redo log. */
  private logged: Sorter | null;
  private sink: SpanSink | null = null;
  /** The puller's published resolved ts: it never falls, though the frontier may. */
  private published = TS_ZERO;
  private flushed: Ts;
  private rowsIn = 0;
  private barrier = TS_MAX;
  private durable = TS_MAX;
  private schemas = STATIC_SCHEMAS;

  constructor(
    /** The pipeline's key, which is unique among all pipelines that this process has ever had. */
    readonly key: string,
    readonly changefeed: ChangefeedId,
    readonly span: Span,
    private readonly startTs: Ts,
    private readonly spec: PipelineSpec,
    private readonly addedAtUs: number,
  ) {
    this.flushed = startTs;
    this.logged = spec.redo === undefined ? null : new Sorter();
    this.kv = new KvClient(key, changefeed, span, startTs, subscriptionOptionsOf(spec));
  }

  get state(): TableState {
    return this.stateNow;
  }

  get client(): KvClient {
    return this.kv;
  }

  get checkpoint(): Ts {
    return this.flushed;
  }

  get resolved(): Ts {
    return maxTs(this.published, this.flushed);
  }

  get gateTs(): Ts {
    return this.sorter.gateTs;
  }

  get sorterDepth(): number {
    return this.sorter.depth + (this.logged?.depth ?? 0);
  }

  /** The rows in the sorters, for the page. */
  get sorted(): { readonly rows: readonly CdcRow[]; readonly early: readonly CdcRow[] } {
    return { rows: [...this.sorter.rows, ...(this.logged?.rows ?? [])], early: this.sinkSorter.early };
  }

  get sinkUri(): string {
    return this.spec.sink;
  }

  get sinkInFlight(): number {
    return this.sink === null ? 0 : this.sink.inFlight;
  }

  get sinkBytes(): number {
    return this.sink?.bytes ?? 0;
  }

  get sorterBytes(): number {
    return this.sorter.bytes + (this.logged?.bytes ?? 0);
  }

  /** True if some row is ready to be passed to the sink. */
  hasReady({ env }: CaptureContext): boolean {
    return this.stateNow === 'Replicating' && this.sinkSorter.peek(env.rules) !== null;
  }

  start(context: CaptureContext): void {
    this.become('Preparing', context);
    this.kv.start(context);
  }

  onEvents(message: CdcEventBatch, context: CaptureContext): void {
    this.rowsIn += message.rows.length + (message.txns?.length ?? 0);
    this.kv.onEvents(message, this.sorter, context);
  }

  onResolved(requestId: number, ts: Ts, context: CaptureContext): void {
    this.kv.onResolved(requestId, ts, context);
  }

  follow(schemas: Schemas): void {
    this.schemas = schemas;
  }

  /** Sets the two limits on the commit ts of rows that go downstream: the syncpoint `barrier`, and the redo log's `durable` ts. */
  allow(barrier: Ts, durable: Ts, context: CaptureContext): void {
    this.durable = ruleOn(context.env.rules, 'R-REDO-FIRST') ? durable : TS_MAX;
    this.barrier = barrier;
    this.openGate();
  }

  /** Publishes the frontier as the puller's resolved ts if it has advanced. Called after each resolved-ts message. */
  publish(context: CaptureContext): void {
    const { frontier } = this.kv;
    const resolvedTs = minTs(frontier.min, this.spec.targetTs);
    if (!frontier.initialized || resolvedTs <= this.published) return;
    this.published = resolvedTs;
    const { changefeed, span } = this;
    const capture = context.env.capture;
    context.ctx.trace({ kind: 'puller.resolved', capture, changefeed, span: span.id, ts: this.published });
    this.openGate();
    if (this.stateNow === 'Preparing' && this.published > this.startTs) this.become('Prepared', context);
  }

  /** Promotes a prepared table. From now on, its rows after `checkpoint` go downstream. */
  becomeReplicating(checkpoint: Ts, token: number, context: CaptureContext): void {
    this.flushed = maxTs(this.flushed, checkpoint);
    const { changefeed, span } = this;
    const scope = { table: this.key, changefeed, span: span.id, token, source: sourceOf(this.spec, context) };
    this.sink = makeSink(this.spec.sink, scope, this.flushed, context);
    this.become('Replicating', context);
  }

  /** Passes the sorted rows to the redo log, and keeps them in the second sorter. */
  log(redo: RedoWriter, { env }: CaptureContext): void {
    const { logged, sorter } = this;
    if (logged === null || this.stateNow !== 'Replicating') return;
    for (let row = sorter.next(env.rules); row !== null; row = sorter.next(env.rules)) {
      const entry =
        env.tables === undefined ? row : mount(row, this.schemas.catalogue, this.spec.filter, env.rules);
      if (row.ts > this.flushed && entry !== null) redo.add(entry);
      logged.push(row, env.rules);
    }
    redo.reached(this.key, sorter.gateTs);
    logged.raiseGate(minTs(sorter.gateTs, minTs(this.allowed, this.durable)));
  }

  /**
   * Passes whole transactions from the sorter to the sink while it has room, then marks the ts up to which they are complete. Returns the
   * size of the largest transaction, in bytes.
   */
  flushSorter(hasRoom: () => boolean, context: CaptureContext): number {
    const { sinkSorter } = this;
    if (this.stateNow !== 'Replicating' || this.sink === null || sinkSorter.gateTs <= this.flushed) return 0;
    const { rules } = context.env;
    let last: Ts | null = null;
    let bytes = 0;
    let largestBytes = 0;
    let next = sinkSorter.peek(rules);
    for (; next !== null && (next.ts === last || hasRoom()); next = sinkSorter.peek(rules)) {
      bytes = rowBytes(next) + (next.ts === last ? bytes : 0);
      if (bytes > largestBytes) largestBytes = bytes;
      last = next.ts;
      sinkSorter.next(rules);
      const row = mount(next, this.schemas.catalogue, this.spec.filter, rules);
      if (row !== null) this.sink.enqueue(row, context);
    }
    context.ctx.sometimes('ticdc.memory-quota-reached', next !== null);
    this.sink.mark(next === null ? sinkSorter.gateTs : ((next.ts - 1) as Ts), context);
    this.advanceCheckpoint(context);
    return largestBytes;
  }

  /** Ticks the sink, even while the table is stopping, so that a request without a response still times out. */
  sinkTick(context: CaptureContext): void {
    this.sink?.tick(context);
    this.advanceCheckpoint(context);
  }

  onSinkTimer(due: object, context: CaptureContext): void {
    this.sink?.timer(due, context);
  }

  /** Passes a response to the sink. Returns false if the message is not for this table's sink. */
  receive(from: ProcessId, message: Message, context: CaptureContext): boolean {
    const isHandled = this.sink?.receive(from, message, context) ?? false;
    if (isHandled) this.advanceCheckpoint(context);
    return isHandled;
  }

  onDisconnected(peer: ProcessId, context: CaptureContext): void {
    this.kv.onDisconnected(peer, context);
    this.sink?.disconnected(peer, context);
  }

  /** Begins to end the pipeline; writes already under way are waited for. */
  stop(context: CaptureContext): void {
    if (this.stateNow === 'Stopping' || this.stateNow === 'Stopped') return;
    this.kv.close(context);
    context.ctx.sometimes('ticdc.span-stopped-with-writes', this.sinkInFlight > 0);
    this.sink?.close(context);
    this.become(this.stateNow === 'Replicating' ? 'Stopping' : 'Stopped', context);
  }

  /**
   * Moves the table from Stopping to Stopped once no write is in flight. In TiCDC, queued transactions are discarded only by a free
   * connection, and `siblings` share the connections, so a table with a backlog also waits for their retries (tiflow:
   * cdc/sink/dmlsink/txn/worker.go).
   */
  maybeStopped(siblings: ReadonlyMap<string, Table>, context: CaptureContext): void {
    if (this.stateNow !== 'Stopping' || (this.sink?.unanswered ?? 0) > 0) return;
    if (
      this.sink?.needsConnection === true &&
      siblings.values().some(({ sink }) => sink?.isRetrying === true)
    )
      return;
    this.sink = null;
    this.become('Stopped', context);
  }

  /** Ends the pipeline without waiting for writes in flight, because the capture lost its session or the changefeed restarts or stops. */
  abandon(context: CaptureContext): void {
    if (this.stateNow !== 'Stopping' && this.stateNow !== 'Stopped') this.kv.close(context);
    context.ctx.sometimes('ticdc.span-abandoned-with-writes', this.sinkInFlight > 0);
    this.sink?.abandon?.(context);
    this.sink = null;
    this.become('Absent', context);
  }

  /** Returns the number of rows received since the last call. */
  takeRowsIn(): number {
    const rows = this.rowsIn;
    this.rowsIn = 0;
    return rows;
  }

  status(nowUs: number): TableStatus {
    const { stateNow: state, flushed: checkpoint, resolved } = this;
    const error = this.sink?.failure ?? this.kv.failure;
    const { id: span, table } = this.span;
    const status = {
      span,
      ...(table === undefined ? {} : { table }),
      state,
      checkpoint,
      resolved,
      heldBy: this.heldBy(nowUs),
    };
    const warning = this.sink?.warning ?? null;
    if (error !== null) return { ...status, error };
    return warning !== null ? { ...status, warning } : status;
  }

  get waits(): SpanWaits {
    const { state, checkpoint, resolved, sink } = this;
    return {
      span: this.span.id,
      since: this.addedAtUs,
      state,
      checkpoint,
      resolved,
      barrier: this.blockingBarrier,
      sinkRows: sink === null ? 0 : sink.inFlight + sink.queued,
      sink: sink?.awaited ?? [],
      ranges: this.kv.awaited,
    };
  }

  clone(): Table {
    const copy = new Table(this.key, this.changefeed, this.span, this.startTs, this.spec, this.addedAtUs);
    copy.stateNow = this.stateNow;
    copy.kv = this.kv.clone();
    copy.sorter = this.sorter.clone();
    copy.sink = this.sink === null ? null : this.sink.clone();
    copy.published = this.published;
    copy.flushed = this.flushed;
    copy.rowsIn = this.rowsIn;
    copy.barrier = this.barrier;
    copy.logged = this.logged?.clone() ?? null;
    copy.durable = this.durable;
    copy.schemas = this.schemas;
    return copy;
  }

  /** Raises the sorter's gate. With a redo log, barriers apply only to the second sorter, so that they do not hold back the log. */
  private openGate(): void {
    const mountableTs = minTs(this.published, this.schemas.resolved);
    this.sorter.raiseGate(this.logged === null ? minTs(mountableTs, this.allowed) : mountableTs);
  }

  private get allowed(): Ts {
    return minTs(this.barrier, this.schemas.barrier);
  }

  /** The sorter that feeds the sink: the second one if there is a redo log. */
  private get sinkSorter(): Sorter {
    return this.logged ?? this.sorter;
  }

  private heldBy(nowUs: number): readonly ResolvedTsHoldReason[] {
    if (this.stateNow === 'Preparing') return [['held.table-preparing'], ...this.kv.heldBy(nowUs)];
    if (this.stateNow === 'Prepared') return [['held.table-prepared']];
    if (this.sink === null) return [['held.table-without-sink', this.stateNow]];
    const { inFlight, queued } = this.sink;
    if (this.stateNow === 'Stopping') return [['held.table-stopping', inFlight]];
    if (this.sink.warning) return [['held.sink-rebuilt', this.sink.warning]];
    if (inFlight > 0) return [['held.rows-not-acknowledged', inFlight]];
    if (queued > 0) return [['held.rows-wait-for-tick', queued]];
    const { blockingBarrier, schemas } = this;
    if (blockingBarrier === null) return this.kv.heldBy(nowUs);
    if (blockingBarrier === 'ddl') return [['held.ddl-jobs', minTs(schemas.resolved, schemas.barrier)]];
    return [blockingBarrier === 'syncpoint' ? ['held.syncpoint', this.barrier] : ['held.redo', this.durable]];
  }

  private get blockingBarrier(): SpanWaits['barrier'] {
    const { published, barrier, durable, schemas } = this;
    if (minTs(schemas.resolved, schemas.barrier) < minTs(published, minTs(barrier, durable))) return 'ddl';
    if (published <= minTs(barrier, durable)) return null;
    return barrier < durable ? 'syncpoint' : 'redo';
  }

  private advanceCheckpoint(context: CaptureContext): void {
    if (this.sink === null || this.stateNow !== 'Replicating') return;
    const ts = this.sink.checkpoint(context);
    if (ts <= this.flushed) return;
    this.flushed = ts;
    const { changefeed, span } = this;
    context.ctx.trace({ kind: 'sink.flushed', capture: context.env.capture, changefeed, span: span.id, ts });
  }

  private become(state: TableState, context: CaptureContext): void {
    this.stateNow = state;
    const { changefeed, span, flushed: checkpoint } = this;
    const { capture } = context.env;
    context.ctx.trace({ kind: 'span.table-state', capture, changefeed, span: span.id, state, checkpoint });
  }
}

/** Returns the subscription options: loop filtering in BDR mode, or else a dedicated stream unless the target is a TiKV cluster. */
function subscriptionOptionsOf({ sink, bdrMode }: PipelineSpec): SubscriptionOptions {
  if (bdrMode === true) return { filterLoop: true };
  return writesToTikv(sink) ? {} : { ownStream: true };
}

/** The default of tidb_source_id. Stores only check whether a write has a source id, so both clusters may use the same one. */
const SOURCE_ID = 1;

/** Returns the source id for writes in BDR mode. With the rule R-BDR-SOURCE off, a restarted capture loses it (tiflow#10925). */
function sourceOf({ bdrMode }: PipelineSpec, { env }: CaptureContext): number | undefined {
  return bdrMode === true && (env.incarnation === 1 || ruleOn(env.rules, 'R-BDR-SOURCE'))
    ? SOURCE_ID
    : undefined;
}

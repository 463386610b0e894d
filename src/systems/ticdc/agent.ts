import { ruleOn } from '../../model/config.ts';
import type { ChangefeedId, ProcessId } from '../../model/ids.ts';
import { parseSinkUri } from '../../model/sink-uri.ts';
import { maxTs, minTs, TS_MAX, TS_ZERO, type Ts } from '../../model/ts.ts';
import type { SinkError } from '../../model/words/servers.ts';
import type { CaptureContext } from './capture-context.ts';
import { JobPuller } from './ddl/job-puller.ts';
import type {
  AgentToOwner,
  DdlBarriers,
  DispatchTable,
  Heartbeat,
  OwnerToAgent,
  Span,
  TableState,
  TableStatus,
} from './msg.ts';
import { RedoWriter } from './redo/writer.ts';
import type { ServerRequest } from './sinks/request.ts';
import { connect } from './sinks/sql/connection.ts';
import { Table } from './table.ts';
import type { PipelineSpec } from './table.ts';

export const R_EPOCH_FILTER = 'R-EPOCH-FILTER';

const HEADER_BYTES = 64;
const STATUS_BYTES = 48;

interface Task {
  readonly span: Span;
  readonly action: 'add' | 'remove';
  readonly secondary: boolean;
  readonly checkpoint: Ts;
  readonly token: number;
}

/**
 * The capture's side of the scheduler for one changefeed (tiflow: cdc/scheduler/internal/v3/agent/agent.go). It runs the newest owner's
 * tasks, one per span at a time, and reports the state of its tables. The owner resends lost messages.
 */
export class Agent {
  private tablesBySpan = new Map<string, Table>();
  private tasks = new Map<string, Task>();
  private inbox: { readonly from: ProcessId; readonly message: OwnerToAgent }[] = [];
  private ownerRevision = 0;
  private ownerProcess: ProcessId = '';
  private processorEpoch: number;
  /** The syncpoint barrier: no row with a later commit ts goes downstream. */
  private barrier = TS_MAX;
  /** The redo log's durable ts: no later row goes downstream. With a redo log, it is TS_ZERO until the owner sends a value. */
  private durable: Ts;
  private log: RedoWriter | null;
  /** The puller of DDL jobs, or null in a scenario without tables. */
  private puller: JobPuller | null = null;
  /** The DDL barriers. They block all rows until the owner sends the first values. */
  private ddl: DdlBarriers = { global: TS_ZERO, tables: [] };
  /** The size in bytes of the largest transaction that was passed to any of this agent's sinks so far. */
  private largest = 0;
  /** The connection that a capture opens to test the changefeed's database at its start; null if the target is not a database. */
  connection: ServerRequest | null = null;
  private connectionError: SinkError | null = null;

  constructor(
    readonly changefeed: ChangefeedId,
    readonly changefeedEpoch: number,
    private readonly spec: PipelineSpec,
    context: CaptureContext | null,
  ) {
    this.processorEpoch = context === null ? 0 : context.ids.next();
    this.durable = spec.redo === undefined ? TS_MAX : TS_ZERO;
    this.log = spec.redo === undefined ? null : new RedoWriter(changefeed, spec.redo);
    if (context === null) return;
    const target = parseSinkUri(spec.sink);
    if (target.ok && target.value.kind === 'mysql') this.connection = connect(target.value, context);
    const initialTables = context.env.tables;
    if (initialTables === undefined) return;
    this.puller = new JobPuller(`${changefeed}/ddl#${context.ids.next()}`, changefeed, {
      initial: initialTables,
      jobs: [],
    });
    this.puller.client.start(context);
  }

  get jobs(): JobPuller | null {
    return this.puller;
  }

  /** Returns the table pipeline whose `Table.key` is `key`, or null. */
  tableByKey(key: string): Table | null {
    const table = this.tablesBySpan.get(key.slice(this.changefeed.length + 1, key.lastIndexOf('#')));
    return table?.key === key ? table : null;
  }

  get tables(): Iterable<Table> {
    return this.tablesBySpan.values();
  }

  /** This capture's writer of the redo log, or null if the changefeed has no redo log. */
  get redo(): RedoWriter | null {
    return this.log;
  }

  receive(from: ProcessId, message: OwnerToAgent): void {
    this.inbox.push({ from, message });
  }

  /** Handles the messages received since the last tick, and advances each task and table. Returns the responses and the owner's process. */
  tick(context: CaptureContext): { readonly to: ProcessId; readonly messages: readonly AgentToOwner[] } {
    const outgoingMessages: AgentToOwner[] = [];
    const inbox = this.inbox;
    this.inbox = [];
    let heartbeat: Heartbeat | null = null;
    for (const { from, message } of inbox) {
      if (!this.accepts(from, message, context)) continue;
      if (message.kind === 'ticdc.heartbeat') heartbeat = message;
      else this.onDispatch(message);
    }
    if (heartbeat?.barrier !== undefined) this.barrier = heartbeat.barrier;
    if (heartbeat?.durable !== undefined) this.durable = maxTs(this.durable, heartbeat.durable);
    this.ddl = heartbeat?.ddl ?? this.ddl;
    this.log?.tick(context);
    if (this.connection?.tick(context) === false) this.connectionError = this.connection.failure;
    for (const table of this.tablesBySpan.values()) {
      table.maybeStopped(this.tablesBySpan, context);
      this.allow(table, context);
    }
    for (const [span, task] of [...this.tasks]) {
      if (!this.advanceTask(task, context)) continue;
      this.tasks.delete(span);
      outgoingMessages.push(this.dispatchResponse(this.statusOf(span, context), context));
    }
    if (heartbeat !== null) outgoingMessages.push(this.heartbeatResponse(heartbeat, context));
    this.dropStopped();
    return { to: this.ownerProcess, messages: outgoingMessages };
  }

  /** Passes sorted rows to the sinks. Together, the sinks hold at most the memory quota plus one transaction. */
  flushSorters(context: CaptureContext): void {
    const quota = context.env.config.ticdc.memoryQuotaBytes;
    if (this.log !== null) for (const table of this.tablesBySpan.values()) table.log(this.log, context);
    const previousQuotaEighths = Math.floor((this.sinkBytes * 8) / quota);
    for (const table of this.tablesBySpan.values())
      this.largest = Math.max(
        this.largest,
        table.flushSorter(() => this.sinkBytes < quota, context),
      );
    const usedBytes = this.sinkBytes;
    if (Math.floor((usedBytes * 8) / quota) === previousQuotaEighths) return;
    const { capture } = context.env;
    const { changefeed, largest } = this;
    context.ctx.trace({ kind: 'sink.memory', capture, changefeed, used: usedBytes, quota, largest });
  }

  /**
   * True if more events may be accepted from the stores. Backpressure applies only while rows that are ready to be written wait for the
   * sinks. Rows that wait for a resolved ts must not block the stream, because the resolved ts arrives on it (tiflow#4055).
   */
  hasRoom(context: CaptureContext): boolean {
    const quota = context.env.config.ticdc.memoryQuotaBytes;
    // Rows in the redo writer wait only for the object store, so backpressure on them cannot deadlock.
    if (this.log !== null && this.log.bytes >= quota) return false;
    if (this.sinkBytes < quota) return true;
    let sorterBytes = 0;
    let hasReadyRows = false;
    for (const table of this.tablesBySpan.values()) {
      sorterBytes += table.sorterBytes;
      hasReadyRows ||= table.hasReady(context);
    }
    return sorterBytes < quota || !hasReadyRows;
  }

  private get sinkBytes(): number {
    let bytes = 0;
    for (const table of this.tablesBySpan.values()) bytes += table.sinkBytes;
    return bytes;
  }

  /** Drops all tables, tasks and subscriptions at once, without waiting for writes in flight. */
  abandon(context: CaptureContext): void {
    for (const table of this.tablesBySpan.values()) table.abandon(context);
    this.puller?.client.close(context);
    this.tablesBySpan.clear();
    this.tasks.clear();
    this.inbox = [];
  }

  clone(): Agent {
    const copy = new Agent(this.changefeed, this.changefeedEpoch, this.spec, null);
    for (const [span, table] of this.tablesBySpan) copy.tablesBySpan.set(span, table.clone());
    copy.tasks = new Map(this.tasks);
    copy.inbox = this.inbox.slice();
    copy.ownerRevision = this.ownerRevision;
    copy.ownerProcess = this.ownerProcess;
    copy.processorEpoch = this.processorEpoch;
    copy.barrier = this.barrier;
    copy.largest = this.largest;
    copy.connection = this.connection?.clone() ?? null;
    copy.connectionError = this.connectionError;
    copy.durable = this.durable;
    copy.log = this.log?.clone() ?? null;
    copy.puller = this.puller?.clone() ?? null;
    copy.ddl = this.ddl;
    return copy;
  }

  /**
   * True if the owner's message may be handled (R-EPOCH-FILTER): it is not from an older owner, or for another epoch or capture
   * incarnation. A message from a newer owner also makes the agent switch to that owner.
   */
  private accepts(from: ProcessId, message: OwnerToAgent, context: CaptureContext): boolean {
    if (!ruleOn(context.env.rules, R_EPOCH_FILTER)) {
      this.ownerRevision = message.ownerRevision;
      this.ownerProcess = from;
      return true;
    }
    if (message.capture !== context.env.capture || message.changefeedEpoch !== this.changefeedEpoch)
      return false;
    context.ctx.sometimes('ticdc.order-of-former-owner', message.ownerRevision < this.ownerRevision);
    if (message.ownerRevision < this.ownerRevision) return false;
    if (message.ownerRevision > this.ownerRevision) {
      if (this.ownerRevision !== 0) this.processorEpoch = context.ids.next();
      this.ownerRevision = message.ownerRevision;
      this.ownerProcess = from;
      // Drop the old owner's tasks, because the new owner does not know them.
      this.tasks.clear();
    }
    return message.kind === 'ticdc.heartbeat' || message.processorEpoch === this.processorEpoch;
  }

  private allow(table: Table, context: CaptureContext): void {
    const { puller, ddl } = this;
    if (puller !== null) {
      const tableBarrierTs = ddl.tables.find((each) => each.table === table.span.table)?.ts ?? TS_MAX;
      table.follow({
        catalogue: puller.catalogue,
        resolved: puller.resolved,
        barrier: minTs(ddl.global, tableBarrierTs),
      });
    }
    table.allow(this.barrier, this.durable, context);
  }

  private onDispatch(message: DispatchTable): void {
    const { span, action, secondary, checkpoint, token } = message;
    if (this.tasks.has(span.id)) return;
    const state = this.stateOf(span.id);
    if (action === 'add' && (state === 'Stopping' || state === 'Stopped')) return;
    this.tasks.set(span.id, { span, action, secondary, checkpoint, token });
  }

  /** Advances a task by one step. Returns true if it is done, so that its result can be reported. */
  private advanceTask(task: Task, context: CaptureContext): boolean {
    const { span } = task;
    const table = this.tablesBySpan.get(span.id);
    if (task.action === 'remove') {
      table?.stop(context);
      table?.maybeStopped(this.tablesBySpan, context);
      return table === undefined || table.state === 'Stopped';
    }
    if (table === undefined) {
      const key = `${this.changefeed}/${span.id}#${context.ids.next()}`;
      const newTable = new Table(
        key,
        this.changefeed,
        span,
        task.checkpoint,
        this.spec,
        context.ctx.monotonicUs(),
      );
      this.tablesBySpan.set(span.id, newTable);
      this.allow(newTable, context);
      newTable.start(context);
      return false;
    }
    if (table.state === 'Preparing') return false;
    if (table.state === 'Prepared' && !task.secondary)
      table.becomeReplicating(task.checkpoint, task.token, context);
    return true;
  }

  /** Removes stopped tables. Each stays until its task has reported the stop. */
  private dropStopped(): void {
    for (const [span, table] of this.tablesBySpan) {
      if (table.state !== 'Stopped' || this.tasks.has(span)) continue;
      this.tablesBySpan.delete(span);
      this.log?.forget(table.key);
    }
  }

  private stateOf(span: string): TableState {
    return this.tablesBySpan.get(span)?.state ?? 'Absent';
  }

  private statusOf(span: string, context: CaptureContext): TableStatus {
    const table = this.tablesBySpan.get(span);
    if (table !== undefined) return this.withLog(table, table.status(context.ctx.monotonicUs()));
    return { span, state: 'Absent', checkpoint: 0 as Ts, resolved: 0 as Ts, heldBy: [] };
  }

  /**
   * Adjusts a table's status for the redo log: its resolved ts is the one up to which its rows are in log files
   * (tiflow: cdc/redo/manager.go).
   */
  private withLog({ key }: Table, status: TableStatus): TableStatus {
    if (this.log === null) return status;
    const resolvedTs = maxTs(status.checkpoint, this.log.durable(key));
    return {
      ...status,
      resolved: resolvedTs,
      ...(this.log.failure === null ? {} : { error: this.log.failure }),
    };
  }

  private heartbeatResponse(heartbeat: Heartbeat, context: CaptureContext): AgentToOwner {
    const spans = new Set([...this.tablesBySpan.keys(), ...heartbeat.spans]);
    const tables = [...spans].map((span) => this.statusOf(span, context));
    const bytes = HEADER_BYTES + tables.length * STATUS_BYTES;
    const drainedField = context.drained === true ? { drained: true as const } : {};
    const errorField = this.connectionError === null ? {} : { error: this.connectionError };
    return {
      kind: 'ticdc.heartbeat-response',
      bytes,
      ...this.header(context),
      tables,
      ...drainedField,
      ...errorField,
    };
  }

  private dispatchResponse(table: TableStatus, context: CaptureContext): AgentToOwner {
    return {
      kind: 'ticdc.dispatch-table-response',
      bytes: HEADER_BYTES + STATUS_BYTES,
      ...this.header(context),
      table,
    };
  }

  private header(context: CaptureContext) {
    const { changefeed, changefeedEpoch, ownerRevision, processorEpoch } = this;
    return { changefeed, changefeedEpoch, ownerRevision, processorEpoch, capture: context.env.capture };
  }
}

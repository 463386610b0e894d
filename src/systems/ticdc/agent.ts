import { ruleOn } from '../../model/config.ts';
import type { ChangefeedId, ProcessId } from '../../model/ids.ts';
import { maxTs, minTs, TS_MAX, TS_ZERO, type Ts } from '../../model/ts.ts';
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
import { Table } from './table.ts';
import type { Goal } from './table.ts';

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
 * The capture's end of the scheduler for one changefeed (tiflow: cdc/scheduler/internal/v3/agent/agent.go): it obeys the
 * newest owner, one task per span at a time, and reports its tables. The owner sends again what was lost.
 */
export class Agent {
  private tablesBySpan = new Map<string, Table>();
  private tasks = new Map<string, Task>();
  private inbox: { readonly from: ProcessId; readonly message: OwnerToAgent }[] = [];
  private ownerRevision = 0;
  private ownerProcess: ProcessId = '';
  private processorEpoch: number;
  /** Nothing later goes downstream. */
  private barrier = TS_MAX;
  /** Nor what the redo log does not have: nothing, until the owner says how far it reaches. */
  private durable: Ts;
  private log: RedoWriter | null;
  /** Null in a document without tables. */
  private puller: JobPuller | null = null;
  /** Nothing, until the owner says what schema changes allow. */
  private ddl: DdlBarriers = { global: TS_ZERO, tables: [] };
  /** Bytes of the largest transaction that the sinks were given. */
  private largest = 0;

  constructor(
    readonly changefeed: ChangefeedId,
    readonly changefeedEpoch: number,
    private readonly goal: Goal,
    context: CaptureContext | null,
  ) {
    this.processorEpoch = context === null ? 0 : context.ids.next();
    this.durable = goal.redo === undefined ? TS_MAX : TS_ZERO;
    this.log = goal.redo === undefined ? null : new RedoWriter(changefeed, goal.redo);
    const initial = context?.env.tables;
    if (context === null || initial === undefined) return;
    this.puller = new JobPuller(`${changefeed}/ddl#${context.ids.next()}`, changefeed, { initial, jobs: [] });
    this.puller.client.start(context);
  }

  get jobs(): JobPuller | null {
    return this.puller;
  }

  /** `key`: as a `Table` has it. */
  tableByKey(key: string): Table | null {
    const table = this.tablesBySpan.get(key.slice(this.changefeed.length + 1, key.lastIndexOf('#')));
    return table?.key === key ? table : null;
  }

  get tables(): Iterable<Table> {
    return this.tablesBySpan.values();
  }

  /** What it adds to the redo log; null without one. */
  get redo(): RedoWriter | null {
    return this.log;
  }

  receive(from: ProcessId, message: OwnerToAgent): void {
    this.inbox.push({ from, message });
  }

  /** Handles the messages since the last tick, moves each task and table on. Returns the answers and whom they are for. */
  tick(context: CaptureContext): { readonly to: ProcessId; readonly messages: readonly AgentToOwner[] } {
    const out: AgentToOwner[] = [];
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
    for (const table of this.tablesBySpan.values()) {
      table.maybeStopped(context);
      this.allow(table, context);
    }
    for (const [span, task] of [...this.tasks]) {
      if (!this.moveOn(task, context)) continue;
      this.tasks.delete(span);
      out.push(this.dispatchResponse(this.statusOf(span, context), context));
    }
    if (heartbeat !== null) out.push(this.heartbeatResponse(heartbeat, context));
    this.dropStopped();
    return { to: this.ownerProcess, messages: out };
  }

  /** Lets sorted rows through to the sinks, which together keep no more than the quota and one transaction. */
  flushSorters(context: CaptureContext): void {
    const quota = context.env.config.ticdc.memoryQuotaBytes;
    if (this.log !== null) for (const table of this.tablesBySpan.values()) table.log(this.log, context);
    const before = Math.floor((this.sinkBytes * 8) / quota);
    for (const table of this.tablesBySpan.values())
      this.largest = Math.max(
        this.largest,
        table.flushSorter(() => this.sinkBytes < quota, context),
      );
    const used = this.sinkBytes;
    if (Math.floor((used * 8) / quota) === before) return;
    const { capture } = context.env;
    const { changefeed, largest } = this;
    context.ctx.trace({ kind: 'sink.memory', capture, changefeed, used, quota, largest });
  }

  /**
   * Whether more may be taken in. Only rows that could leave and are not let out by the sinks may hold others up: what waits for a resolved
   * ts must never wait for room, or neither would come (tiflow#4055).
   */
  hasRoom(context: CaptureContext): boolean {
    const quota = context.env.config.ticdc.memoryQuotaBytes;
    // These wait for the object store alone.
    if (this.log !== null && this.log.bytes >= quota) return false;
    if (this.sinkBytes < quota) return true;
    let sorted = 0;
    let ready = false;
    for (const table of this.tablesBySpan.values()) {
      sorted += table.sorterBytes;
      ready ||= table.hasReady(context);
    }
    return sorted < quota || !ready;
  }

  private get sinkBytes(): number {
    let bytes = 0;
    for (const table of this.tablesBySpan.values()) bytes += table.sinkBytes;
    return bytes;
  }

  /** Ends everything at once. */
  abandon(context: CaptureContext): void {
    for (const table of this.tablesBySpan.values()) table.abandon(context);
    this.puller?.client.close(context);
    this.tablesBySpan.clear();
    this.tasks.clear();
    this.inbox = [];
  }

  clone(): Agent {
    const copy = new Agent(this.changefeed, this.changefeedEpoch, this.goal, null);
    for (const [span, table] of this.tablesBySpan) copy.tablesBySpan.set(span, table.clone());
    copy.tasks = new Map(this.tasks);
    copy.inbox = this.inbox.slice();
    copy.ownerRevision = this.ownerRevision;
    copy.ownerProcess = this.ownerProcess;
    copy.processorEpoch = this.processorEpoch;
    copy.barrier = this.barrier;
    copy.largest = this.largest;
    copy.durable = this.durable;
    copy.log = this.log?.clone() ?? null;
    copy.puller = this.puller?.clone() ?? null;
    copy.ddl = this.ddl;
    return copy;
  }

  /** R-EPOCH-FILTER: an older owner, another epoch or another incarnation is not obeyed; a newer owner is. */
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
      // A task of the old owner would be unknown to the new one.
      this.tasks.clear();
    }
    return message.kind === 'ticdc.heartbeat' || message.processorEpoch === this.processorEpoch;
  }

  private allow(table: Table, context: CaptureContext): void {
    const { puller, ddl } = this;
    if (puller !== null) {
      const own = ddl.tables.find((each) => each.table === table.span.table)?.ts ?? TS_MAX;
      table.follow({
        catalogue: puller.catalogue,
        resolved: puller.resolved,
        barrier: minTs(ddl.global, own),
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

  /** One step of a task; true when it is done and its result can be reported. */
  private moveOn(task: Task, context: CaptureContext): boolean {
    const { span } = task;
    const table = this.tablesBySpan.get(span.id);
    if (task.action === 'remove') {
      table?.stop(context);
      table?.maybeStopped(context);
      return table === undefined || table.state === 'Stopped';
    }
    if (table === undefined) {
      const key = `${this.changefeed}/${span.id}#${context.ids.next()}`;
      const fresh = new Table(
        key,
        this.changefeed,
        span,
        task.checkpoint,
        this.goal,
        context.ctx.monotonicUs(),
      );
      this.tablesBySpan.set(span.id, fresh);
      this.allow(fresh, context);
      fresh.start(context);
      return false;
    }
    if (table.state === 'Preparing') return false;
    if (table.state === 'Prepared' && !task.secondary)
      table.becomeReplicating(task.checkpoint, task.token, context);
    return true;
  }

  /** A stopped table stays for one report, then its resources are gone. */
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

  /** With a redo log a span is resolved up to where its rows are in files (tiflow: cdc/redo/manager.go). */
  private withLog({ key }: Table, status: TableStatus): TableStatus {
    if (this.log === null) return status;
    const resolved = maxTs(status.checkpoint, this.log.durable(key));
    return { ...status, resolved, ...(this.log.failure === null ? {} : { error: this.log.failure }) };
  }

  private heartbeatResponse(heartbeat: Heartbeat, context: CaptureContext): AgentToOwner {
    const spans = new Set([...this.tablesBySpan.keys(), ...heartbeat.spans]);
    const tables = [...spans].map((span) => this.statusOf(span, context));
    const bytes = HEADER_BYTES + tables.length * STATUS_BYTES;
    const drained = context.drained === true ? { drained: true as const } : {};
    return { kind: 'ticdc.heartbeat-response', bytes, ...this.header(context), tables, ...drained };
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

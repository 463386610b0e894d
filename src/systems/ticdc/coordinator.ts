import { extraRuleOn, ruleOn } from '../../model/config.ts';
import type { ChangefeedRow } from '../../model/frame.ts';
import type { CaptureId, ProcessId } from '../../model/ids.ts';
import type { Table } from '../../model/table-row.ts';
import { maxTs, minTs, TS_MAX, type Ts } from '../../model/ts.ts';
import type { Held } from '../../model/words/held.ts';
import type { FeedStateReason } from '../../model/words/servers.ts';
import { R_EPOCH_FILTER } from './agent.ts';
import type { DdlManager } from './ddl/ddl-manager.ts';
import { R_FENCE } from './sinks/tikv/sink-host.ts';
import type { CaptureRecord, ChangefeedStatus, Position } from './keys.ts';
import type { CaptureContext } from './capture-context.ts';
import type { AgentToOwner, ChangefeedSpec, OwnerToAgent, Span, TableStatus } from './msg.ts';
import { MetaLog } from './redo/meta-log.ts';
import { ReplicationSet, type Order } from './replication-set.ts';
import { spansOf, spansOfTable } from './span.ts';
import { Syncpoints } from './syncpoint.ts';
import { balance, drainMoves, placeAbsent } from './schedulers.ts';

export const R_CKPT_MIN = 'R-CKPT-MIN';
export const R_REDISPATCH_FROM_CKPT = 'R-REDISPATCH-FROM-CKPT';
export const R_WAIT_UNDETERMINED = 'R-WAIT-UNDETERMINED';

const HEADER_BYTES = 64;
/** A capture that has not answered for this long is said to be silent: several heartbeats. */
const SILENT_US = 1_000_000;

/** A capture as the coordinator knows it. `epoch` 0: it has not answered yet. */
interface Member {
  readonly process: ProcessId;
  readonly epoch: number;
  readonly tables: readonly TableStatus[];
  /** When it last answered, or was first seen (monotonic µs of the owner). */
  readonly heardAtUs: number;
}

export interface Outgoing {
  readonly to: ProcessId;
  readonly message: OwnerToAgent;
}

/**
 * The owner's scheduler for one changefeed (tiflow: cdc/scheduler/internal/v3/coordinator.go). A new coordinator first
 * asks every capture what it has and does nothing until all have answered; then it keeps each span on exactly one
 * capture.
 */
export class Coordinator {
  private spans: readonly Span[];
  /** The tables that `spans` was made for. */
  private tables: readonly Table[] = [];
  private members = new Map<CaptureId, Member>();
  private sets = new Map<string, ReplicationSet>();
  private heldBy = new Map<string, readonly Held[]>();
  private inbox: AgentToOwner[] = [];
  private initialized = false;
  private heartbeatAtUs = 0;
  private balanceAtUs: number;
  private moves: { readonly span: string; readonly to: ProcessId }[] = [];
  private failureNow: FeedStateReason | null = null;
  /** By span, why its sink is being rebuilt. */
  private warnings = new Map<string, FeedStateReason>();
  private syncpoints: Syncpoints | null = null;
  private log: MetaLog | null;
  private revision = 0;
  private tickedAtUs = 0;
  private draining = new Set<CaptureId>();
  /** The resolved ts that each span reported last; kept only without R-REDO-MONOTONE. */
  private reported = new Map<string, Ts>();
  /** Captures whose lease is over and whose writes may still be on the way, and since when. */
  private lost = new Map<CaptureId, number>();

  constructor(
    readonly spec: ChangefeedSpec,
    readonly epoch: number,
    private readonly ownerRevision: number,
    private checkpointTs: Ts,
    private resolvedTs: Ts,
    startedAtUs: number,
    private readonly balanceIntervalUs: number,
    /** Null in a document without tables. */
    readonly ddl: DdlManager | null = null,
  ) {
    this.spans = ddl === null ? spansOf(spec) : [];
    this.balanceAtUs = startedAtUs + balanceIntervalUs;
    this.log = spec.redo === undefined ? null : new MetaLog(spec.id, spec.redo, checkpointTs);
  }

  get checkpoint(): Ts {
    return this.checkpointTs;
  }

  get resolved(): Ts {
    return this.resolvedTs;
  }

  get position(): Position {
    return { checkpoint: this.checkpointTs, resolved: this.resolvedTs, barrier: this.ddl?.barrier };
  }

  /** Why the changefeed must start over; null while it need not. */
  get failure(): FeedStateReason | null {
    return this.failureNow;
  }

  /** Why a sink is being rebuilt; null while none is. */
  get warning(): FeedStateReason | null {
    const [first = null] = this.warnings.values();
    return first;
  }

  receive(message: AgentToOwner): void {
    this.inbox.push(message);
  }

  get points(): Syncpoints | null {
    return this.syncpoints;
  }

  get redo(): MetaLog | null {
    return this.log;
  }

  rebalance(nowUs: number): void {
    this.balanceAtUs = nowUs;
  }

  moveSpan(span: string, to: ProcessId): void {
    this.moves.push({ span, to });
  }

  /** Its spans go to the others, and it gets none, for as long as it lives. */
  drain(process: ProcessId): void {
    for (const [capture, member] of this.members) if (member.process === process) this.draining.add(capture);
  }

  /** Keeps the points of its changefeed, by what etcd holds of it. */
  keepPoints(stored: ChangefeedStatus, context: CaptureContext): void {
    this.syncpoints ??= Syncpoints.from(this.spec, stored.checkpoint, context);
    this.syncpoints?.tick(stored, context);
  }

  /** `revision`: of etcd, as far as this owner has seen it. */
  tick(alive: readonly CaptureRecord[], revision: number, context: CaptureContext): readonly Outgoing[] {
    const nowUs = context.ctx.monotonicUs();
    this.revision = revision;
    this.tickedAtUs = nowUs;
    const out: Outgoing[] = [];
    const newcomers = this.followMembership(alive, context);
    const answers = this.takeAnswers(context);
    if (!this.initialized) this.maybeInitialize(context);
    const failure = this.ddl?.sink?.failure ?? null;
    if (failure !== null) this.failureNow = ['feed.sink-failed', context.env.capture, failure];
    if (this.initialized) {
      this.followTables(context);
      for (const answer of answers) {
        for (const table of tablesOf(answer)) this.onTable(answer.capture, table, out, context);
      }
      this.followSets(out, context);
      this.schedule(nowUs, out, context);
    }
    this.advance(context);
    this.log?.tick(this.checkpointTs, this.logged(context), context);
    const due = nowUs >= this.heartbeatAtUs + context.env.config.ticdc.heartbeatUs;
    if (due) this.heartbeatAtUs = nowUs;
    for (const [capture, { process }] of this.members) {
      if (due || newcomers.includes(capture))
        out.push({ to: process, message: this.heartbeat(capture, context) });
    }
    return out;
  }

  /** What holds the checkpoint, outermost first. */
  blame(): readonly Held[] {
    if (this.ddl?.tables === null) return this.ddl.blame(this.tickedAtUs);
    if (!this.initialized) return [['held.captures-have-not-reported']];
    let slowest: ReplicationSet | null = null;
    for (const set of this.sets.values())
      if (slowest === null || set.checkpoint < slowest.checkpoint) slowest = set;
    if (this.ddl !== null && (slowest?.checkpoint ?? TS_MAX) >= this.ddl.checkpointMax)
      return this.ddl.blame(this.tickedAtUs);
    if (slowest === null) return [['held.no-span']];
    const span: Held = ['held.span', slowest.span.id];
    const holder = slowest.primary ?? slowest.secondary;
    if (holder === null) return [span, ['held.on-no-capture']];
    const member = this.members.get(holder);
    const silentUs = member === undefined ? 0 : this.tickedAtUs - member.heardAtUs;
    // What it last said is then no reason any more: nobody knows what it does.
    if (this.lost.has(holder)) return [span, ['held.capture-gone', holder]];
    if (silentUs > SILENT_US) return [span, ['held.capture-silent', holder, silentUs]];
    return [span, ['held.capture', holder], ...(this.heldBy.get(slowest.span.id) ?? [])];
  }

  spanRows(): ChangefeedRow['spans'] {
    return this.spans.map((span) => {
      const set = this.sets.get(span.id);
      const table = this.tables.find(({ id }) => id === span.table);
      return {
        span: span.id,
        startWords: span.startKey === '' ? '−∞' : span.startKey,
        endWords: span.endKey === '' ? '+∞' : span.endKey,
        state: set?.state ?? 'Absent',
        primary: set?.primary ?? null,
        secondary: set?.secondary ?? null,
        checkpointTs: set?.checkpoint ?? this.checkpointTs,
        ...(table === undefined ? {} : { table: { id: table.id, name: table.name } }),
      };
    });
  }

  ddlRow(): Pick<ChangefeedRow, 'ddl'> {
    return this.ddl === null ? {} : { ddl: this.ddl.row(this.tickedAtUs) };
  }

  clone(): Coordinator {
    const { spec, epoch, ownerRevision, checkpointTs, resolvedTs, balanceIntervalUs } = this;
    const ddl = this.ddl?.clone() ?? null;
    const copy = new Coordinator(
      spec,
      epoch,
      ownerRevision,
      checkpointTs,
      resolvedTs,
      0,
      balanceIntervalUs,
      ddl,
    );
    copy.spans = this.spans;
    copy.tables = this.tables;
    copy.members = new Map(this.members);
    for (const [span, set] of this.sets) copy.sets.set(span, set.clone());
    copy.heldBy = new Map(this.heldBy);
    copy.inbox = this.inbox.slice();
    copy.initialized = this.initialized;
    copy.heartbeatAtUs = this.heartbeatAtUs;
    copy.balanceAtUs = this.balanceAtUs;
    copy.moves = this.moves.slice();
    copy.failureNow = this.failureNow;
    copy.warnings = new Map(this.warnings);
    copy.syncpoints = this.syncpoints?.clone() ?? null;
    copy.log = this.log?.clone() ?? null;
    copy.revision = this.revision;
    copy.tickedAtUs = this.tickedAtUs;
    copy.lost = new Map(this.lost);
    copy.reported = new Map(this.reported);
    copy.draining = new Set(this.draining);
    return copy;
  }

  private followMembership(alive: readonly CaptureRecord[], context: CaptureContext): readonly CaptureId[] {
    const newcomers: CaptureId[] = [];
    for (const { capture, process } of alive) {
      if (this.members.has(capture)) continue;
      this.members.set(capture, { process, epoch: 0, tables: [], heardAtUs: this.tickedAtUs });
      newcomers.push(capture);
    }
    for (const capture of [...this.members.keys()]) {
      if (alive.some((record) => record.capture === capture)) continue;
      if (this.mustOutwait(capture, context)) continue;
      this.members.delete(capture);
      this.lost.delete(capture);
      this.draining.delete(capture);
    }
    return newcomers;
  }

  /**
   * The spans of a capture whose lease has ended stay with it for `captureRemoveTtlUs`. With R-FENCE leaseWait for a whole lease time: a
   * capture that stopped writing when its own clock said so has had all its writes answered or lost by then.
   */
  private mustOutwait(capture: CaptureId, context: CaptureContext): boolean {
    const { sessionTtlUs, captureRemoveTtlUs, fence } = context.env.config.ticdc;
    const fenced = extraRuleOn(context.env.rules, R_FENCE) && fence === 'leaseWait';
    const since = this.lost.get(capture) ?? this.tickedAtUs;
    this.lost.set(capture, since);
    return this.tickedAtUs - since < Math.max(captureRemoveTtlUs, fenced ? sessionTtlUs : 0);
  }

  /** Answers of known captures, addressed to this owner and epoch (R-EPOCH-FILTER). */
  private takeAnswers(context: CaptureContext): readonly AgentToOwner[] {
    const inbox = this.inbox;
    this.inbox = [];
    const filtered = ruleOn(context.env.rules, R_EPOCH_FILTER);
    return inbox.filter((answer) => {
      const member = this.members.get(answer.capture);
      if (member === undefined) return false;
      if (filtered) {
        if (answer.ownerRevision !== this.ownerRevision || answer.changefeedEpoch !== this.epoch)
          return false;
        if (member.epoch !== 0 && member.epoch !== answer.processorEpoch) return false;
      }
      if (answer.kind === 'ticdc.heartbeat-response') {
        const { processorEpoch: epoch, tables } = answer;
        this.members.set(answer.capture, { ...member, epoch, tables, heardAtUs: this.tickedAtUs });
      }
      return true;
    });
  }

  private maybeInitialize(context: CaptureContext): void {
    const members = [...this.members];
    if (members.length === 0 || members.some(([, member]) => member.epoch === 0)) return;
    if (this.ddl?.tables === null) return;
    this.initialized = true;
    this.addSets(context);
  }

  /** One span for each table that there is at the checkpoint. */
  private followTables(context: CaptureContext): void {
    const tables = this.ddl?.tables ?? this.tables;
    if (tables === this.tables) return;
    this.tables = tables;
    this.spans = spansOf(this.spec, tables);
    const wanted = new Set(this.spans.map(({ id }) => id));
    for (const [span, set] of this.sets) {
      if (wanted.has(span)) continue;
      this.change(set, context, () => set.giveUp());
      for (const map of [this.sets, this.heldBy, this.warnings, this.reported]) map.delete(span);
    }
    this.addSets(context);
  }

  /** For the spans that have none, from what the captures have reported. */
  private addSets(context: CaptureContext): void {
    const members = [...this.members];
    for (const span of this.spans) {
      if (this.sets.has(span.id)) continue;
      const reports = members.flatMap(([capture, { tables }]) =>
        tables.filter((table) => table.span === span.id).map((report) => ({ capture, report })),
      );
      const set = this.newSet(span, context);
      this.change(set, context, () => {
        set.rebuild(reports);
        return [];
      });
      this.sets.set(span.id, set);
    }
  }

  private newSet(span: Span, context: CaptureContext): ReplicationSet {
    const wait = ruleOn(context.env.rules, R_WAIT_UNDETERMINED);
    return new ReplicationSet(span, this.checkpointTs, this.resolvedTs, wait);
  }

  private onTable(capture: CaptureId, table: TableStatus, out: Outgoing[], context: CaptureContext): void {
    const set = this.sets.get(table.span);
    if (set === undefined) {
      this.removeIfGone(capture, table, out, context);
      return;
    }
    if (capture === (set.primary ?? set.secondary)) {
      this.heldBy.set(table.span, table.heldBy);
      if (table.warning === undefined) this.warnings.delete(table.span);
      else this.warnings.set(table.span, ['feed.sink-failed', capture, table.warning]);
    }
    if (table.state === 'Replicating' && !ruleOn(context.env.rules, 'R-REDO-MONOTONE'))
      this.reported.set(table.span, table.resolved);
    if (table.error !== undefined) this.failureNow = ['feed.sink-failed', capture, table.error];
    this.carryOut(
      set,
      this.change(set, context, () => set.onReport(capture, table)),
      out,
      context,
    );
  }

  /** A capture is told to stop the span of a dropped or truncated table for as long as it reports it. */
  private removeIfGone(
    to: CaptureId,
    { span: id, table, state }: TableStatus,
    out: Outgoing[],
    context: CaptureContext,
  ): void {
    if (table === undefined || state === 'Stopped' || this.ddl?.isGone(table) !== true) return;
    const span = spansOfTable(table, this.spec).find((each) => each.id === id);
    if (span !== undefined)
      this.carryOut(this.newSet(span, context), [{ to, action: 'remove', secondary: false }], out, context);
  }

  /** Captures that are gone, sets that ended, and failures. */
  private followSets(out: Outgoing[], context: CaptureContext): void {
    for (const set of [...this.sets.values()]) {
      for (const capture of [...set.captures]) {
        if (this.members.has(capture)) continue;
        this.carryOut(
          set,
          this.change(set, context, () => set.captureGone(capture)),
          out,
          context,
        );
      }
      if (set.failure !== null) this.failureNow = set.failure;
      if (set.removed) this.change(set, context, () => set.becomeAddable());
    }
  }

  private schedule(nowUs: number, out: Outgoing[], context: CaptureContext): void {
    const able = [...this.members]
      .filter(([capture, member]) => member.epoch !== 0 && !this.lost.has(capture))
      .map(([capture]) => capture);
    const staying = able.filter((capture) => !this.draining.has(capture));
    // Spans must be somewhere: with nobody else left, a capture that is drained keeps them.
    const ready = staying.length === 0 ? able : staying;
    if (ready.length === 0) return;
    for (const { set, to } of placeAbsent(this.sets.values(), ready)) {
      this.carryOut(
        set,
        this.change(set, context, () => set.add(to)),
        out,
        context,
      );
    }
    const moves = this.moves;
    this.moves = [];
    for (const { set, to } of drainMoves(this.sets.values(), this.draining, ready)) {
      this.carryOut(
        set,
        this.change(set, context, () => set.move(to)),
        out,
        context,
      );
    }
    for (const { span, to } of moves) {
      const set = this.sets.get(span);
      const dest = ready.find((capture) => this.members.get(capture)?.process === to);
      if (set === undefined || dest === undefined) continue;
      this.carryOut(
        set,
        this.change(set, context, () => set.move(dest)),
        out,
        context,
      );
    }
    if (nowUs < this.balanceAtUs) return;
    this.balanceAtUs = nowUs + this.balanceIntervalUs;
    for (const { set, to } of balance([...this.sets.values()], ready)) {
      this.carryOut(
        set,
        this.change(set, context, () => set.move(to)),
        out,
        context,
      );
    }
  }

  /** The smallest of all spans, also of those that no capture has (R-CKPT-MIN). */
  private advance(context: CaptureContext): void {
    if (!this.initialized) return;
    const all = ruleOn(context.env.rules, R_CKPT_MIN);
    let checkpoint = this.ddl?.checkpointMax ?? TS_MAX;
    let resolved = this.ddl?.coveredTs ?? TS_MAX;
    for (const set of this.sets.values()) {
      if (!all && set.state !== 'Replicating') continue;
      checkpoint = minTs(checkpoint, set.checkpoint);
      resolved = minTs(resolved, set.resolved);
    }
    if (checkpoint === TS_MAX) return;
    this.checkpointTs = checkpoint;
    this.resolvedTs = maxTs(this.resolvedTs, resolved);
  }

  /** Up to where every span has its rows in the redo log. */
  private logged({ env }: CaptureContext): Ts {
    const all = ruleOn(env.rules, 'R-REDO-ALL-SPANS');
    // The rows of a table that has no span yet are in no log (R-REDO-DDL).
    let logged = (ruleOn(env.rules, 'R-REDO-DDL') ? this.ddl?.coveredTs : this.ddl?.resolvedTs) ?? TS_MAX;
    if (this.ddl !== null && !this.initialized) return this.resolvedTs;
    for (const [span, set] of this.sets)
      if (all || set.state === 'Replicating') logged = minTs(logged, this.reported.get(span) ?? set.resolved);
    return logged === TS_MAX ? this.resolvedTs : logged;
  }

  private carryOut(
    set: ReplicationSet,
    orders: readonly Order[],
    out: Outgoing[],
    context: CaptureContext,
  ): void {
    for (const { to, action, secondary } of orders) {
      const member = this.members.get(to);
      if (member === undefined) continue;
      // From the resolved ts: what the dead capture had received but not written is lost (R-REDISPATCH-FROM-CKPT).
      const checkpoint = ruleOn(context.env.rules, R_REDISPATCH_FROM_CKPT) ? set.checkpoint : set.resolved;
      const message: OwnerToAgent = {
        kind: 'ticdc.dispatch-table',
        bytes: HEADER_BYTES + set.span.id.length,
        ...this.header(to),
        processorEpoch: member.epoch,
        span: set.span,
        action,
        secondary,
        checkpoint,
        token: this.revision,
      };
      out.push({ to: member.process, message });
    }
  }

  private change(
    set: ReplicationSet,
    context: CaptureContext,
    act: () => readonly Order[],
  ): readonly Order[] {
    const { state: from, primary, secondary } = set;
    const orders = act();
    if (set.state !== from || set.primary !== primary || set.secondary !== secondary) {
      context.ctx.trace({
        kind: 'span.state-changed',
        changefeed: this.spec.id,
        span: set.span.id,
        from,
        to: set.state,
        primary: set.primary,
        secondary: set.secondary,
      });
    }
    return orders;
  }

  private heartbeat(capture: CaptureId, context: CaptureContext): OwnerToAgent {
    const spans: string[] = [];
    for (const set of this.sets.values()) if (set.roleOf(capture) !== null) spans.push(set.span.id);
    const bytes = HEADER_BYTES + 16 * spans.length;
    const barrier = this.syncpoints === null ? {} : { barrier: this.syncpoints.barrier };
    const reach = this.log?.durable ?? null;
    const durable = reach === null ? {} : { durable: reach };
    const ddl = this.ddl === null ? {} : { ddl: this.ddl.barriers(context) };
    return { kind: 'ticdc.heartbeat', bytes, ...this.header(capture), spans, ...barrier, ...durable, ...ddl };
  }

  private header(capture: CaptureId) {
    const { ownerRevision } = this;
    return { changefeed: this.spec.id, changefeedEpoch: this.epoch, ownerRevision, capture };
  }
}

function tablesOf(answer: AgentToOwner): readonly TableStatus[] {
  return answer.kind === 'ticdc.heartbeat-response' ? answer.tables : [answer.table];
}

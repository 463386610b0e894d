import { ruleOn } from '../../model/config.ts';
import type { ChangefeedRow } from '../../model/frame.ts';
import type { CaptureId, ProcessId } from '../../model/ids.ts';
import type { LimitId } from '../../model/server-limits.ts';
import { TS_MAX, type Ts } from '../../model/ts.ts';
import type { ResolvedTsHoldReason } from '../../model/words/held.ts';
import type { ChangefeedStateReason } from '../../model/words/servers.ts';
import type { Message } from '../../sim/actor.ts';
import { R_EPOCH_FILTER } from './agent.ts';
import { CaptureManager } from './capture-manager.ts';
import type { DdlManager } from './ddl/ddl-manager.ts';
import { MetaLog } from './redo/meta-log.ts';
import { ReplicationManager } from './replication-manager.ts';
import type { ChangefeedStatus, Position } from './keys.ts';
import type { CaptureContext } from './capture-context.ts';
import type { AgentToOwner, ChangefeedSpec, OwnerToAgent, TableStatus } from './msg.ts';
import type { ReplicationSet } from './replication-set.ts';
import type { Roster } from './roster.ts';
import { spansOf } from './span.ts';
import { balance, drainMoves, placeAbsent, type Placement } from './schedulers.ts';
import {
  NO_WATERMARKS,
  withConnectionLost,
  withWatermarkAnswered,
  withWatermarkSent,
} from './sinks/watermark.ts';
import { Syncpoints } from './syncpoint.ts';
import type { OwnerWaits } from './waits.ts';

const HEADER_BYTES = 64;

export interface OwnerMessage {
  readonly to: ProcessId;
  readonly message: OwnerToAgent;
}

/**
 * The owner's scheduler for one changefeed (tiflow: cdc/scheduler/internal/v3/coordinator.go). It keeps each span on exactly
 * one capture, but schedules nothing while any capture has never told it what it has.
 */
export class Coordinator {
  readonly epoch: number;
  private captures = new CaptureManager();
  private replication: ReplicationManager;
  private inbox: AgentToOwner[] = [];
  private initialized = false;
  private heartbeatAtUs = 0;
  /** The time of the balancer's next round. The first is due at once. */
  private balanceAtUs = 0;
  /** True if the balancer's last round moved spans, in which case the next round starts without a delay. */
  private isBalancing = false;
  private moves: { readonly span: string; readonly to: ProcessId }[] = [];
  private failureNow: ChangefeedStateReason | null = null;
  private syncpoints: Syncpoints | null = null;
  private log: MetaLog | null;
  private tickedAtUs = 0;
  private watermark = NO_WATERMARKS;

  constructor(
    readonly spec: ChangefeedSpec,
    { epoch, checkpoint, resolved }: Pick<ChangefeedStatus, 'epoch' | 'checkpoint' | 'resolved'>,
    private readonly ownerRevision: number,
    /** The manager of schema changes, or null in a scenario without tables. */
    readonly ddl: DdlManager | null = null,
  ) {
    this.epoch = epoch;
    this.replication = new ReplicationManager(spec, ddl === null ? spansOf(spec) : [], checkpoint, resolved);
    this.log = spec.redo === undefined ? null : new MetaLog(spec.id, spec.redo, checkpoint);
  }

  get checkpoint(): Ts {
    return this.replication.checkpoint;
  }

  get resolved(): Ts {
    return this.replication.resolved;
  }

  get position(): Position {
    return { checkpoint: this.checkpoint, resolved: this.resolved, barrier: this.ddl?.barrier };
  }

  /** The error that forces the changefeed to restart or fail, or null. */
  get failure(): ChangefeedStateReason | null {
    return this.ddl?.refusal ?? this.failureNow;
  }

  /** The error that puts the changefeed in the state `warning`, or null. It comes from the DDL sink, a span's sink or a watermark. */
  get warning(): ChangefeedStateReason | null {
    const { error } = this.watermark;
    return this.ddl?.sink?.reason ?? this.replication.warning ?? (error && ['feed.watermark-failed', error]);
  }

  get hasFailedWatermark(): boolean {
    return this.watermark.error !== null;
  }

  onAnnounced(request: number, nowUs: number): void {
    if (request !== 0) this.watermark = withWatermarkSent(this.watermark, request, nowUs);
  }

  onDisconnected(peer: ProcessId): void {
    this.watermark = withConnectionLost(this.watermark, this.spec.sink, peer);
  }

  /**
   * Handles the target's response to a watermark, and returns false for any other message. An error puts the changefeed in the
   * state `warning` until a later watermark succeeds (tiflow: cdc/owner/ddl_sink.go, retrySinkAction).
   */
  takesWatermarkAnswer({
    kind,
    id,
    error = null,
  }: Message & { readonly id?: number; readonly error?: string | null }): boolean {
    if (!(kind.startsWith('mq.') || kind.startsWith('s3.'))) return false;
    const answered = withWatermarkAnswered(this.watermark, id, error);
    if (answered === null) return false;
    this.watermark = answered;
    return true;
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

  /** True once every capture has reported its spans, which the coordinator needs before it schedules any. */
  get isScheduling(): boolean {
    return this.initialized && this.captures.haveReported;
  }

  hasSpansOn(process: ProcessId): boolean {
    return [...this.replication.all()].some(
      ({ primary }) => primary !== null && this.captures.members.get(primary)?.process === process,
    );
  }

  moveSpan(span: string, to: ProcessId): void {
    this.moves.push({ span, to });
  }

  /** Advances the changefeed's syncpoints, if it has any, based on its status in etcd. */
  tickSyncpoints(stored: ChangefeedStatus, context: CaptureContext): void {
    if (this.spec.syncpointIntervalUs === undefined) return;
    this.syncpoints ??= Syncpoints.from(this.spec, stored.checkpoint, context);
    this.syncpoints.tick(stored, context);
  }

  /** Runs one scheduling round, and returns the messages to send. `revision` is the newest etcd revision that this owner has seen. */
  tick(roster: Roster, revision: number, context: CaptureContext): readonly OwnerMessage[] {
    const nowUs = context.ctx.monotonicUs();
    this.tickedAtUs = nowUs;
    const newcomers = this.captures.follow(roster, nowUs);
    const answers = this.takeAnswers(context);
    if (!this.initialized) this.maybeInitialize(context);
    if (this.initialized) this.replicate(answers, context);
    this.log?.tick(this.checkpoint, this.logged(context), context);
    const redoLogError = this.log?.failure ?? this.ddl?.log?.failure ?? null;
    if (redoLogError !== null) this.failureNow = ['feed.sink-failed', context.env.capture, redoLogError];
    const outgoingMessages = this.dispatchMessages(revision);
    const isHeartbeatDue = nowUs >= this.heartbeatAtUs + context.env.config.ticdc.heartbeatUs;
    if (isHeartbeatDue) this.heartbeatAtUs = nowUs;
    for (const [capture, { process }] of this.captures.members) {
      if (isHeartbeatDue || newcomers.includes(capture))
        outgoingMessages.push({ to: process, message: this.heartbeat(capture, context) });
    }
    return outgoingMessages;
  }

  /** Returns the chain of reasons that hold back the checkpoint, outermost first. */
  blame(): readonly ResolvedTsHoldReason[] {
    if (this.ddl?.tables === null) return this.ddl.blame(this.tickedAtUs);
    if (!this.initialized) return [['held.captures-have-not-reported']];
    const slowest = this.replication.slowest();
    if (this.ddl !== null && (slowest?.checkpoint ?? TS_MAX) >= this.ddl.checkpointMax)
      return this.ddl.blame(this.tickedAtUs);
    if (slowest === null) return [['held.no-span']];
    const span: ResolvedTsHoldReason = ['held.span', slowest.span.id];
    const holdingCapture = slowest.primary ?? slowest.secondary;
    if (holdingCapture === null)
      return [span, [this.isScheduling ? 'held.on-no-capture' : 'held.captures-have-not-reported']];
    const unresponsive = this.captures.whyUnresponsive(holdingCapture, this.tickedAtUs);
    // The capture is gone or silent, so the reasons that it last reported are out of date.
    if (unresponsive !== null) return [span, unresponsive];
    return [span, ['held.capture', holdingCapture], ...this.replication.blame(slowest.span.id)];
  }

  get waits(): OwnerWaits {
    const { members, departed } = this.captures;
    return {
      departed,
      unreported: [...members].flatMap(([capture, { epoch }]) => (epoch === 0 ? [capture] : [])),
      spans: [...this.replication.all()].map(({ span, primary, captures, checkpoint }) => ({
        span: span.id,
        holders: primary === null ? [...captures] : [primary],
        checkpoint,
      })),
      hasPendingDdl: this.ddl?.hasPending ?? false,
      ddl: this.ddl?.sink?.waits ?? null,
      redo: [...(this.log?.awaited ?? []), ...(this.ddl?.log?.awaited ?? [])],
      syncpoint: this.syncpoints?.awaited ?? [],
    };
  }

  spanRows(): ChangefeedRow['spans'] {
    return this.replication.rows();
  }

  ddlRow(): Pick<ChangefeedRow, 'ddl'> {
    return this.ddl === null ? {} : { ddl: this.ddl.row(this.tickedAtUs) };
  }

  clone(): Coordinator {
    const ddlManager = this.ddl?.clone() ?? null;
    const copy = new Coordinator(this.spec, this, this.ownerRevision, ddlManager);
    copy.captures = this.captures.clone();
    copy.replication = this.replication.clone();
    copy.inbox = this.inbox.slice();
    copy.initialized = this.initialized;
    copy.heartbeatAtUs = this.heartbeatAtUs;
    copy.balanceAtUs = this.balanceAtUs;
    copy.isBalancing = this.isBalancing;
    copy.moves = this.moves.slice();
    copy.failureNow = this.failureNow;
    copy.syncpoints = this.syncpoints?.clone() ?? null;
    copy.log = this.log?.clone() ?? null;
    copy.watermark = this.watermark;
    copy.tickedAtUs = this.tickedAtUs;
    return copy;
  }

  /** Empties the inbox, and returns the responses that are from known captures and for this owner and epoch (R-EPOCH-FILTER). */
  private takeAnswers(context: CaptureContext): readonly AgentToOwner[] {
    const inbox = this.inbox;
    this.inbox = [];
    const filtersByEpoch = ruleOn(context.env.rules, R_EPOCH_FILTER);
    return inbox.filter((answer) => {
      const member = this.captures.members.get(answer.capture);
      if (member === undefined) return false;
      if (filtersByEpoch) {
        if (answer.ownerRevision !== this.ownerRevision || answer.changefeedEpoch !== this.epoch)
          return false;
        if (member.epoch !== 0 && member.epoch !== answer.processorEpoch) return false;
      }
      if (answer.kind === 'ticdc.heartbeat-response')
        this.captures.onHeartbeatResponse(answer, this.tickedAtUs);
      if (answer.kind === 'ticdc.heartbeat-response' && answer.error !== undefined)
        this.failureNow = ['feed.sink-failed', answer.capture, answer.error];
      return true;
    });
  }

  private maybeInitialize(context: CaptureContext): void {
    if (!this.captures.haveReported || this.ddl?.tables === null) return;
    this.initialized = true;
    this.replication.addSets(this.captures, context);
  }

  /** Updates the replication sets from the captures' responses, schedules spans, and advances the checkpoint. */
  private replicate(answers: readonly AgentToOwner[], context: CaptureContext): void {
    const { replication, captures, ddl } = this;
    const tables = ddl?.tables ?? null;
    if (tables !== null) replication.followTables(tables, captures, context);
    for (const answer of answers)
      for (const table of tablesOf(answer)) replication.onReport(answer.capture, table, ddl, context);
    replication.followSets(captures, context);
    this.failureNow = replication.takeFailure() ?? this.failureNow;
    this.schedule(context);
    replication.advance(ddl, context, this.syncpoints?.barrier);
  }

  /** Runs the schedulers in the order of their priority (tiflow: cdc/scheduler/internal/v3/scheduler/scheduler_manager.go). */
  private schedule(context: CaptureContext): void {
    const { replication, captures, moves } = this;
    this.moves = [];
    const ready = captures.ready();
    if (!this.isScheduling || ready.length === 0) return;
    const sets = [...replication.all()];
    const absent = placeAbsent(sets, ready);
    replication.add(limited('ticdc.span-adds', absent, 0, context), context);
    replication.move(
      limited('ticdc.span-moves', drainMoves(sets, captures.draining, ready), 0, context),
      context,
    );
    for (const { span, to: process } of moves) {
      const replicationSet = replication.setOf(span);
      const to = ready.find((capture) => captures.members.get(capture)?.process === process);
      if (replicationSet !== undefined && to !== undefined)
        replication.move([{ set: replicationSet, to }], context);
    }
    if (absent.length === 0 && moves.length === 0) this.rebalance(sets, ready, context);
  }

  /** Runs a round of the balancer if one is due (tiflow: cdc/scheduler/internal/v3/scheduler/scheduler_balance.go). */
  private rebalance(
    sets: readonly ReplicationSet[],
    ready: readonly CaptureId[],
    context: CaptureContext,
  ): void {
    if (!this.isBalancing && this.tickedAtUs < this.balanceAtUs) return;
    const running = sets.filter(({ state }) => state !== 'Replicating').length;
    if (running >= context.ctx.limit('ticdc.span-moves')) return;
    if (!this.isBalancing) this.balanceAtUs = this.tickedAtUs + context.env.config.ticdc.balanceIntervalUs;
    if (this.captures.draining.size > 0) return;
    const placements = balance(sets, ready);
    this.isBalancing = placements.length > 0;
    this.replication.move(limited('ticdc.span-moves', placements, running, context), context);
  }

  /**
   * Returns the ts up to which all rows are in the redo log. In a changefeed with schema changes, the spans are unknown until the
   * coordinator is initialized, so until then this is the current resolved ts.
   */
  private logged(context: CaptureContext): Ts {
    return this.ddl !== null && !this.initialized
      ? this.resolved
      : this.replication.logged(this.ddl, context);
  }

  private dispatchMessages(revision: number): OwnerMessage[] {
    const outgoingMessages: OwnerMessage[] = [];
    for (const { to, span, action, secondary, checkpoint } of this.replication.takeDispatches()) {
      const member = this.captures.members.get(to);
      if (member === undefined) continue;
      const message: OwnerToAgent = {
        kind: 'ticdc.dispatch-table',
        bytes: HEADER_BYTES + span.id.length,
        ...this.header(to),
        processorEpoch: member.epoch,
        span,
        action,
        secondary,
        checkpoint,
        token: revision,
      };
      outgoingMessages.push({ to: member.process, message });
    }
    return outgoingMessages;
  }

  private heartbeat(capture: CaptureId, context: CaptureContext): OwnerToAgent {
    const spans = this.replication.spansOn(capture);
    const bytes = HEADER_BYTES + 16 * spans.length;
    const barrier = this.syncpoints === null ? {} : { barrier: this.syncpoints.barrier };
    const durableTs = this.log?.durable ?? null;
    const durable = durableTs === null ? {} : { durable: durableTs };
    const ddlField = this.ddl === null ? {} : { ddl: this.ddl.barriers(context) };
    return {
      kind: 'ticdc.heartbeat',
      bytes,
      ...this.header(capture),
      spans,
      ...barrier,
      ...durable,
      ...ddlField,
    };
  }

  private header(capture: CaptureId) {
    const { ownerRevision } = this;
    return { changefeed: this.spec.id, changefeedEpoch: this.epoch, ownerRevision, capture };
  }
}

/** Returns as many of `placements` as the concurrency limit `id` allows besides the `running` ones. The rest wait for a later tick. */
function limited(
  id: LimitId,
  placements: readonly Placement[],
  running: number,
  { ctx }: CaptureContext,
): readonly Placement[] {
  return ctx.reaches(id, running + placements.length)
    ? placements.slice(0, ctx.limit(id) - running)
    : placements;
}

function tablesOf(answer: AgentToOwner): readonly TableStatus[] {
  return answer.kind === 'ticdc.heartbeat-response' ? answer.tables : [answer.table];
}

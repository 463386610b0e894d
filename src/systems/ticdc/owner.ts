import type { Message } from '../../sim/actor.ts';
import type { ChangefeedRow } from '../../model/frame.ts';
import type { ChangefeedId, ProcessId } from '../../model/ids.ts';
import type { Ts } from '../../model/ts.ts';
import type { EtcdTxnResponse } from '../etcd/msg.ts';
import type { TsoResponse, UpdateSafePointResponse } from '../pd/msg.ts';
import { Coordinator, type OwnerMessage } from './coordinator.ts';
import { DdlManager } from './ddl/ddl-manager.ts';
import type { EtcdClient, Purpose } from './etcd-client.ts';
import { GcManager } from './gc-manager.ts';
import { infoKey, isRunning, type ChangefeedStatus, type Position } from './keys.ts';
import type { CaptureContext } from './capture-context.ts';
import { BEGINNING, checkpointsToKeep, Lifecycle } from './lifecycle.ts';
import type { Mirror, StoredStatus } from './mirror.ts';
import type { AgentToOwner, ChangefeedSpec, MoveSpan, SetChangefeed, UpdateChangefeed } from './msg.ts';
import { PdClock } from './pd-clock.ts';
import type { Processor } from './processor.ts';
import { LogCleanup } from './redo/cleanup.ts';
import { Retries } from './retries.ts';
import { EMPTY_ROSTER, followRoster } from './roster.ts';
import { announce } from './sinks/watermark.ts';
import { StatusWriter, type StatusWrite } from './status-writer.ts';
import { changefeedRow } from './status.ts';
import type { OwnerWaits } from './waits.ts';

/** The shortest interval between watermarks to a changefeed's target (tiflow: cdc/owner/ddl_sink.go). */
const ANNOUNCE_EVERY_US = 1_000_000;

/**
 * The owner role of the elected capture. On each tick it fetches PD's time, initializes changefeeds, runs their coordinators, persists
 * their progress and updates the GC safe point. `revision` is the create revision of its owner key, which is higher for a newer owner.
 */
export class Owner {
  private coordinators = new Map<ChangefeedId, Coordinator>();
  /** The changefeeds that this owner has seen in etcd. */
  private knownChangefeeds = new Map<ChangefeedId, ChangefeedSpec>();
  /** The last DDL manager of each changefeed that has stopped running. A restart uses it only if the rule R-DDL-FORGET is off. */
  private retired = new Map<ChangefeedId, DdlManager>();
  private cleanups: readonly LogCleanup[] = [];
  private roster = EMPTY_ROSTER;
  private clock = new PdClock();
  private gc = new GcManager();
  private retries = new Retries();
  private lifecycle = new Lifecycle(this.clock, this.gc, this.retries);
  private writer: StatusWriter;
  private hasStarted = false;
  private isAskedToResign = false;
  /** By changefeed, the time at which the owner last announced the checkpoint to the target's readers. */
  private announcedUs = new Map<ChangefeedId, number>();

  constructor(
    readonly revision: number,
    private readonly key: string,
  ) {
    this.writer = new StatusWriter(key, revision);
  }

  receive(message: AgentToOwner): void {
    this.coordinators.get(message.changefeed)?.receive(message);
  }

  askToResign(): void {
    this.isAskedToResign = true;
  }

  /** True if the owner was asked to resign and can do so now. It handles no request while it waits for etcd. */
  get resigns(): boolean {
    return this.isAskedToResign && !this.waitsForEtcd;
  }

  moveSpan(message: MoveSpan): void {
    this.coordinators.get(message.changefeed)?.moveSpan(message.span, message.toProcess);
  }

  setChangefeed(order: SetChangefeed): void {
    this.lifecycle.setChangefeed(order);
  }

  updateChangefeed(order: UpdateChangefeed): void {
    this.lifecycle.updateChangefeed(order);
  }

  /**
   * True if the owner accepts a request to drain this capture. TiCDC consults only changefeeds that are `normal` and whose captures have
   * all reported; the others follow once one starts draining (tiflow: cdc/owner/owner.go, handleDrainCaptures). Unlike in TiCDC, an idle
   * capture is marked as drained too.
   */
  mayDrain(process: ProcessId, mirror: Mirror): boolean {
    if (this.waitsForEtcd) return false;
    const running = mirror.changefeeds().flatMap(({ id }) => {
      const state = mirror.status(id)?.status.state;
      if (state === undefined || !(isRunning(state) || state === 'pending')) return [];
      const coordinator = this.coordinators.get(id);
      const isAsked = state === 'normal' && coordinator?.isScheduling === true;
      return [{ isAsked, hasSpans: coordinator?.hasSpansOn(process) === true }];
    });
    return running.every(({ isAsked }) => isAsked) || running.some((each) => each.isAsked && each.hasSpans);
  }

  start(mirror: Mirror, context: CaptureContext): void {
    this.hasStarted = true;
    this.roster = followRoster(this.roster, mirror.captures(), context);
  }

  /** Runs one owner tick, and returns the messages for the captures. Schema changes come from the `processor` of the same capture. */
  tick(
    mirror: Mirror,
    etcd: EtcdClient,
    processor: Pick<Processor, 'jobsOf'>,
    context: CaptureContext,
  ): readonly OwnerMessage[] {
    this.clock.tick(context);
    this.cleanups = this.cleanups.filter(({ done }) => !done);
    for (const cleanup of this.cleanups) cleanup.tick(context);
    // The owner's tick blocks on its etcd transaction, so no heartbeat carries a new barrier meanwhile (tiflow:
    // pkg/orchestrator/etcd_worker.go, Run).
    if (this.waitsForEtcd) return [];
    this.roster = followRoster(this.roster, mirror.captures(), context);
    const outgoingMessages: OwnerMessage[] = [];
    if (this.writer.isAheadOf(mirror)) return outgoingMessages;
    for (const spec of mirror.changefeeds()) {
      this.knownChangefeeds.set(spec.id, spec);
      const storedStatus = mirror.status(spec.id);
      if (storedStatus === null) {
        this.initialize(spec, etcd, context);
        continue;
      }
      if (!this.writer.isSaving(spec.id))
        this.save(
          storedStatus,
          this.lifecycle.next(spec, storedStatus, this.reached(storedStatus), context),
          etcd,
          context,
        );
      const { status } = storedStatus;
      if (!isRunning(status.state)) {
        this.retire(spec.id);
        if (status.state === 'pending')
          this.save(storedStatus, this.retries.whilePending(storedStatus, context), etcd, context);
        continue;
      }
      const coordinator = this.coordinatorOf(spec, status, context);
      coordinator.tickSyncpoints(status, context);
      coordinator.ddl?.tick(status, processor.jobsOf(spec.id), context, coordinator.redo?.checkpoint);
      outgoingMessages.push(...coordinator.tick(this.roster, mirror.revision, context));
      // A failed watermark is retried even if the checkpoint is not advancing, so that its warning ends when the sink is back.
      if (coordinator.hasFailedWatermark) this.maybeAnnounce(spec.id, status.checkpoint, context);
      const write =
        this.retries.whileRunning(storedStatus, coordinator, context) ?? progressOf(coordinator, status);
      this.save(storedStatus, write, etcd, context);
    }
    this.gc.tick(checkpointsToKeep(mirror), context);
    return outgoingMessages;
  }

  /**
   * Detects removed changefeeds from the etcd watch. The response to a removal can be lost, and a former owner's removal can take effect
   * late.
   */
  onMirrorChanged(mirror: Mirror, context: CaptureContext): void {
    for (const id of this.knownChangefeeds.keys()) if (!mirror.has(infoKey(id))) this.onRemoved(id, context);
  }

  onTso(message: TsoResponse): void {
    this.clock.onTso(message);
  }

  pdOverdue(context: CaptureContext): boolean {
    return this.clock.isOverdue(context);
  }

  /** Handles PD's response to a safe point update, and starts or resumes a changefeed that was waiting for it. */
  onSafePoint(
    message: UpdateSafePointResponse,
    mirror: Mirror,
    etcd: EtcdClient,
    context: CaptureContext,
  ): void {
    const changefeed = this.gc.onAnswer(message);
    const spec = mirror.changefeeds().find(({ id }) => id === changefeed);
    if (spec === undefined) return;
    const storedStatus = mirror.status(spec.id);
    if (storedStatus === null) this.initialize(spec, etcd, context);
    else if (!this.writer.isSaving(spec.id))
      this.save(
        storedStatus,
        this.lifecycle.ordered(storedStatus, this.reached(storedStatus), context),
        etcd,
        context,
      );
  }

  /** Handles a response from a changefeed's target or the redo log's storage. Returns false if it is not for this owner. */
  answer(from: ProcessId, message: Message, context: CaptureContext): boolean {
    for (const { redo } of this.coordinators.values())
      if (redo?.receive(from, message, context) === true) return true;
    for (const { points } of this.coordinators.values())
      if (points?.receive(from, message, context) === true) return true;
    for (const { ddl } of this.coordinators.values())
      if ([ddl?.sink, ddl?.log].some((each) => each?.receive(from, message, context) === true)) return true;
    for (const coordinator of this.coordinators.values())
      if (coordinator.takesWatermarkAnswer(message)) return true;
    return this.cleanups.some((cleanup) => cleanup.receive(from, message, context));
  }

  /** Passes a sink timer to a syncpoint writer or DDL sink. Returns false if the timer is not this owner's. */
  timer(table: string, due: object, context: CaptureContext): boolean {
    for (const { points, ddl } of this.coordinators.values()) {
      const writer = [points, ddl?.sink].find((each) => each?.table === table);
      if (writer === undefined) continue;
      writer?.timer(due, context);
      return true;
    }
    return false;
  }

  onDisconnected(peer: ProcessId, context: CaptureContext): void {
    for (const coordinator of this.coordinators.values()) {
      const { points, redo, ddl } = coordinator;
      coordinator.onDisconnected(peer);
      ddl?.sink?.disconnected(peer, context);
      ddl?.log?.disconnected(peer, context);
      points?.disconnected(peer, context);
      redo?.disconnected(peer, context);
    }
    for (const cleanup of this.cleanups) cleanup.disconnected(peer, context);
  }

  onPdDisconnected(): void {
    this.clock.onPdDisconnected();
    this.gc.onPdDisconnected();
  }

  onSaved(
    purpose: Extract<Purpose, { for: 'status' }>,
    answer: EtcdTxnResponse,
    context: CaptureContext,
  ): void {
    const { changefeed, status, reason } = purpose;
    this.writer.onAnswer(changefeed, answer);
    context.ctx.sometimes('ticdc.status-write-refused', !answer.succeeded);
    if (!answer.succeeded) return;
    this.gc.releaseOwnSafePoint(changefeed);
    if (status.state === 'removed') {
      this.onRemoved(changefeed, context);
      return;
    }
    if (reason !== null) {
      context.ctx.sometimes('ticdc.changefeed-starts-over', status.state === 'pending');
      context.ctx.sometimes('sink.gave-up', reason[0] === 'feed.sink-failed');
      context.ctx.trace({ kind: 'changefeed.state-changed', changefeed, state: status.state, reason });
      return;
    }
    const heldBy = this.coordinators.get(changefeed)?.blame() ?? [];
    const { checkpoint, resolved } = status;
    context.ctx.trace({
      kind: 'changefeed.checkpoint',
      changefeed,
      checkpoint,
      resolved,
      pdNow: this.clock.now,
      heldBy,
    });
    this.maybeAnnounce(changefeed, checkpoint, context);
  }

  rows(mirror: Mirror): readonly ChangefeedRow[] {
    return mirror
      .changefeeds()
      .map(({ id }) =>
        changefeedRow(id, mirror.status(id)?.status, this.coordinators.get(id), this.clock.now),
      );
  }

  restartAtUs(changefeed: ChangefeedId): number | null {
    return this.retries.restartAtUs(changefeed);
  }

  waits(changefeed: ChangefeedId): OwnerWaits | null {
    return this.coordinators.get(changefeed)?.waits ?? null;
  }

  clone(): Owner {
    const copy = new Owner(this.revision, this.key);
    for (const [id, coordinator] of this.coordinators) copy.coordinators.set(id, coordinator.clone());
    copy.knownChangefeeds = new Map(this.knownChangefeeds);
    copy.retired = new Map(this.retired);
    copy.cleanups = this.cleanups.map((cleanup) => cleanup.clone());
    copy.roster = this.roster;
    copy.clock = this.clock.clone();
    copy.gc = this.gc.clone();
    copy.retries = this.retries.clone();
    copy.lifecycle = this.lifecycle.clone(copy.clock, copy.gc, copy.retries);
    copy.hasStarted = this.hasStarted;
    copy.isAskedToResign = this.isAskedToResign;
    copy.writer = this.writer.clone();
    copy.announcedUs = new Map(this.announcedUs);
    return copy;
  }

  private get waitsForEtcd(): boolean {
    return !this.hasStarted || this.writer.isBusy;
  }

  /** Drops all state of a removed changefeed, so that its name can be reused, and starts deleting its redo log. */
  private onRemoved(changefeed: ChangefeedId, context: CaptureContext): void {
    const spec = this.knownChangefeeds.get(changefeed);
    if (spec === undefined) return;
    for (const map of [this.knownChangefeeds, this.coordinators, this.retired, this.announcedUs])
      map.delete(changefeed);
    this.lifecycle.forget(changefeed);
    this.retries.forget(changefeed);
    this.gc.releaseOwnSafePoint(changefeed);
    const reason = ['feed.set-by-operator', 'removed'] as const;
    context.ctx.trace({ kind: 'changefeed.state-changed', changefeed, state: 'removed', reason });
    if (spec.redo === undefined) return;
    const cleanup = new LogCleanup(changefeed);
    this.cleanups = [...this.cleanups, cleanup];
    cleanup.tick(context);
  }

  private retire(changefeed: ChangefeedId): void {
    const ddlManager = this.coordinators.get(changefeed)?.ddl ?? null;
    if (ddlManager !== null) this.retired.set(changefeed, ddlManager);
    this.coordinators.delete(changefeed);
  }

  private maybeAnnounce(changefeed: ChangefeedId, checkpoint: Ts, context: CaptureContext): void {
    const coordinator = this.coordinators.get(changefeed);
    const nowUs = context.ctx.monotonicUs();
    if (coordinator?.spec.sink === undefined || checkpoint <= BEGINNING) return;
    if (nowUs < (this.announcedUs.get(changefeed) ?? 0) + ANNOUNCE_EVERY_US) return;
    this.announcedUs.set(changefeed, nowUs);
    coordinator.onAnnounced(announce(coordinator.spec.sink, changefeed, checkpoint, context), nowUs);
  }

  /** Saves a new changefeed's first status, which has its start ts. */
  private initialize(spec: ChangefeedSpec, etcd: EtcdClient, context: CaptureContext): void {
    this.save({ id: spec.id, modRevision: 0 }, this.lifecycle.first(spec, context), etcd, context);
  }

  private coordinatorOf(
    spec: ChangefeedSpec,
    status: ChangefeedStatus,
    context: CaptureContext,
  ): Coordinator {
    const existingCoordinator = this.coordinators.get(spec.id);
    if (existingCoordinator !== undefined && existingCoordinator.epoch === status.epoch)
      return existingCoordinator;
    const retiredDdl = this.retired.get(spec.id) ?? null;
    const ddlManager =
      context.env.tables === undefined ? null : DdlManager.from(spec, status, retiredDdl, context);
    const newCoordinator = new Coordinator(spec, status, this.revision, ddlManager);
    this.coordinators.set(spec.id, newCoordinator);
    return newCoordinator;
  }

  /**
   * Returns the changefeed's newest progress: its coordinator's, or the one in etcd if that is ahead. A coordinator that started during a
   * save can be behind etcd.
   */
  private reached({ id, status }: StoredStatus): Position {
    const coordinator = this.coordinators.get(id);
    const { checkpoint, resolved, barrier } = status;
    return coordinator === undefined || coordinator.checkpoint < checkpoint
      ? { checkpoint, resolved, barrier }
      : coordinator.position;
  }

  private save(
    stored: Pick<StoredStatus, 'id' | 'modRevision'>,
    write: StatusWrite | null,
    etcd: EtcdClient,
    context: CaptureContext,
  ): void {
    if (write !== null) this.writer.save(stored, write, etcd, context);
  }
}

/**
 * Returns a status to save if the progress differs from the stored one, or else null. As in TiCDC and TiKV-CDC, any different value is
 * written, because progress never decreases.
 */
function progressOf(coordinator: Coordinator, status: ChangefeedStatus): StatusWrite | null {
  const { checkpoint, resolved, barrier } = coordinator.position;
  if (checkpoint === status.checkpoint && resolved === status.resolved && barrier === status.barrier)
    return null;
  return { status: { ...status, checkpoint, resolved, barrier }, reason: null };
}

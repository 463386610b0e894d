import { ruleOn } from '../../model/config.ts';
import type { Message } from '../../sim/actor.ts';
import type { ChangefeedRow } from '../../model/frame.ts';
import type { CaptureId, ChangefeedId, ProcessId } from '../../model/ids.ts';
import { physicalMs, TS_ZERO, type Ts } from '../../model/ts.ts';
import type { Held } from '../../model/words/held.ts';
import type { FeedStateReason } from '../../model/words/servers.ts';
import type { EtcdCompare, EtcdOp, EtcdTxnResponse } from '../etcd/msg.ts';
import type { TsoRequest, TsoResponse, UpdateSafePointResponse } from '../pd/msg.ts';
import { Coordinator, type Outgoing } from './coordinator.ts';
import { DdlManager } from './ddl/ddl-manager.ts';
import type { EtcdClient, Purpose } from './etcd-client.ts';
import { GcManager } from './gc-manager.ts';
import {
  encodeInfo,
  encodeStatus,
  infoKey,
  isRunning,
  statusKey,
  type ChangefeedStatus,
  type Position,
} from './keys.ts';
import type { CaptureContext } from './capture-context.ts';
import type { Mirror, StoredStatus } from './mirror.ts';
import type { AgentToOwner, ChangefeedSpec, MoveSpan, SetChangefeed, UpdateChangefeed } from './msg.ts';
import type { Processor } from './processor.ts';
import { LogCleanup } from './redo/cleanup.ts';
import { Retries } from './retries.ts';
import { announce } from './sinks/watermark.ts';

export const R_OWNER_TXN_GUARD = 'R-OWNER-TXN-GUARD';

/** tiflow: cdc/owner/ddl_sink.go */
const ANNOUNCE_EVERY_US = 1_000_000;

/** The first timestamp of all: replicate what was written before, too. */
const BEGINNING = 1 as Ts;

/** No two changefeeds of one name share an epoch, so nothing of a removed one is taken for its successor's. */
const EPOCHS_PER_GENERATION = 1_000_000;

/**
 * What the elected capture does every tick: it learns PD's time, sets changefeeds up, runs their
 * coordinators, persists their progress and keeps PD from collecting what they still need. `revision` is the
 * create revision of its owner key: a newer owner has a larger one.
 */
export class Owner {
  private coordinators = new Map<ChangefeedId, Coordinator>();
  /** The changefeeds that this owner has seen in etcd. */
  private known = new Map<ChangefeedId, ChangefeedSpec>();
  /** Of changefeeds that were stopped. Only a start without R-DDL-FORGET looks at them. */
  private retired = new Map<ChangefeedId, DdlManager>();
  private cleanups: readonly LogCleanup[] = [];
  private pdNowTs = TS_ZERO;
  private tso = { id: 0, sentAtUs: 0, answeredSentAtUs: -1 };
  private firstSeenUs = new Map<ChangefeedId, number>();
  private saving = new Set<ChangefeedId>();
  /** The mirror must have seen our own last write before anything depends on it. */
  private barrierRevision = 0;
  private gc = new GcManager();
  private knownCaptures: readonly CaptureId[] = [];
  private retries = new Retries();
  private wanted = new Map<ChangefeedId, SetChangefeed>();
  private updates = new Map<ChangefeedId, UpdateChangefeed['change']>();
  /** When it last told the readers of a target how far everything is written. */
  private announcedUs = new Map<ChangefeedId, number>();

  constructor(
    readonly revision: number,
    private readonly key: string,
  ) {}

  /** The newest timestamp this owner got from PD. */
  get pdNow(): Ts {
    return this.pdNowTs;
  }

  receive(message: AgentToOwner): void {
    this.coordinators.get(message.changefeed)?.receive(message);
  }

  rebalance(nowUs: number): void {
    for (const coordinator of this.coordinators.values()) coordinator.rebalance(nowUs);
  }

  moveSpan(message: MoveSpan): void {
    this.coordinators.get(message.changefeed)?.moveSpan(message.span, message.toProcess);
  }

  /** Carried out at the next tick at which the changefeed is in another state. */
  setChangefeed(order: SetChangefeed): void {
    this.wanted.set(order.changefeed, order);
  }

  updateChangefeed({ changefeed, change }: UpdateChangefeed): void {
    this.updates.set(changefeed, { ...this.updates.get(changefeed), ...change });
  }

  drain(process: ProcessId): void {
    for (const coordinator of this.coordinators.values()) coordinator.drain(process);
  }

  /** It learns schema changes through the `processor` of its own capture. */
  tick(
    mirror: Mirror,
    etcd: EtcdClient,
    processor: Pick<Processor, 'jobsOf'>,
    context: CaptureContext,
  ): readonly Outgoing[] {
    this.askTime(context);
    this.cleanups = this.cleanups.filter(({ done }) => !done);
    for (const cleanup of this.cleanups) cleanup.tick(context);
    const alive = mirror.captures();
    this.noticeGone(
      alive.map((record) => record.capture),
      context,
    );
    const out: Outgoing[] = [];
    if (mirror.revision < this.barrierRevision) return out;
    for (const spec of mirror.changefeeds()) {
      this.known.set(spec.id, spec);
      const stored = mirror.status(spec.id);
      if (stored === null) {
        this.initialize(spec, etcd, context);
        continue;
      }
      this.maybeLose(stored, etcd, context);
      this.maybeSetState(stored, etcd, context);
      this.maybeUpdate(spec, stored, etcd, context);
      this.maybeFinish(spec, stored, etcd, context);
      const { status } = stored;
      if (!isRunning(status.state)) {
        this.retire(spec.id);
        const next = status.state === 'pending' ? this.retries.whilePending(stored, context) : null;
        if (next !== null) this.save(stored, next.status, next.reason, etcd, context);
        continue;
      }
      const coordinator = this.coordinatorOf(spec, status, context);
      coordinator.keepPoints(status, context);
      coordinator.ddl?.tick(status, processor.jobsOf(spec.id), context, coordinator.redo?.checkpoint);
      out.push(...coordinator.tick(alive, mirror.revision, context));
      const next = this.retries.whileRunning(stored, coordinator, context);
      if (next === null) this.maybeSave(coordinator, stored, etcd, context);
      else this.save(stored, next.status, next.reason, etcd, context);
    }
    this.gc.tick(checkpointsToKeep(mirror), context);
    return out;
  }

  /** The answer to a removal can be lost, and a former owner's removal can take effect late. */
  onMirrorChanged(mirror: Mirror, context: CaptureContext): void {
    for (const id of this.known.keys()) if (!mirror.has(infoKey(id))) this.onRemoved(id, context);
  }

  onTso(message: TsoResponse): void {
    if (message.id !== this.tso.id) return;
    const { sentAtUs } = this.tso;
    this.tso = {
      id: 0,
      sentAtUs: 0,
      answeredSentAtUs: message.error === null ? sentAtUs : this.tso.answeredSentAtUs,
    };
    if (message.error === null && message.last > this.pdNowTs) this.pdNowTs = message.last;
  }

  /** PD says what it keeps: a changefeed that waited for it begins. */
  onSafePoint(
    message: UpdateSafePointResponse,
    mirror: Mirror,
    etcd: EtcdClient,
    context: CaptureContext,
  ): void {
    const changefeed = this.gc.onAnswer(message);
    const spec = mirror.changefeeds().find(({ id }) => id === changefeed);
    if (spec === undefined) return;
    const stored = mirror.status(spec.id);
    if (stored === null) this.initialize(spec, etcd, context);
    else this.maybeSetState(stored, etcd, context);
  }

  /** An answer of the downstream cluster or of the store of redo logs; false when this owner did not ask. */
  answer(from: ProcessId, message: Message, context: CaptureContext): boolean {
    for (const { redo } of this.coordinators.values())
      if (redo?.receive(from, message, context) === true) return true;
    for (const { points } of this.coordinators.values())
      if (points?.receive(from, message, context) === true) return true;
    for (const { ddl } of this.coordinators.values())
      if ([ddl?.sink, ddl?.log].some((each) => each?.receive(from, message, context) === true)) return true;
    return this.cleanups.some((cleanup) => cleanup.receive(from, message, context));
  }

  /** False when the timer is none of this owner's. */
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
    for (const { points, redo, ddl } of this.coordinators.values()) {
      ddl?.sink?.disconnected(peer, context);
      ddl?.log?.disconnected(peer, context);
      points?.disconnected(peer, context);
      redo?.disconnected(peer, context);
    }
    for (const cleanup of this.cleanups) cleanup.disconnected(peer, context);
  }

  onPdDisconnected(): void {
    this.tso = { ...this.tso, id: 0 };
    this.gc.onPdDisconnected();
  }

  onEtcdDisconnected(): void {
    this.saving.clear();
  }

  /** False: the guard failed, somebody else owns now. */
  onSaved(
    purpose: Extract<Purpose, { for: 'status' }>,
    answer: EtcdTxnResponse,
    context: CaptureContext,
  ): void {
    this.saving.delete(purpose.changefeed);
    // A refused write has left nothing that the watch could show: its revision may be that of other keys (tiflow: pkg/orchestrator/etcd_worker.go).
    if (!answer.succeeded) return;
    this.barrierRevision = Math.max(this.barrierRevision, answer.revision);
    const { changefeed, status, reason } = purpose;
    this.gc.settle(changefeed);
    if (status.state === 'removed') {
      this.onRemoved(changefeed, context);
      return;
    }
    if (reason !== null) {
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
      pdNow: this.pdNowTs,
      heldBy,
    });
    this.maybeAnnounce(changefeed, checkpoint, context);
  }

  rows(mirror: Mirror): readonly ChangefeedRow[] {
    return mirror.changefeeds().map((spec) => {
      const coordinator = this.coordinators.get(spec.id);
      const stored = mirror.status(spec.id);
      const checkpointTs = stored?.status.checkpoint ?? TS_ZERO;
      const resolvedTs = stored?.status.resolved ?? TS_ZERO;
      const state = stored?.status.state ?? 'creating';
      const heldBy: readonly Held[] = standsStill(state)
        ? [['held.changefeed-stands-still', state]]
        : (coordinator?.blame() ?? []);
      return {
        id: spec.id,
        state,
        checkpointTs,
        resolvedTs,
        checkpointLagUs: this.lagUs(checkpointTs),
        resolvedLagUs: this.lagUs(resolvedTs),
        spans: coordinator?.spanRows() ?? [],
        ...coordinator?.ddlRow(),
        heldBy,
      };
    });
  }

  clone(): Owner {
    const copy = new Owner(this.revision, this.key);
    for (const [id, coordinator] of this.coordinators) copy.coordinators.set(id, coordinator.clone());
    copy.known = new Map(this.known);
    copy.retired = new Map(this.retired);
    copy.cleanups = this.cleanups.map((cleanup) => cleanup.clone());
    copy.pdNowTs = this.pdNowTs;
    copy.tso = this.tso;
    copy.firstSeenUs = new Map(this.firstSeenUs);
    copy.saving = new Set(this.saving);
    copy.barrierRevision = this.barrierRevision;
    copy.gc = this.gc.clone();
    copy.knownCaptures = this.knownCaptures;
    copy.retries = this.retries.clone();
    copy.wanted = new Map(this.wanted);
    copy.updates = new Map(this.updates);
    copy.announcedUs = new Map(this.announcedUs);
    return copy;
  }

  /** Forgets everything about the changefeed: its name is free again. */
  private onRemoved(changefeed: ChangefeedId, context: CaptureContext): void {
    const spec = this.known.get(changefeed);
    if (spec === undefined) return;
    const { known, coordinators, retired, firstSeenUs, wanted, updates, announcedUs } = this;
    for (const map of [known, coordinators, retired, firstSeenUs, wanted, updates, announcedUs])
      map.delete(changefeed);
    this.retries.forget(changefeed);
    this.gc.settle(changefeed);
    const reason = ['feed.set-by-operator', 'removed'] as const;
    context.ctx.trace({ kind: 'changefeed.state-changed', changefeed, state: 'removed', reason });
    if (spec.redo === undefined) return;
    const cleanup = new LogCleanup(changefeed);
    this.cleanups = [...this.cleanups, cleanup];
    cleanup.tick(context);
  }

  private retire(changefeed: ChangefeedId): void {
    const ddl = this.coordinators.get(changefeed)?.ddl ?? null;
    if (ddl !== null) this.retired.set(changefeed, ddl);
    this.coordinators.delete(changefeed);
  }

  private lagUs(ts: Ts): number | null {
    if (ts <= BEGINNING || this.pdNowTs === TS_ZERO) return null;
    return Math.max(0, physicalMs(this.pdNowTs) - physicalMs(ts)) * 1_000;
  }

  private maybeAnnounce(changefeed: ChangefeedId, checkpoint: Ts, context: CaptureContext): void {
    const sink = this.coordinators.get(changefeed)?.spec.sink;
    const nowUs = context.ctx.monotonicUs();
    if (sink === undefined || checkpoint <= BEGINNING) return;
    if (nowUs < (this.announcedUs.get(changefeed) ?? 0) + ANNOUNCE_EVERY_US) return;
    this.announcedUs.set(changefeed, nowUs);
    announce(sink, changefeed, checkpoint, context);
  }

  /** PD has not answered for so long that another member should be asked (migration#286). */
  pdOverdue(context: CaptureContext): boolean {
    const waitedUs = context.ctx.monotonicUs() - this.tso.sentAtUs;
    return this.tso.id !== 0 && waitedUs >= context.env.config.client.rpcTimeoutUs;
  }

  private askTime(context: CaptureContext): void {
    const nowUs = context.ctx.monotonicUs();
    if (this.tso.id !== 0 && nowUs - this.tso.sentAtUs < context.env.config.client.rpcTimeoutUs) return;
    const id = context.ids.next();
    this.tso = { ...this.tso, id, sentAtUs: nowUs };
    const ask: TsoRequest = { kind: 'pd.tso-request', bytes: 24, id, count: 1 };
    context.ctx.send(context.env.upstreamPd, ask);
  }

  private noticeGone(alive: readonly CaptureId[], context: CaptureContext): void {
    for (const capture of this.knownCaptures) {
      if (!alive.includes(capture)) context.ctx.trace({ kind: 'capture.gone', capture });
    }
    this.knownCaptures = alive;
  }

  /** Writes the first status: the changefeed's start. */
  private initialize(spec: ChangefeedSpec, etcd: EtcdClient, context: CaptureContext): void {
    const nowUs = context.ctx.monotonicUs();
    // The order may have been meant for its predecessor. One that is meant for this changefeed comes again.
    if (this.wanted.get(spec.id)?.to === 'removed') this.wanted.delete(spec.id);
    const seenUs = this.firstSeenUs.get(spec.id) ?? nowUs;
    this.firstSeenUs.set(spec.id, seenUs);
    // 'now' needs a TSO asked for after the changefeed existed; the beginning only the proof that PD answers.
    if (spec.startTs === 'now' && this.tso.answeredSentAtUs <= seenUs) return;
    if (this.pdNowTs === TS_ZERO) return;
    const wanted =
      spec.startTs === 'now' ? this.pdNowTs : spec.startTs === 'beginning' ? BEGINNING : spec.startTs;
    const { start, answered, lost } = this.gc.ensure(spec.id, 'creating', wanted, context);
    if (!answered) return;
    const state = lost === null ? 'normal' : 'failed';
    const epoch = (spec.generation ?? 0) * EPOCHS_PER_GENERATION + 1;
    const status: ChangefeedStatus = { checkpoint: start, resolved: start, state, epoch };
    this.save({ id: spec.id, modRevision: 0 }, status, lost ?? ['feed.created'], etcd, context);
  }

  private coordinatorOf(
    spec: ChangefeedSpec,
    status: ChangefeedStatus,
    context: CaptureContext,
  ): Coordinator {
    const known = this.coordinators.get(spec.id);
    if (known !== undefined && known.epoch === status.epoch) return known;
    const { checkpoint, resolved, epoch } = status;
    const nowUs = context.ctx.monotonicUs();
    const balanceUs = context.env.config.ticdc.balanceIntervalUs;
    const former = this.retired.get(spec.id) ?? null;
    const ddl = context.env.tables === undefined ? null : DdlManager.from(spec, status, former, context);
    const fresh = new Coordinator(spec, epoch, this.revision, checkpoint, resolved, nowUs, balanceUs, ddl);
    this.coordinators.set(spec.id, fresh);
    return fresh;
  }

  /** A coordinator that began while a status was being saved is behind that status. */
  private reached({ id, status }: StoredStatus): Position {
    const coordinator = this.coordinators.get(id);
    const { checkpoint, resolved, barrier } = status;
    return coordinator === undefined || coordinator.checkpoint < checkpoint
      ? { checkpoint, resolved, barrier }
      : coordinator.position;
  }

  /** What the console asked for. A stop gives the changefeed a new epoch, so that its processors end. */
  private maybeSetState(stored: StoredStatus, etcd: EtcdClient, context: CaptureContext): void {
    const { id, status } = stored;
    const order = this.wanted.get(id);
    if (order === undefined || this.saving.has(id)) return;
    const { to } = order;
    const reached = this.reached(stored);
    if (to === 'normal' && !isRunning(status.state)) {
      const from = order.checkpoint === 'now' ? this.pdNowTs : (order.checkpoint ?? reached.checkpoint);
      if (from === TS_ZERO) return;
      const { start, answered, lost } = this.gc.ensure(id, 'resuming', from, context);
      if (!answered) return;
      this.wanted.delete(id);
      this.retries.forget(id);
      const state = lost === null ? 'normal' : 'failed';
      const moved =
        order.checkpoint === undefined || lost !== null
          ? {}
          : ({ checkpoint: start, resolved: start, barrier: undefined, overwritten: true } as const);
      const resumed = { ...status, state, resumable: undefined, ...moved } as const;
      this.save(stored, resumed, lost ?? ['feed.resumed-by-operator'], etcd, context);
      return;
    }
    this.wanted.delete(id);
    if (to === status.state || to === 'normal') return;
    const stopped = { ...reached, state: to, epoch: status.epoch + 1 };
    this.save(stored, stopped, ['feed.set-by-operator', to], etcd, context);
  }

  /** Its processors end with the old epoch, and the next ones begin at the checkpoint with what it is now. */
  private maybeUpdate(
    spec: ChangefeedSpec,
    stored: StoredStatus,
    etcd: EtcdClient,
    context: CaptureContext,
  ): void {
    const { id, status } = stored;
    const change = this.updates.get(id);
    if (change === undefined || this.saving.has(id)) return;
    this.updates.delete(id);
    const fresh = { ...status, ...this.reached(stored), epoch: status.epoch + 1 };
    this.save(stored, fresh, ['feed.updated'], etcd, context, { ...spec, ...change });
  }

  private maybeFinish(
    { targetTs }: ChangefeedSpec,
    stored: StoredStatus,
    etcd: EtcdClient,
    context: CaptureContext,
  ): void {
    const { status } = stored;
    if (targetTs === undefined || !isRunning(status.state) || status.checkpoint < targetTs) return;
    const finished = { ...status, state: 'finished' as const, epoch: status.epoch + 1 };
    this.save(stored, finished, ['feed.target-reached', targetTs], etcd, context);
  }

  /** What it would need to go on from its checkpoint may be collected: it cannot recover. */
  private maybeLose(stored: StoredStatus, etcd: EtcdClient, context: CaptureContext): void {
    const { status } = stored;
    if (!needsHistory(status) || this.pdNowTs === TS_ZERO) return;
    const reason = this.gc.lost(status.checkpoint, this.pdNowTs, context);
    if (reason === null) return;
    const failed = { ...status, state: 'failed', epoch: status.epoch + 1, resumable: undefined } as const;
    this.save(stored, failed, reason, etcd, context);
  }

  private maybeSave(
    coordinator: Coordinator,
    stored: StoredStatus,
    etcd: EtcdClient,
    context: CaptureContext,
  ): void {
    const { checkpoint, resolved, barrier } = coordinator.position;
    const { status } = stored;
    // Any different value is written, as in both products: progress is monotone by construction.
    if (checkpoint === status.checkpoint && resolved === status.resolved && barrier === status.barrier)
      return;
    this.save(stored, { ...status, checkpoint, resolved, barrier }, null, etcd, context);
  }

  /** One write at a time per changefeed, guarded by the owner key and by the status we read (R-OWNER-TXN-GUARD). */
  private save(
    { id: changefeed, modRevision }: Pick<StoredStatus, 'id' | 'modRevision'>,
    status: ChangefeedStatus,
    reason: FeedStateReason | null,
    etcd: EtcdClient,
    context: CaptureContext,
    info: ChangefeedSpec | null = null,
  ): void {
    if (this.saving.has(changefeed)) return;
    this.saving.add(changefeed);
    const key = statusKey(changefeed);
    const compares: EtcdCompare[] = [];
    if (ruleOn(context.env.rules, R_OWNER_TXN_GUARD)) {
      compares.push({ target: 'create', key: this.key, op: '=', revision: this.revision });
      compares.push({ target: 'mod', key, op: '=', revision: modRevision });
    }
    const ops: EtcdOp[] =
      status.state === 'removed'
        ? [key, infoKey(changefeed)].map((gone) => ({ type: 'delete', key: gone, prefix: false }))
        : [
            ...(info === null
              ? []
              : [{ type: 'put', key: infoKey(changefeed), value: encodeInfo(info), lease: 0 } as const]),
            { type: 'put', key, value: encodeStatus(status), lease: 0 },
          ];
    etcd.txn({ for: 'status', changefeed, status, reason }, compares, ops, context);
  }
}

/** One that has lost its history to GC cannot go on anyway, and one that has finished needs nothing (tiflow: NeedBlockGC). */
function needsHistory({ state, resumable }: ChangefeedStatus): boolean {
  return state === 'failed' ? resumable === true : state !== 'finished';
}

function checkpointsToKeep(mirror: Mirror): readonly Ts[] {
  return mirror.changefeeds().flatMap(({ id }) => {
    const status = mirror.status(id)?.status;
    return status !== undefined && needsHistory(status) ? [status.checkpoint] : [];
  });
}

/** Its captures have given its spans up. */
function standsStill(state: ChangefeedRow['state']): boolean {
  return state !== 'creating' && !isRunning(state);
}

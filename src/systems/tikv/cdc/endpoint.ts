import type { ProcessId, RegionId, StoreId } from '../../../model/ids.ts';
import type { Region } from '../../../model/region.ts';
import type { StoreOption } from '../../../model/settings/store-options.ts';
import type { RaftRole, RegionChange } from '../../../model/trace.ts';
import type { Ts } from '../../../model/ts.ts';
import type { ActorContext, Timer, QueuedWork } from '../../../sim/actor.ts';
import type {
  CdcDeregister,
  CdcError,
  CdcRegister,
  CdcWindowUpdate,
  CheckLeader,
  CheckLeaderResponse,
  RegionError,
} from '../msg.ts';
import type { Peer, ReadContinuation } from '../raftstore/peer.ts';
import type { Store } from '../raftstore/state.ts';
import type { ObservedCommand, RaftstoreObserver } from '../raftstore/observers.ts';
import { streamId } from './channel.ts';
import type { Downstream } from './delegate.ts';
import { onBatch } from './deltas.ts';
import { endRegion, unsubscribe } from './end.ts';
import type { TrackedLock } from '../resolved-ts/lock-tracker.ts';
import type { RoundResult } from '../resolved-ts/min-ts.ts';
import { publish, withoutPendingTasks } from './publish.ts';
import { onCaptureFailed, onCaptureReady, register } from './register.ts';
import { Rounds } from '../resolved-ts/rounds.ts';
import type { Resolved } from '../resolved-ts/rounds.ts';
import { initialize, onScan, onScanSpeedChanged } from './scanner.ts';
import { CdcState } from './state.ts';
import { CHECK_LEADER_LANE } from './tasks.ts';
import type { CheckLeaderWork, QueuedTask, ScanWork } from './tasks.ts';
import { deltaOf } from './txn-rows.ts';

/**
 * Change data capture on one store: listens to the raftstore, keeps a delegate per subscribed Region, and
 * sends rows and resolved timestamps to its subscribers.
 *
 *     apply ─▶ onApplied ─┐
 *     role, Region changes ┼─▶ FIFO (one worker) ─▶ delegate ─▶ channel ─▶ event feed to each capture
 *     min-ts round ────────┘                            ▲
 *     scan threads ─────────────────────────────────────┘
 */
export class CdcEndpoint implements RaftstoreObserver {
  private readonly c: CdcState;
  rounds: Rounds;

  constructor(store: Store, state: CdcState = new CdcState(store)) {
    this.c = state;
    this.rounds = new Rounds(store, state.rules, 'cdc');
  }

  start(ctx: ActorContext): void {
    const { c } = this;
    // Observe ids from before a restart must not be reused.
    c.nextObserveId = c.s.incarnation * 1_000_000 + 1;
    this.rounds.arm(c.s.options.config.cdc.minTsIntervalUs, ctx);
  }

  clone(store: Store): CdcEndpoint {
    const copy = new CdcEndpoint(store, this.c.clone(store));
    copy.rounds = this.rounds.clone(store);
    return copy;
  }

  /** Applies a changed setting to the scans and channels in progress (tikv: components/cdc/src/endpoint.rs, `on_change_cfg`). */
  onConfigured(name: StoreOption, was: number, ctx: ActorContext): void {
    const { c } = this;
    if (name === 'cdc.incremental-scan-speed-limit') onScanSpeedChanged(c, was, ctx);
    if (name === 'cdc.incremental-scan-concurrency') c.renewScanSemaphore();
    if (name === 'cdc.sink-memory-quota') c.channels.onQuotaChanged(c.s.options.config.cdc, ctx);
    if (name !== 'cdc.min-ts-interval') return;
    // Remember the old interval for two of its periods: the running timer still uses it, and the lag takes another period to fall.
    const nowUs = ctx.monotonicUs();
    const us = Math.max(was, nowUs < c.formerInterval.untilUs ? c.formerInterval.us : 0);
    c.formerInterval = { us, untilUs: nowUs + 2 * us };
  }

  /* ---- views ------------------------------------------------------------------------------------------------ */

  minTsIntervalUs(nowUs: number): number {
    const { formerInterval, s } = this.c;
    return Math.max(
      s.options.config.cdc.minTsIntervalUs,
      nowUs < formerInterval.untilUs ? formerInterval.us : 0,
    );
  }

  get lastRound(): RoundResult {
    return this.rounds.last;
  }

  /** The number of tasks in the CDC endpoint's queue. */
  get queued(): number {
    return this.c.queued;
  }

  /** The bytes queued for captures, which count against the memory quota. */
  get waitingBytes(): number {
    return this.c.channels.used;
  }

  get isScanning(): boolean {
    return this.c.scanThreads.size + this.c.scansQueued > 0;
  }

  subscriptions(region: RegionId): readonly Downstream[] {
    return this.c.delegates.get(region)?.downstreams ?? [];
  }

  /** Returns the backlog that can delay a subscription: its Region's tasks in the FIFO, queued scans, and messages in its channel. */
  backlog(region: RegionId, { key, stream }: Downstream): Backlog {
    const { c } = this;
    let taskCount = 0;
    for (const each of c.waiting.values()) if (each === region) taskCount++;
    return {
      tasks: taskCount,
      scansAhead: Math.max(
        ...c.scanSemaphores.map(({ queue }) => queue.findIndex(({ downstream }) => downstream === key)),
      ),
      messages: c.channels.waitingFor(stream),
    };
  }

  silentStores(nowUs: number): readonly StoreId[] {
    return this.rounds.silentStores(nowUs);
  }

  /** Returns the transaction lock that holds back this Region's resolved ts, or null. */
  oldestLock(region: RegionId): TrackedLock | null {
    return this.c.delegates.get(region)?.locks.oldest() ?? null;
  }

  /* ---- into the FIFO ------------------------------------------------------------------------------------------- */

  onRegister(from: ProcessId, message: CdcRegister, ctx: ActorContext): void {
    this.c.enqueue({ kind: 'register', from, message }, ctx);
  }

  onDeregister(from: ProcessId, message: CdcDeregister, ctx: ActorContext): void {
    this.c.enqueue({ kind: 'deregister', from, requestId: message.requestId, region: message.region }, ctx);
  }

  onWindowUpdate(from: ProcessId, message: CdcWindowUpdate, ctx: ActorContext): void {
    this.c.channels.onWindowUpdate(streamId(from, message.stream), message.consumed, ctx);
  }

  onDisconnected(connection: ProcessId, ctx: ActorContext): void {
    this.c.channels.close(connection, ctx);
    this.c.enqueue({ kind: 'connection-lost', connection }, ctx);
    this.onRound(this.rounds.onDisconnected(connection, ctx), ctx);
  }

  onApplied(
    region: RegionId,
    observeId: number,
    commands: readonly ObservedCommand[],
    ctx: ActorContext,
  ): void {
    const deltas = commands.map((command) => deltaOf(this.c.s.engine, command, this.c.rules));
    this.c.enqueue({ kind: 'batch', region, observeId, commands: deltas }, ctx);
  }

  onRoleChanged(region: RegionId, role: RaftRole, leaderStore: StoreId, ctx: ActorContext): void {
    if (role !== 'leader') this.end(region, { type: 'NotLeader', leaderStore }, ctx);
  }

  onRegionChanged(region: Region, change: RegionChange, ctx: ActorContext): void {
    if (change !== 'split' && change !== 'commit-merge') return;
    // If no subscription has its snapshot yet, end them all: a scan for an outdated epoch would only waste a thread (tikv#15947).
    if (this.subscriptions(region.id).some((d) => d.state !== 'uninitialized')) return;
    this.end(region.id, { type: 'RegionNotFound' }, ctx);
  }

  /** Ends a destroyed Region's subscriptions. With the rule R-DESTROY-EVENT off, the subscribers are never notified (tikv#7356). */
  onRegionDestroyed(region: RegionId, ctx: ActorContext): void {
    if (this.c.rules.destroyEvent) this.end(region, { type: 'RegionNotFound' }, ctx);
  }

  private end(region: RegionId, error: CdcError, ctx: ActorContext): void {
    const observeId = this.c.delegates.get(region)?.observeId;
    if (observeId !== undefined) this.c.enqueue({ kind: 'deregister-region', region, observeId, error }, ctx);
  }

  /* ---- out of the FIFO -------------------------------------------------------------------------------------------- */

  worked(work: QueuedWork, ctx: ActorContext): void {
    const finishedWork = work as QueuedTask | ScanWork | CheckLeaderWork;
    if (finishedWork.kind === 'check-leader')
      this.rounds.answer(finishedWork.from, finishedWork.message, ctx);
    else if (finishedWork.kind === 'scan') onScan(this.c, finishedWork, ctx);
    else this.onTask(finishedWork, ctx);
  }

  private onTask({ n, task }: QueuedTask, ctx: ActorContext): void {
    const { c } = this;
    c.queued--;
    c.waiting.delete(n);
    switch (task.kind) {
      case 'register':
        register(c, task.from, task.message, ctx);
        return;
      case 'deregister':
        unsubscribe(c, task.region, (d) => d.requestId === task.requestId && d.connection === task.from, ctx);
        return;
      case 'deregister-region':
        endRegion(c, task.region, task.observeId, task.error, ctx);
        return;
      case 'connection-lost':
        for (const region of [...c.delegates.keys()])
          unsubscribe(c, region, (d) => d.connection === task.connection, ctx);
        return;
      case 'init':
        initialize(c, task.region, task.downstream, task.scan, ctx);
        return;
      case 'batch':
        onBatch(c, task.region, task.observeId, task.commands, ctx);
        return;
      case 'min-ts':
        publish(c, { ...task, regions: withoutPendingTasks(c, task.regions, n) }, ctx);
        return;
    }
  }

  /* ---- callbacks from the raftstore --------------------------------------------------------------------------------- */

  onCaptureReady(peer: Peer, then: Extract<ReadContinuation, { type: 'capture' }>, ctx: ActorContext): void {
    onCaptureReady(this.c, peer, then, ctx);
  }

  onCaptureFailed(
    then: Extract<ReadContinuation, { type: 'capture' }>,
    error: RegionError,
    ctx: ActorContext,
  ): void {
    onCaptureFailed(this.c, then, error, ctx);
  }

  /* ---- resolved ts ------------------------------------------------------------------------------------------------------- */

  onTimer(timer: Timer, ctx: ActorContext): void {
    if (timer.kind !== 'cdc.min-ts') {
      this.onRound(this.rounds.onTimeout(timer, ctx), ctx);
      return;
    }
    const { timestamps } = this.c.s;
    this.rounds.dueUs = ctx.monotonicUs();
    const isIdle = this.c.delegates.size === 0;
    if (timestamps.caches && (isIdle || !timestamps.isEmpty))
      this.onTimestamp(isIdle ? null : timestamps.getCandidate(), ctx);
    // TiKV requests a timestamp even without subscriptions. That is also how the store learns of a new PD leader.
    else timestamps.requestForRound(ctx);
  }

  /** Starts a resolved-ts round with a timestamp from the store's cache or from PD. `ts` is null if none was available. */
  onTimestamp(ts: Ts | null, ctx: ActorContext): void {
    this.onRound(this.rounds.begin([...this.c.delegates.keys()], ts, ctx), ctx);
  }

  onCheckLeader(from: ProcessId, message: CheckLeader, ctx: ActorContext): void {
    const work: CheckLeaderWork = { kind: 'check-leader', from, message };
    // Queue CheckLeader with a cost of 0: it only reads memory, so its time is counted as part of the network round trip.
    ctx.enqueue(CHECK_LEADER_LANE, work, 0);
  }

  onCheckLeaderResponse(message: CheckLeaderResponse, ctx: ActorContext): void {
    this.onRound(this.rounds.onAnswer(message, ctx), ctx);
  }

  /** Queues a round's resolved ts for publishing, behind all changes that were applied before that ts was chosen (R-FIFO-ENDPOINT). */
  private onRound(resolved: Resolved | null, ctx: ActorContext): void {
    if (resolved === null) return;
    if (this.c.rules.fifoEndpoint) this.c.enqueue({ kind: 'min-ts', ...resolved }, ctx);
    else publish(this.c, resolved, ctx);
  }
}

/** The queued work that can delay a subscription, apart from the resolved-ts rounds. */
export interface Backlog {
  readonly tasks: number;
  /** The number of scans queued ahead of the subscription's scan, or -1 if that scan is not queued. */
  readonly scansAhead: number;
  readonly messages: number;
}

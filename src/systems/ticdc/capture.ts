import { unreachable } from '../../base/assert.ts';
import { ruleOn } from '../../model/config.ts';
import type { ChangefeedId, ProcessId } from '../../model/ids.ts';
import { rangeContains } from '../../model/region.ts';
import type { Actor, ActorContext, Message, Timer, QueuedWork } from '../../sim/actor.ts';
import type { EtcdResponse, EtcdWatchEvents } from '../etcd/msg.ts';
import { PdMembers } from '../pd/msg.ts';
import type { PdMessage } from '../pd/msg.ts';
import type { CdcEventBatch, CdcResolved, TikvMessage } from '../tikv/msg.ts';
import { Backpressure } from './backpressure.ts';
import type { OwnerMessage } from './coordinator.ts';
import { Creation } from './creation.ts';
import { campaign, CAMPAIGN_EVERY_US, leave, ownedRevision, resign } from './election.ts';
import { EtcdClient, etcdTimeoutUs } from './etcd-client.ts';
import { infoKey, ownerKey, type ChangefeedStatus } from './keys.ts';
import { StreamFlowControl } from './flow-control.ts';
import { IdSource, setTimer, type CaptureTimer, type Env, type CaptureContext } from './capture-context.ts';
import { Mirror } from './mirror.ts';
import type { AgentToOwner, ChangefeedSpec, ConsoleMessage, OwnerToAgent, TicdcMessage } from './msg.ts';
import type { CaptureOptions, CaptureStatus } from './options.ts';
import { Owner } from './owner.ts';
import { Processor } from './processor.ts';
import { Session } from './session.ts';
import { captureRow } from './status.ts';
import type { CaptureWaits } from './waits.ts';
import type { Table } from './table.ts';

const R_SUICIDE = 'R-SUICIDE';

/** The delay before a broken connection between captures is opened again (TiCDC: one try per second). */
const PEER_RETRY_US = 1_000_000;

/**
 * A capture: one process of the change-capture cluster. It holds a session in etcd, campaigns for ownership, runs the tables that the owner
 * assigns to it, and also runs the owner if it is elected.
 *
 *   session ──live──> processor ticks (agents, tables)            ┐ all of it ends when the session is lost
 *      │               campaign ──elected──> owner ticks          ┘ (R-SUICIDE), and begins again with a
 *      └──lost──> reset limiter ──> fresh identity                  fresh identity
 */
export class CaptureActor implements Actor {
  private incarnation = 0;
  private ids = IdSource.forIncarnation(0);
  private env: Env;
  /** Tracks the member of the upstream PD that this capture uses. */
  private pd: PdMembers;
  private session: Session;
  private etcd: EtcdClient;
  private mirror = new Mirror();
  private owner: Owner | null = null;
  /** The owner revision from which this capture last resigned, or 0. Its copy of etcd may still show that owner key. */
  private resignedRevision = 0;
  /** True if this capture takes no spans and does not campaign until its process restarts (tiflow: LivenessCaptureStopping). */
  private drained = false;
  /** True after SIGTERM, while the capture waits for etcd to delete its keys. */
  private isClosing = false;
  private processor = new Processor();
  private creation = new Creation([]);
  private intake = new StreamFlowControl();
  private backpressure = new Backpressure();
  /** By process, the time until which nothing is sent to a capture whose connection broke. The owner and agents resend lost messages. */
  private peerRetryAtUs = new Map<ProcessId, number>();

  constructor(readonly options: CaptureOptions) {
    this.session = new Session(options.config.ticdc.sessionResetUs);
    this.pd = new PdMembers(options.upstreamPdMembers ?? [options.upstreamPd]);
    this.etcd = new EtcdClient(options.etcdMembers ?? [options.etcd]);
    this.env = this.envOf(0);
  }

  start(ctx: ActorContext): void {
    if (this.incarnation === 0) this.creation = Creation.fromConfigured(this.options.changefeeds);
    this.startIncarnation(ctx);
    this.etcd.start(this.context(ctx));
  }

  receive(from: ProcessId, message: Message, ctx: ActorContext): void {
    const context = this.context(ctx);
    const typedMessage = message as EtcdResponse | PdMessage | TikvMessage | TicdcMessage;
    switch (typedMessage.kind) {
      case 'cdc.events':
      case 'cdc.resolved':
        if (!this.backpressure.holds(from, typedMessage, (id) => this.processor.hasRoom(id, context)))
          this.consume(from, typedMessage, context);
        return;
      case 'pd.scan-regions-response':
        if (this.owner?.answer(from, typedMessage, context) !== true)
          this.processor.onScanRegions(from, typedMessage, context);
        return;
      case 'pd.tso-response':
        if (this.owner?.answer(from, typedMessage, context) === true) return;
        this.processor.receive(from, typedMessage, context);
        if (!this.env.upstreamPdMembers.includes(from)) return;
        this.owner?.onTso(typedMessage);
        if (typedMessage.error !== null) this.onPdLost('', context);
        return;
      case 'pd.update-safe-point-response':
        this.owner?.onSafePoint(typedMessage, this.mirror, this.etcd, context);
        return;
      case 'pd.not-leader':
        this.owner?.answer(from, typedMessage, context);
        this.processor.receive(from, typedMessage, context);
        if (from === this.env.upstreamPd) this.onPdLost(typedMessage.leader, context);
        return;
      case 'ticdc.heartbeat':
      case 'ticdc.dispatch-table':
        this.processor.onOrder(from, typedMessage);
        return;
      case 'ticdc.heartbeat-response':
      case 'ticdc.dispatch-table-response':
        this.owner?.receive(typedMessage);
        return;
      case 'ticdc.create-changefeed':
      case 'ticdc.resign-owner':
      case 'ticdc.move-span':
      case 'ticdc.set-changefeed':
      case 'ticdc.update-changefeed':
      case 'ticdc.drain-capture':
        this.onConsole(typedMessage, context);
        return;
      default:
        if (!typedMessage.kind.startsWith('etcd.')) {
          if (this.owner?.answer(from, typedMessage, context) !== true)
            this.processor.receive(from, typedMessage, context);
        } else this.onEtcd(from, typedMessage as EtcdResponse, context);
    }
  }

  timer(timer: Timer, ctx: ActorContext): void {
    const { kind, incarnation, table, id, due } = timer as CaptureTimer;
    // Ignore timers of an ended session, except the etcd client's: that client outlives its sessions.
    if ((incarnation !== this.incarnation || this.isClosing) && !kind.startsWith('ticdc.etcd-')) return;
    const context = this.context(ctx);
    const { ticdc } = this.env.config;
    switch (kind) {
      case 'ticdc.reset':
        this.session.begin(this.etcd, context);
        return;
      case 'ticdc.etcd-due':
        if (this.etcd.onDue(context)) this.onOwnerWriteFailed(context);
        return;
      case 'ticdc.etcd-health':
        this.etcd.onHealthTimer(context);
        return;
      case 'ticdc.etcd-monitor':
        this.etcd.onMonitorTimer(context);
        return;
      case 'ticdc.etcd-leave-timeout':
        ctx.exit();
        return;
      case 'ticdc.keep-alive':
        this.session.onKeepAliveTimer(this.etcd, context);
        this.maybeLost(context);
        return;
      case 'ticdc.campaign':
        if (this.session.live) this.campaign(context);
        return;
      case 'ticdc.owner-tick':
        if (this.owner === null || this.owner.revision !== id) return;
        setTimer(context, ticdc.ownerTickUs, kind, '', id);
        if (this.owner.pdOverdue(context)) this.onPdLost('', context);
        this.deliver(this.owner.tick(this.mirror, this.etcd, this.processor, context), context);
        return;
      case 'ticdc.processor-tick':
        setTimer(context, ticdc.processorTickUs, kind);
        this.onProcessorTick(context);
        return;
      case 'ticdc.sorter-flush':
      case 'ticdc.sink-tick':
      case 'ticdc.kv-retry':
      case 'ticdc.sink':
      case 'ticdc.lock-resolver':
      case 'ticdc.resolve-locks':
        if (kind === 'ticdc.sink' && this.owner?.timer(table, due ?? {}, context) === true) return;
        this.processor.timer(
          { kind, incarnation, table, id, ...(due === undefined ? {} : { due }) },
          context,
        );
        if (kind === 'ticdc.sorter-flush') this.consumeQueued(context);
        return;
      default:
        unreachable(kind);
    }
  }

  written(_work: QueuedWork, _ctx: ActorContext): void {}

  worked(_lane: string, _work: QueuedWork, _ctx: ActorContext): void {}

  disconnected(peer: ProcessId, ctx: ActorContext, isPeerSilent = false): void {
    const context = { ...this.context(ctx), isPeerSilent };
    this.etcd.onDisconnected(peer, context);
    this.intake.reset(peer);
    this.backpressure.reset(peer);
    this.peerRetryAtUs.set(peer, ctx.monotonicUs() + PEER_RETRY_US);
    if (peer === this.env.upstreamPd) this.onPdLost('', context);
    this.owner?.onDisconnected(peer, context);
    this.processor.onDisconnected(peer, context);
  }

  /**
   * Shuts down as TiCDC does: it hands over no span and waits for no write, but deletes its keys, so that nobody waits for its lease
   * (tiflow: cdc/capture/capture.go, Drain and run). TiKV-CDC's owner fails to resign, because its context is already canceled, so its
   * successor waits for the lease (migration: cdc/cdc/capture/capture.go, campaignOwner).
   */
  terminate(ctx: ActorContext): void {
    const context = this.context(ctx);
    const { lease } = this.session;
    const keepsOwnerKey = this.options.isTikvCdc === true && this.owner !== null;
    this.stopWork(context);
    this.session.close();
    this.isClosing = true;
    if (lease === 0) return ctx.exit();
    leave(lease, keepsOwnerKey, this.etcd, context);
    setTimer(context, etcdTimeoutUs('leave', context), 'ticdc.etcd-leave-timeout');
  }

  /** Switches away from the current PD member: to `leader` if it is known, or else to the next member. */
  private onPdLost(leader: ProcessId, context: CaptureContext): void {
    this.owner?.onPdDisconnected();
    this.pd.follow(leader);
    if (this.pd.current === this.env.upstreamPd) return;
    const previousPd = this.env.upstreamPd;
    this.env = { ...this.env, upstreamPd: this.pd.current };
    this.processor.onPdChanged({ ...context, env: this.env });
    this.peerRetryAtUs.delete(previousPd);
  }

  clone(): CaptureActor {
    const copy = new CaptureActor(this.options);
    copy.pd = this.pd.clone();
    copy.incarnation = this.incarnation;
    copy.ids = this.ids.clone();
    copy.env = this.env;
    copy.session = this.session.clone();
    copy.etcd = this.etcd.clone();
    copy.mirror = this.mirror.clone();
    copy.owner = this.owner === null ? null : this.owner.clone();
    copy.resignedRevision = this.resignedRevision;
    copy.isClosing = this.isClosing;
    copy.drained = this.drained;
    copy.processor = this.processor.clone();
    copy.creation = this.creation.clone();
    copy.intake = this.intake.clone();
    copy.backpressure = this.backpressure.clone();
    copy.peerRetryAtUs = new Map(this.peerRetryAtUs);
    return copy;
  }

  /**
   * Returns the restarted capture. It keeps no data, but its incarnation count continues, so that it gets a new id as a real capture does
   * from a random UUID.
   */
  afterCrash(): CaptureActor {
    const copy = new CaptureActor(this.options);
    copy.incarnation = this.incarnation;
    copy.creation = this.creation.afterCrash(this.options.changefeeds);
    return copy;
  }

  /** Returns a changefeed's configuration as this capture last saw it in etcd, or null. */
  changefeed(id: ChangefeedId): ChangefeedSpec | null {
    return this.mirror.changefeeds().find((spec) => spec.id === id) ?? null;
  }

  statusOf(id: ChangefeedId): ChangefeedStatus | null {
    return this.mirror.status(id)?.status ?? null;
  }

  /** The etcd revision up to which this capture has seen all changes. */
  get seenRevision(): number {
    return this.mirror.revision;
  }

  /** True if this capture is about to create the changefeed in etcd. */
  creates(id: ChangefeedId): boolean {
    return this.creation.wants(id);
  }

  /** True if this capture sees the changefeed in etcd, is about to create it, or still runs it. */
  knows(id: ChangefeedId): boolean {
    return this.mirror.has(infoKey(id)) || this.creation.wants(id) || this.processor.runs(id);
  }

  /** True if this capture may write downstream: it has a span, or it is the owner, which writes syncpoints. */
  get mayWrite(): boolean {
    return this.isOwner || [...this.processor.tables()].length > 0;
  }

  get isOwner(): boolean {
    return this.owner !== null;
  }

  /** This capture's owner revision, or 0 if it is not the owner. A newer owner has a higher revision. */
  get ownerRevision(): number {
    return this.owner?.revision ?? 0;
  }

  get isDrained(): boolean {
    return this.drained;
  }

  /** Returns this capture's pipelines, one for each span of each changefeed. */
  tables(): Iterable<Table> {
    return this.processor.tables();
  }

  /** Returns this capture's pipeline for the changefeed's span that contains a user key, if it has one. */
  tableAt(changefeed: ChangefeedId, key: string): Table | undefined {
    return [...this.processor.tables()].find(
      (table) => table.changefeed === changefeed && rangeContains(table.span, key),
    );
  }

  status(): CaptureStatus {
    const { process, zone, config } = this.options;
    const capture = captureRow(
      {
        process,
        az: zone,
        capture: this.session.registered ? this.env.capture : '',
        owner: this.owner !== null,
        drained: this.drained,
      },
      [...this.processor.tables()],
      this.processor.rowsPerTick,
      config.ticdc.processorTickUs,
    );
    return { capture, changefeeds: this.owner === null ? null : this.owner.rows(this.mirror) };
  }

  waits(changefeed: ChangefeedId): CaptureWaits {
    const { capture, upstreamPd: pd } = this.env;
    return {
      capture: this.session.registered ? capture : null,
      etcd: this.etcd.membersInUse,
      ownerRequest: this.etcd.ownerRequest({ env: this.env }),
      pd,
      ...this.processor.waits(changefeed),
      restartAtUs: this.owner?.restartAtUs(changefeed) ?? null,
      owner: this.owner?.waits(changefeed) ?? null,
    };
  }

  leaseEndUs(lease: number): number | null {
    return this.session.endOf(lease);
  }

  /* ---- identity and session ------------------------------------------------------------------------- */

  private startIncarnation(ctx: ActorContext): void {
    this.incarnation++;
    this.ids = IdSource.forIncarnation(this.incarnation, this.options.process);
    this.env = this.envOf(this.incarnation);
    this.mirror = new Mirror();
    this.resignedRevision = 0;
    ctx.sometimes('ticdc.capture-starts-anew', this.incarnation > 1);
    this.session.begin(this.etcd, this.context(ctx));
  }

  private stopWork(context: CaptureContext): void {
    this.processor.abandon(context);
    this.etcd.endSession(context);
    this.owner = null;
    this.processor = new Processor();
  }

  /** Checks whether the session is lost. If so, the capture ends all its work and restarts with a new id. */
  private maybeLost(context: CaptureContext): void {
    const isUnregistered =
      this.session.live && this.mirror.revision > 0 && !this.mirror.hasCapture(this.env.capture);
    if (isUnregistered || this.session.expired(context.ctx.monotonicUs())) this.becomeLost(context);
  }

  private becomeLost(context: CaptureContext): void {
    if (!ruleOn(this.env.rules, R_SUICIDE)) {
      this.session.ignoreLoss();
      return;
    }
    this.startAnew(context);
  }

  private startAnew(context: CaptureContext): void {
    const { process, capture } = this.env;
    context.ctx.trace({ kind: 'capture.session-lost', process, capture });
    context.ctx.sometimes('ticdc.capture-lost-lease');
    context.ctx.sometimes('ticdc.owner-lost-lease', this.owner !== null);
    this.stopWork(context);
    // The lease may still exist if only the responses were lost. Revoking it deletes its keys now, instead of after another TTL.
    if (this.session.lease !== 0) this.etcd.revoke(this.session.lease, context);
    this.startIncarnation(context.ctx);
  }

  private becomeLive(context: CaptureContext): void {
    const { ticdc } = this.env.config;
    this.campaign(context);
    setTimer(context, ticdc.processorTickUs, 'ticdc.processor-tick');
    this.processor.start(context);
    this.creation.tick(this.mirror, this.etcd, context);
  }

  /* ---- etcd -------------------------------------------------------------------------------------------- */

  private onEtcd(from: ProcessId, message: EtcdResponse, context: CaptureContext): void {
    if (message.kind === 'etcd.watch-events') {
      this.onWatchEvents(from, message, context);
      return;
    }
    if (message.kind === 'etcd.failed') {
      this.etcd.onFailed(from, context);
      return;
    }
    const purpose = this.etcd.take(from, message.id, context);
    if (purpose === null) return;
    switch (message.kind) {
      case 'etcd.grant-response':
        this.session.onGranted(message.lease, message.ttlUs, this.etcd, context);
        return;
      case 'etcd.keep-alive-response':
        this.session.onKeptAlive(message.ttlUs, context);
        this.maybeLost(context);
        return;
      case 'etcd.range-response':
        if (purpose.for === 'take-over') return this.startOwner(purpose.revision, context);
        this.mirror.load(message.kvs, message.revision);
        this.etcd.watchFrom(message.revision + 1, context);
        if (this.session.onLoaded()) this.becomeLive(context);
        this.onMirrorChanged(context);
        return;
      case 'etcd.txn-response':
        if (purpose.for === 'status') {
          this.owner?.onSaved(purpose, message, context);
          this.maybeResign(context);
        } else if (purpose.for === 'register') {
          if (message.error === '') this.session.onRegistered(this.etcd, context);
          else this.becomeLost(context);
        } else if (purpose.for === 'resign') setTimer(context, CAMPAIGN_EVERY_US, 'ticdc.campaign');
        else if (purpose.for === 'give-up') this.startAnew(context);
        else if (purpose.for === 'leave') context.ctx.exit();
        return;
      case 'etcd.revoke-response':
        return;
      default:
        unreachable(message);
    }
  }

  private onWatchEvents(from: ProcessId, message: EtcdWatchEvents, context: CaptureContext): void {
    if (message.watch !== this.etcd.watch) return;
    if (message.compactedRevision !== 0) {
      this.etcd.load(context);
      return;
    }
    this.mirror.apply(message.events, message.revision);
    this.etcd.onWatched(from, message.revision);
    this.onMirrorChanged(context);
  }

  private onMirrorChanged(context: CaptureContext): void {
    const previousIncarnation = this.incarnation;
    this.maybeLost(context);
    if (this.incarnation !== previousIncarnation || !this.session.live) return;
    const revision = ownedRevision(this.session.lease, this.mirror);
    if (this.owner !== null && this.owner.revision !== revision) this.owner = null;
    this.owner?.onMirrorChanged(this.mirror, context);
    if (this.owner !== null || revision === 0 || revision === this.resignedRevision) return;
    // This capture won the owner election with a campaign from before it was drained, so it resigns at once.
    if (this.drained) {
      this.resign('resign', revision, context);
      return;
    }
    const { process, capture } = this.env;
    this.owner = new Owner(revision, ownerKey(this.session.lease));
    context.ctx.trace({ kind: 'owner.elected', process, capture, revision });
    setTimer(context, this.env.config.ticdc.ownerTickUs, 'ticdc.owner-tick', '', revision);
    if (!this.etcd.takeOver(revision, context)) this.startOwner(revision, context);
  }

  /** Starts the owner that was elected at `revision`, unless it has lost that role since. */
  private startOwner(revision: number, context: CaptureContext): void {
    if (this.owner?.revision !== revision) return;
    this.owner.start(this.mirror, context);
    this.maybeResign(context);
  }

  /** An error of etcd that is not retried ends the owner. It resigns, and then its capture starts anew (tiflow: cdc/capture/capture.go). */
  private onOwnerWriteFailed(context: CaptureContext): void {
    if (this.owner === null) return;
    context.ctx.sometimes('ticdc.owner-write-timed-out');
    this.resign('give-up', this.owner.revision, context);
  }

  private campaign(context: CaptureContext): void {
    if (!this.drained) campaign(this.session.lease, this.etcd, context);
  }

  private maybeResign(context: CaptureContext): void {
    if (this.owner?.resigns === true) this.resign('resign', this.owner.revision, context);
  }

  private resign(purpose: 'resign' | 'give-up', revision: number, context: CaptureContext): void {
    this.owner = null;
    this.resignedRevision = revision;
    resign(purpose, { lease: this.session.lease, revision }, this.etcd, context);
  }

  /* ---- ticks and messages ---------------------------------------------------------------------------------- */

  private onProcessorTick(context: CaptureContext): void {
    const previousIncarnation = this.incarnation;
    this.maybeLost(context);
    if (this.incarnation !== previousIncarnation) return;
    this.creation.tick(this.mirror, this.etcd, context);
    for (const { to, messages } of this.processor.tick(this.mirror, context)) {
      this.deliver(
        messages.map((message) => ({ to, message })),
        context,
      );
    }
  }

  private onConsole(message: ConsoleMessage, context: CaptureContext): void {
    if (message.kind === 'ticdc.create-changefeed') {
      this.creation.want(message.spec);
      if (this.session.live) this.creation.tick(this.mirror, this.etcd, context);
      return;
    }
    if (message.kind === 'ticdc.drain-capture' && message.process === this.env.process) {
      this.drained = true;
      return;
    }
    if (this.owner === null) return;
    switch (message.kind) {
      case 'ticdc.resign-owner':
        this.owner.askToResign();
        this.maybeResign(context);
        return;
      case 'ticdc.move-span':
        this.owner.moveSpan(message);
        return;
      case 'ticdc.set-changefeed':
        this.owner.setChangefeed(message);
        return;
      case 'ticdc.update-changefeed':
        this.owner.updateChangefeed(message);
        return;
      case 'ticdc.drain-capture':
        if (this.owner.mayDrain(message.process, this.mirror)) context.ctx.send(message.process, message);
        return;
      default:
        unreachable(message);
    }
  }

  /** Sends messages between owner and agents. Those for this process are delivered directly, without the network. */
  private deliver(
    outgoing: readonly (OwnerMessage | { readonly to: ProcessId; readonly message: AgentToOwner })[],
    context: CaptureContext,
  ): void {
    for (const { to, message } of outgoing) {
      if (to === this.env.process) this.deliverHere(message);
      else if (context.ctx.monotonicUs() >= (this.peerRetryAtUs.get(to) ?? 0)) context.ctx.send(to, message);
    }
  }

  private deliverHere(message: OwnerToAgent | AgentToOwner): void {
    if (message.kind === 'ticdc.heartbeat' || message.kind === 'ticdc.dispatch-table') {
      this.processor.onOrder(this.env.process, message);
    } else {
      this.owner?.receive(message);
    }
  }

  private consume(from: ProcessId, message: CdcEventBatch | CdcResolved, context: CaptureContext): void {
    this.intake.take(from, message.bytes, message.stream, context);
    if (message.kind === 'cdc.events') this.processor.onEvents(message, context);
    else this.processor.onResolved(message, context);
  }

  private consumeQueued(context: CaptureContext): void {
    const hasRoom = (id: ChangefeedId): boolean => this.processor.hasRoom(id, context);
    for (let next = this.backpressure.next(hasRoom); next !== null; next = this.backpressure.next(hasRoom))
      this.consume(next.from, next.message, context);
  }

  /* ---- helpers ----------------------------------------------------------------------------------------------- */

  private context(ctx: ActorContext): CaptureContext {
    const leaseDoubtful = this.session.doubtful(ctx.monotonicUs());
    return {
      ctx,
      env: this.env,
      ids: this.ids,
      router: this.processor.router,
      leaseDoubtful,
      drained: this.drained,
    };
  }

  private envOf(incarnation: number): Env {
    const { process, recoveryPd, config, rules, upstreamPd, upstreamPdMembers } = this.options;
    return {
      process,
      capture: `${process}#${incarnation}`,
      incarnation,
      upstreamPd: this.pd.current,
      upstreamPdMembers: upstreamPdMembers ?? [upstreamPd],
      recoveryPd,
      recoveryPdMembers: this.options.recoveryPdMembers ?? [recoveryPd],
      config,
      rules,
      safeIntervalFor: this.options.safeIntervalFor,
      tables: this.options.tables,
    };
  }
}

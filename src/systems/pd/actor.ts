import { assert } from '../../base/assert.ts';
import type { RuleSet } from '../../model/config.ts';
import type { PdRow } from '../../model/frame.ts';
import type { ClusterName, PeerId, ProcessId, RegionId, StoreId } from '../../model/ids.ts';
import type { Region } from '../../model/region.ts';
import type { StepDownReason } from '../../model/words/servers.ts';
import { TS_ZERO } from '../../model/ts.ts';
import type { Actor, ActorContext, Message, Timer, QueuedWork } from '../../sim/actor.ts';
import type { EtcdResponse } from '../etcd/msg.ts';
import { PdDisk, isPdWork } from './disk.ts';
import type { Known, PdWork } from './disk.ts';
import { Election } from './election.ts';
import type { ElectionNews, ElectionTimer } from './election.ts';
import type { GcTimer } from './gc-worker.ts';
import { ANSWER_BYTES } from './msg.ts';
import type { GetMembersResponse, PdMessage, PdNotLeader } from './msg.ts';
import type { PatrolTimer } from './patrol.ts';
import { SavingContext } from './saving-context.ts';
import type { OperatorTimer } from './scheduler.ts';
import { PdService } from './service.ts';
import type { PdSettings, PdState } from './state.ts';
import { TsoService } from './tso-service.ts';
import type { TsoTimer } from './tso-service.ts';

export interface PdOptions {
  readonly process: ProcessId;
  readonly cluster: ClusterName;
  readonly config: PdSettings;
  readonly rules: RuleSet;
  /**
   * The etcd through which members elect a leader and in which they keep everything: a process of its own or, inside PD, this one.
   * Left out: one member alone with its disk.
   */
  readonly etcd?: ProcessId;
  /** The first ids PD may give out: above those the cluster was built with. */
  readonly firstRegionId: RegionId;
  readonly firstPeerId: PeerId;
}

export type PdTimer = TsoTimer | OperatorTimer | ElectionTimer | PatrolTimer | GcTimer;

/**
 * The placement driver, one member. It issues timestamps, keeps the picture of Regions and stores, gives out ids, and
 * carries out what an operator (the pseudo process `console`) asks for.
 *
 * Alone it is its own leader and saves on its own disk. Of several only the elected one serves (`election.ts`): it
 * begins with what its predecessors saved in etcd and learns from heartbeats who leads the Regions; the others send
 * whoever asks to it.
 */
export class PdActor implements Actor {
  private readonly options: PdOptions;
  private disk: PdDisk;
  /** What the cluster was created with: every member knows it. */
  private first: PdDisk;
  private tso: TsoService;
  private service: PdService;
  /** Null where there is only one member. */
  private election: Election | null;
  private leads: boolean;

  constructor(options: PdOptions, disk = new PdDisk(options.firstRegionId, options.firstPeerId)) {
    this.options = options;
    this.disk = disk;
    this.first = disk.clone();
    this.tso = new TsoService(options.config.pd, options.cluster, disk.savedMs, options.rules);
    const { process, cluster, etcd, rules } = options;
    this.service = PdService.first(options.config, { pd: process, cluster }, disk);
    const leaseUs = options.config.pd.leaderLeaseUs;
    this.election = etcd === undefined ? null : new Election({ process, etcd, leaseUs, rules });
    this.leads = this.election === null;
  }

  /** What it knows of the cluster where it leads. */
  get state(): PdState {
    return this.service.state;
  }

  /** What its successor would begin with. */
  get saved(): Readonly<PdDisk> {
    return this.disk;
  }

  /** It leads and grants timestamps. */
  get serving(): boolean {
    return this.leads && this.tso.serving;
  }

  leaseEndUs(lease: number): number | null {
    return this.election?.endOf(lease) ?? null;
  }

  /** Revision of its newest election, 0 before the first. */
  get electedAt(): number {
    return this.election?.revision ?? 0;
  }

  /** It leads, or knows another member that does. */
  get knowsLeader(): boolean {
    const leader = this.election?.leader ?? '';
    return this.leads || (leader !== '' && leader !== this.options.process);
  }

  /** True where this member leads PD, serving or about to. */
  get leading(): boolean {
    return this.leads;
  }

  /**
   * The Regions a cluster is created with, before anything runs; `leaders[i]` is the store expected to lead
   * `regions[i]` (0: nobody yet). They are on PD's disk from the start.
   */
  bootstrap(regions: readonly Region[], leaders: readonly StoreId[], known?: Known): void {
    assert(regions.length === leaders.length, 'one leader for each Region');
    for (const region of regions) this.disk.apply({ kind: 'pd.save-region', region });
    for (const record of known?.stores ?? []) this.disk.apply({ kind: 'pd.save-store', record });
    // Stores do not report that they are leaving, and dead ones report nothing: whoever is elected must find it saved.
    if (known !== undefined) this.first = this.disk.clone();
    this.state.bootstrap(regions, leaders, known);
  }

  /** Before `bootstrap`: `service` holds all garbage collection back until it says otherwise. */
  holdGcFor(service: string): void {
    const safePoint = { service, ts: TS_ZERO, expiresAtMs: Infinity };
    for (const disk of [this.disk, this.first]) disk.apply({ kind: 'pd.save-safe-point', safePoint });
    const { config, process, cluster } = this.options;
    this.service = PdService.first(config, { pd: process, cluster }, this.disk);
  }

  /* ---- looking ------------------------------------------------------------------------------------ */

  /** Garbage collection as it stands at `nowMs` of its wall clock. Only a leader knows that. */
  gcStatus(nowMs: number) {
    const { gc } = this.service;
    return {
      safePoint: gc.gcSafePoint,
      lifeTimeUs: this.options.config.pd.gcLifeTimeUs,
      services: gc.services(nowMs),
    };
  }

  status(): PdRow {
    return {
      process: this.options.process,
      cluster: this.options.cluster,
      leader: this.serving,
      tso: this.tso.now,
      savedMs: this.tso.savedMs,
      operators: this.state.operators(),
    };
  }

  /* ---- Actor -------------------------------------------------------------------------------------- */

  start(ctx: ActorContext): void {
    if (this.election === null) this.reign(ctx);
    else this.election.start(ctx);
  }

  receive(from: ProcessId, message: Message, ctx: ActorContext): void {
    const { election } = this;
    if (election === null) {
      this.serve(from, message, ctx);
    } else if (message.kind.startsWith('etcd.')) {
      this.onNews(election.receive(message as EtcdResponse, ctx), ctx);
      this.tso.leaseUntilUs = election.leaseUntilUs;
    } else if (message.kind === 'pd.resign') {
      if (!this.leads) return;
      election.resign(ctx);
      this.stepDown(['pd.resigned'], ctx);
    } else if (message.kind === 'pd.get-members') {
      const leader = this.leads ? ctx.self : election.leader;
      const answer: GetMembersResponse = { kind: 'pd.get-members-response', bytes: ANSWER_BYTES, leader };
      ctx.send(from, answer);
    } else if (this.leads) {
      this.serve(from, message, new SavingContext(ctx, election));
    } else if (isRequest(message)) {
      const answer: PdNotLeader = { kind: 'pd.not-leader', bytes: ANSWER_BYTES, leader: election.leader };
      ctx.send(from, answer);
    }
  }

  private serve(from: ProcessId, message: Message, ctx: ActorContext): void {
    const request = message as PdMessage;
    // A successor may have announced a later safe point.
    if (request.kind === 'pd.get-read-state' && ctx.monotonicUs() >= this.tso.leaseUntilUs) return;
    if (request.kind === 'pd.tso-request') this.tso.onRequest(from, request, ctx);
    else this.service.serve(from, request, ctx);
  }

  timer(timer: Timer, ctx: ActorContext): void {
    const due = timer as PdTimer;
    const { election } = this;
    switch (due.kind) {
      case 'pd.keep-alive':
      case 'pd.campaign':
      case 'pd.etcd-retry':
        election?.timer(due, ctx);
        return;
      case 'pd.tso-tick':
        if (election !== null && this.leads) {
          const reason = this.whyNotLead(election, ctx);
          if (reason !== null) this.stepDown(reason, ctx);
        }
        this.tso.onTick(due, this.leads, this.saving(ctx));
        return;
      default:
        if (this.leads) this.service.onTimer(due, this.saving(ctx));
    }
  }

  written(work: QueuedWork, ctx: ActorContext): void {
    assert(isPdWork(work), `not PD's work: ${work.kind}`);
    this.onSaved(work, 0, ctx);
  }

  /** It is durable: on this member's disk, or at this revision in etcd. */
  private onSaved(work: PdWork, revision: number, ctx: ActorContext): void {
    this.disk.apply(work);
    if (work.kind === 'pd.save-window') this.tso.onSaved(work.boundMs, revision, ctx);
    this.service.onSaved(work, ctx);
  }

  worked(): void {
    // PD has no lanes.
  }

  disconnected(peer: ProcessId, ctx: ActorContext): void {
    // Requests are answered on whatever connection exists; operators are pushed again on heartbeats.
    if (peer === this.options.etcd) this.election?.onDisconnected(ctx);
  }

  clone(): PdActor {
    const copy = new PdActor(this.options, this.disk.clone());
    copy.tso = this.tso.clone();
    copy.service = this.service.clone(copy.disk);
    copy.election = this.election?.clone() ?? null;
    copy.leads = this.leads;
    copy.first = this.first;
    return copy;
  }

  afterCrash(): PdActor {
    const next = new PdActor(this.options, (this.election === null ? this.disk : this.first).clone());
    next.service = this.service.anew(next.disk);
    return next;
  }

  /* ---- leadership ---------------------------------------------------------------------------------- */

  /** Where etcd is inside PD: this member leads etcd from now on, or does no more. */
  onEtcdLed(here: boolean, ctx: ActorContext): void {
    if (this.election !== null && this.election.mayLead !== here) this.election.onEtcdLed(here, ctx);
  }

  private onNews(news: ElectionNews | null, ctx: ActorContext): void {
    if (news === null || this.election === null) return;
    switch (news.type) {
      case 'elected':
        this.takeOver(news.saved, this.election, ctx);
        return;
      case 'saved':
        this.onSaved(news.work, news.revision, new SavingContext(ctx, this.election));
        return;
      case 'lost':
        this.stepDown(news.reason, ctx);
    }
  }

  /** Elected: begins with what was saved; who leads the Regions is learnt from heartbeats. */
  private takeOver(saved: readonly PdWork[], election: Election, ctx: ActorContext): void {
    const { process, cluster } = this.options;
    ctx.trace({ kind: 'pd.elected', pd: process, cluster, revision: election.revision });
    this.disk = this.first.clone();
    for (const work of saved) this.disk.apply(work);
    this.service = this.service.anew(this.disk);
    this.leads = true;
    this.tso.leaseUntilUs = election.leaseUntilUs;
    this.reign(new SavingContext(ctx, election));
  }

  private reign(ctx: ActorContext): void {
    this.service.saveIds(ctx);
    ctx.sometimes('pd.restarted-or-took-over', this.disk.savedMs > 0);
    this.tso.start(this.disk.savedMs, ctx);
    this.service.start(ctx);
  }

  private whyNotLead(election: Election, ctx: ActorContext): StepDownReason | null {
    const nowUs = ctx.monotonicUs();
    if (nowUs >= election.leaseUntilUs) return ['pd.lease-expired'];
    if (!election.mayLead) return ['pd.etcd-led-elsewhere'];
    const saveTimeoutUs = this.options.config.pd.tsoWindowMs * SAVE_TIMEOUT_US_PER_MS;
    return election.failedToSave(nowUs, saveTimeoutUs) ? ['pd.window-not-saved'] : null;
  }

  private stepDown(reason: StepDownReason, ctx: ActorContext): void {
    if (!this.leads || this.election === null) return;
    const { process, cluster } = this.options;
    this.leads = false;
    ctx.trace({ kind: 'pd.stepped-down', pd: process, cluster, reason });
    ctx.sometimes('pd.stepped-down');
    this.tso.stop(ctx);
    ctx.sometimes('pd.stepped-down-with-operators', this.state.scheduler.running > 0);
    this.state.forgetOperators();
    this.election.stepDown(ctx);
  }

  /** What it saves goes to etcd where there are several members. */
  private saving(ctx: ActorContext): ActorContext {
    return this.election === null ? ctx : new SavingContext(ctx, this.election);
  }
}

/** Three times four fifths of the window, µs per ms of it (pd: pkg/tso/tso.go, getStorageTimeout; allocator.go, UpdateTSO). */
const SAVE_TIMEOUT_US_PER_MS = 2_400;

/** Other messages come on streams, or are answers: nobody waits for a word on them. */
function isRequest(message: Message): boolean {
  return (
    message.kind !== 'pd.store-heartbeat' &&
    message.kind !== 'pd.report-safe-ts' &&
    message.kind.startsWith('pd.')
  );
}

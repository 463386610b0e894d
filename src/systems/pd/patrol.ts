import type { PdConfig, PdSchedulerName } from '../../model/config.ts';
import { PD_SCHEDULERS } from '../../model/settings/pd.ts';
import type { StoreId } from '../../model/ids.ts';
import type { PdIdleReason } from '../../model/words/pd-idle.ts';
import type { ActorContext } from '../../sim/actor.ts';
import { balancers } from './balance.ts';
import type { Advice, ClusterInfo, Proposal } from './cluster-info.ts';
import { isProposal, sizeOf, touchesLeaving } from './cluster-info.ts';
import type { Schedule } from './disk.ts';
import { evictLeader, whyNoSlowStore } from './evict-leaders.ts';
import { checkMerge } from './merge-checker.ts';
import type { OperatorKind, RegionRow } from './operators.ts';
import { rowToCheck } from './scheduling-state.ts';
import type { SchedulingContext, SchedulingState } from './scheduling-state.ts';
import { changesOf, isOrder } from './placement.ts';
import { checkRules } from './rule-checker.ts';

export interface PatrolTimer {
  /** `pd.patrol` runs checkers and schedulers. `pd.schedule` runs only the schedulers, between two patrols. */
  readonly kind: 'pd.patrol' | 'pd.schedule';
  /**
   * How many times the patrol had been started when it set this timer. Timers from before a restart are ignored, so that only one loop
   * runs.
   */
  readonly round: number;
}

/**
 * PD's scheduling loop. In each round, the checkers examine every Region, and then each scheduler may propose one operator.
 *
 *     heartbeats ──▶ stores, flow ──┐
 *     Regions, operators ───────────┴─▶ view ──▶ checkers, schedulers ──▶ limits ──▶ operator
 *
 * A scheduler that has found work does not wait for the next round. It runs again after `scheduleIntervalUs`, and whenever an operator
 * finishes, until it finds nothing (pd: pkg/schedule/schedulers/scheduler_controller.go).
 *
 * Administrators' requests are carried out whichever schedulers are enabled: Offline stores are emptied, and leaders are evicted.
 */
export class Patrol {
  readonly picture: SchedulingState;
  /** By scheduler, the last traced reason for being idle. */
  private idleReasons = new Map<string, string>();
  private round = 0;
  private running = false;
  /** True if, in the last run of the schedulers, one of them proposed an operator, even if a limit blocked it. */
  private hasWork = false;
  private isTurnArmed = false;

  constructor(picture: SchedulingState) {
    this.picture = picture;
  }

  get changedSettings(): Partial<PdConfig> {
    return this.picture.schedule.settings;
  }

  /** The enabled schedulers, in the order of {@link PD_SCHEDULERS}. */
  get on(): readonly PdSchedulerName[] {
    return PD_SCHEDULERS.filter((name) => this.picture.isOn(name));
  }

  /** Starts the patrol on a new PD leader. `leaving` is true if some store is being emptied. */
  start(leaving: boolean, ctx: ActorContext): void {
    this.picture.start(ctx.monotonicUs());
    this.running = false;
    this.startRounds(leaving, ctx);
  }

  /** Changes the enabled schedulers, the evicted stores or the settings. Returns the new configuration, to be persisted. */
  reschedule(change: Partial<Schedule>, leaving: boolean, ctx: ActorContext): Schedule {
    const schedule = { ...this.picture.schedule, ...change };
    this.picture.schedule = schedule;
    this.startRounds(leaving, ctx);
    // A new scheduler starts at its shortest interval.
    if (change.settings === undefined) this.armTurn(ctx);
    return schedule;
  }

  switched(name: PdSchedulerName, on: boolean): Partial<Schedule> {
    const otherSchedulers = this.picture.schedule.schedulers.filter((each) => each !== name);
    return { schedulers: on ? [...otherSchedulers, name] : otherSchedulers };
  }

  evicting(store: StoreId, on: boolean): Partial<Schedule> {
    const otherEvictedStores = this.picture.schedule.evicted.filter((each) => each !== store);
    return { evicted: on ? [...otherEvictedStores, store] : otherEvictedStores };
  }

  configured(settings: Partial<PdConfig>): Partial<Schedule> {
    return { settings: { ...this.picture.schedule.settings, ...settings } };
  }

  /** Starts or stops the patrol timer. It runs only while some checker or scheduler needs to scan the whole cluster. */
  startRounds(leaving: boolean, ctx: ActorContext): void {
    this.idleReasons.clear();
    const { schedulers, evicted } = this.picture.schedule;
    const isPatrolNeeded =
      leaving ||
      evicted.length > 0 ||
      this.picture.hasStoppingStores ||
      schedulers.some((name) => name !== 'joint-state-checker');
    if (isPatrolNeeded && !this.running) {
      this.round++;
      this.isTurnArmed = false;
      this.arm(ctx);
    }
    this.running = isPatrolNeeded;
  }

  private arm(ctx: ActorContext): void {
    const timer: PatrolTimer = { kind: 'pd.patrol', round: this.round };
    ctx.setTimer(this.picture.config.patrolUs, timer);
  }

  onOperatorEnded(ctx: ActorContext): void {
    if (this.hasWork) this.armTurn(ctx);
  }

  private armTurn(ctx: ActorContext): void {
    const { scheduleIntervalUs, patrolUs } = this.picture.config;
    if (!this.running || this.isTurnArmed || scheduleIntervalUs >= patrolUs) return;
    this.isTurnArmed = true;
    const timer: PatrolTimer = { kind: 'pd.schedule', round: this.round };
    ctx.setTimer(scheduleIntervalUs, timer);
  }

  /** Runs a patrol, or the schedulers alone. While `paused` is set for an unsafe recovery, nothing is scheduled. */
  onTimer(timer: PatrolTimer, around: SchedulingContext, ctx: ActorContext, paused = false): void {
    if (!this.running || timer.round !== this.round) return;
    const isPatrol = timer.kind === 'pd.patrol';
    if (isPatrol) this.arm(ctx);
    else this.isTurnArmed = false;
    if (paused) return;
    const { picture } = this;
    const nowUs = ctx.monotonicUs();
    if (!picture.isPrepared(around, nowUs)) {
      const rows = around.world.regions.table.all();
      const knownLeaderCount = rows.filter(({ leaderStore }) => leaderStore !== 0).length;
      this.traceIdle('prepare-checker', ['rest.not-prepared', knownLeaderCount, rows.length], ctx);
      return;
    }
    picture.refresh(around, nowUs);
    // Within a patrol round only new operators change `clusterInfo`, so it is rebuilt only when the number of operators changes.
    let clusterInfo = picture.info(around, nowUs);
    const info = (): ClusterInfo => {
      if (clusterInfo.operators.length !== around.scheduler.running)
        clusterInfo = picture.info(around, nowUs);
      return clusterInfo;
    };
    if (isPatrol) this.runCheckers(info, around, ctx);
    this.runSchedulers(isPatrol, info, around, ctx);
  }

  private runCheckers(info: () => ClusterInfo, around: SchedulingContext, ctx: ActorContext): void {
    const { picture } = this;
    const { leaving } = info();
    if (picture.keepsReplicas || leaving.length > 0)
      this.forEachIdleRegion(around, (row) => {
        const now = info();
        const touchesLeavingStore = touchesLeaving(now, row);
        if (!picture.keepsReplicas && !touchesLeavingStore) return;
        const advice = checkRules(rowToCheck(row, around), now);
        if (isProposal(advice)) this.propose(advice, around, ctx);
        else if (touchesLeavingStore) this.traceIdle('rule-checker', advice, ctx);
      });
    if (picture.isOn('merge-checker'))
      this.forEachIdleRegion(around, (row) => {
        const advice = checkMerge(rowToCheck(row, around), info());
        if (isProposal(advice)) this.propose(advice, around, ctx);
      });
  }

  private runSchedulers(
    isPatrol: boolean,
    info: () => ClusterInfo,
    around: SchedulingContext,
    ctx: ActorContext,
  ): void {
    const { picture } = this;
    this.hasWork = false;
    const rng = ctx.rng('patrol');
    const pickIndex = (count: number): number => (count === 0 ? 0 : rng.below(count));
    for (const [name, balance] of balancers())
      // The hot-region scheduler runs only in patrols, since PD's shortest interval for it is a second
      // (pd: pkg/schedule/schedulers/hot_region.go).
      if (picture.isOn(name) && (isPatrol || name !== 'hot-region'))
        this.actOn(name, balance(info(), pickIndex), around, ctx);
    if (picture.isOn('evict-slow-store') && picture.slow === null)
      this.traceIdle('evict-slow-store', whyNoSlowStore(info()), ctx);
    for (const store of picture.withoutLeaders) {
      const name = picture.evictorOf(store);
      // Evict as many leaders at once as the schedule limit allows.
      while (this.actOn(name, evictLeader(store, info(), pickIndex), around, ctx));
    }
  }

  private forEachIdleRegion({ scheduler, world }: SchedulingContext, to: (row: RegionRow) => void): void {
    for (const row of world.regions.table.all()) {
      // Skip a Region that has an operator, which may have started earlier in this round.
      const { id } = row.region;
      if (!scheduler.isBusy(id) && world.regions.table.byId(id) === row) to(row);
    }
  }

  /** Starts the proposed operator if its limit allows, or else traces why the scheduler is idle. Returns true if an operator started. */
  private actOn(name: string, advice: Advice, around: SchedulingContext, ctx: ActorContext): boolean {
    if (!isProposal(advice)) {
      this.traceIdle(name, advice, ctx);
      return false;
    }
    this.hasWork = true;
    const [setting, limit] = this.limit(advice.kind);
    if (around.scheduler.count(advice.kind) >= limit) {
      this.traceIdle(name, ['rest.schedule-limit', setting, limit], ctx);
      return false;
    }
    const hasBegun = this.propose(advice, around, ctx);
    if (hasBegun) this.armTurn(ctx);
    return hasBegun;
  }

  /** Traces why a scheduler is idle. Rounds are frequent, so only a change of reason is traced. */
  private traceIdle(scheduler: string, reason: PdIdleReason, ctx: ActorContext): void {
    if (reason[0] === 'rest.busy' || this.idleReasons.get(scheduler) === reason[0]) return;
    this.idleReasons.set(scheduler, reason[0]);
    ctx.trace({ kind: 'pd.resting', pd: ctx.self, scheduler, reason });
  }

  private propose(proposal: Proposal, around: SchedulingContext, ctx: ActorContext): boolean {
    const { scheduler, world } = around;
    if (this.picture.config.freezePlacement && proposal.step.type !== 'transfer-leader') return false;
    if (scheduler.count(proposal.kind) >= this.limit(proposal.kind)[1]) return false;
    const row = world.regions.table.byId(proposal.region);
    if (row === null || !scheduler.propose(proposal, world, ctx)) return false;
    const { step } = proposal;
    if (!isOrder(step)) return true;
    this.picture.onMoved(changesOf(step), sizeOf(row), around, ctx.monotonicUs());
    return true;
  }

  private limit(kind: OperatorKind): readonly [setting: string, limit: number] {
    const { config } = this.picture;
    switch (kind) {
      case 'leader':
        return ['leader-schedule-limit', config.leaderScheduleLimit];
      case 'region':
        return ['region-schedule-limit', config.regionScheduleLimit];
      case 'replica':
        return ['replica-schedule-limit', config.replicaScheduleLimit];
      case 'merge':
        return ['merge-schedule-limit', config.mergeScheduleLimit];
      case 'hot-region':
        return ['hot-region-schedule-limit', config.hotRegionScheduleLimit];
      case 'admin':
      case 'joint':
        return ['', Infinity];
    }
  }

  clone(): Patrol {
    const copy = new Patrol(this.picture.clone());
    copy.idleReasons = new Map(this.idleReasons);
    copy.round = this.round;
    copy.running = this.running;
    copy.hasWork = this.hasWork;
    copy.isTurnArmed = this.isTurnArmed;
    return copy;
  }

  /** Returns a new patrol for the next PD leader, with the persisted configuration `kept`. */
  restarted(kept: Schedule | null): Patrol {
    const next = new Patrol(this.picture.restarted(kept));
    next.round = this.round;
    return next;
  }
}

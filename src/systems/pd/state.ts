import type { RuleSet, PdSchedulerName, SystemConfig } from '../../model/config.ts';
import type { ProcessId, RegionId, StoreId } from '../../model/ids.ts';
import { areAllRulesSatisfied } from '../../model/placement/fit.ts';
import type { Region } from '../../model/region.ts';
import { staysVoter } from '../../model/region.ts';
import type { OperatorStatement } from '../../model/words/operators.ts';
import type { RefusalStatement } from '../../model/words/refusals.ts';
import type { PdIdleReason } from '../../model/words/pd-idle.ts';
import { stateOf, touchesLeaving } from './cluster-info.ts';
import type { InitialClusterState, PdDisk } from './disk.ts';
import { slowStoreAfter } from './evict-leaders.ts';
import { IdAllocator, type IdRange } from './id-allocator.ts';
import type { Order, RegionRoute, Step } from './msg.ts';
import { idleCheckers, idleSchedulers, obstacleOf, stalledStores } from './idle.ts';
import type { Idle, Stalled } from './idle.ts';
import type { RegionRow } from './operators.ts';
import { Patrol } from './patrol.ts';
import { SchedulingState } from './scheduling-state.ts';
import type { SchedulingContext } from './scheduling-state.ts';
import type { Placement } from './placement-rules.ts';
import { BY_ZONE, followsMaxReplicas } from './placement-rules.ts';
import { RegionService } from './region-service.ts';
import { Scheduler } from './scheduler.ts';
import type { OperatorContext } from './scheduler.ts';
import { STATES, StoreRegistry } from './store-registry.ts';
import type { StoreStatus } from './store-registry.ts';
import type { UnsafeRecovery } from './unsafe-recovery.ts';
import type { DownTimer, LivenessDeadlines } from './store-stats.ts';

/** PD's own settings, and what it learns from its stores: the size at which they split Regions. */
export type PdSettings = Pick<SystemConfig, 'pd'> & {
  /**
   * The Region ids of another cluster in the same run. They must not be reused, because the trace and the checks identify a Region by id
   * alone.
   */
  readonly reservedRegionIds?: IdRange;
  readonly store?: Pick<SystemConfig['store'], 'regionSplitBytes'>;
  readonly placement?: Placement;
  /** The settings with which PD serves read-only clients. Present only in a cluster that has such clients. */
  readonly readers?: Pick<SystemConfig['reads'], 'gcNoticeUs'>;
};

/** The PD leader's state: Regions, stores, ids, operators and schedulers. `service.ts` changes it, and the engine only queries it. */
export class PdState {
  ids: IdAllocator;
  regionService: RegionService;
  stores: StoreRegistry;
  /** The unsafe recovery in progress, or null. */
  recovery: UnsafeRecovery | null = null;

  constructor(
    disk: PdDisk,
    public scheduler: Scheduler,
    readonly patrol: Patrol,
    reserved?: IdRange,
  ) {
    this.ids = new IdAllocator(disk.regionBound, disk.peerBound, reserved);
    this.regionService = RegionService.fromDisk(disk.regions);
    this.stores = new StoreRegistry(disk.stores);
  }

  static first(
    { pd, store, placement = BY_ZONE, reservedRegionIds }: PdSettings,
    rules: RuleSet,
    disk: PdDisk,
  ): PdState {
    const patrol = new Patrol(new SchedulingState(pd, store?.regionSplitBytes ?? 0, placement, rules));
    return new PdState(disk, new Scheduler(pd.operatorTimeoutUs), patrol, reservedRegionIds);
  }

  /** Returns the state after a crash or an election. Operators are lost, and the Regions' leaders are learned again from heartbeats. */
  restarted(disk: PdDisk): PdState {
    return new PdState(
      disk,
      this.scheduler.afterCrash(),
      this.patrol.restarted(disk.schedule),
      this.ids.reserved,
    );
  }

  /** Installs the Regions of a new cluster. `leaders[i]` is the store expected to lead `regions[i]`. */
  bootstrap(regions: readonly Region[], leaders: readonly StoreId[], known?: InitialClusterState): void {
    if (known !== undefined)
      this.stores = new StoreRegistry(new Map(known.stores.map((each) => [each.store, each])));
    this.patrol.picture.replicas = known?.replicas ?? regions[0]?.peers.filter(staysVoter).length ?? 0;
    regions.forEach((region, i) => {
      this.regionService.table.upsert({
        region,
        leaderStore: leaders[i] ?? 0,
        term: 0,
        bytes: 0,
        keys: 0,
        pending: [],
        ...known?.reports[i],
      });
    });
  }

  /** Drops all operators when this member stops being the leader. */
  forgetOperators(): void {
    this.scheduler = this.scheduler.afterCrash();
  }

  clone(disk: PdDisk): PdState {
    const copy = new PdState(disk, this.scheduler.clone(), this.patrol.clone());
    copy.ids = this.ids.clone();
    copy.regionService = this.regionService.clone();
    copy.stores = this.stores.clone();
    copy.recovery = this.recovery;
    return copy;
  }

  /** Returns the parts of PD that checkers and schedulers read. */
  schedulingContext(nowUs: number): SchedulingContext {
    return { scheduler: this.scheduler, records: this.stores.all(), world: this.world(nowUs) };
  }

  /** Returns the parts of PD that running operators need. */
  world(nowUs: number): OperatorContext {
    const { picture } = this.patrol;
    return {
      regions: this.regionService,
      ids: this.ids,
      leavesJointStates: this.recovery === null && picture.isOn('joint-state-checker'),
      isGone: (store) => this.stores.get(store)?.leaving === 'tombstone',
      isTiFlash: (store) => this.stores.isTiFlash(store),
      mayLead: (region, store) => picture.mayLead(region, store, this.stores.all(), nowUs),
      processOf: (store) => this.processOf(store),
    };
  }

  /* ---- queries ------------------------------------------------------------------------------------ */

  /** Returns every Region that PD knows, in key order. */
  regions(): readonly RegionRoute[] {
    return this.regionService.allRoutes();
  }

  /** Returns the number of keys written to the Region between its last two heartbeats. */
  writtenKeysOf(region: RegionId): number {
    return this.patrol.picture.writtenKeysOf(region);
  }

  regionByKey(key: string): Region | null {
    return this.regionService.table.find(key)?.region ?? null;
  }

  regionById(id: RegionId): RegionRoute | null {
    const row = this.regionService.table.byId(id);
    return row === null ? null : { region: row.region, leaderStore: row.leaderStore };
  }

  /** Returns a store's process, or null if the store has not registered. */
  processOf(store: StoreId): ProcessId | null {
    return this.stores.processOf(store);
  }

  /** Returns a store's zone label, or null if the store has not registered. */
  zoneOf(store: StoreId): string | null {
    return this.stores.get(store)?.zone ?? null;
  }

  /** Returns why an admin request would be refused now, or null if it would be accepted. */
  refusal(region: RegionId, step: Step | Order): RefusalStatement | null {
    return this.scheduler.refusal(region, step, this.world(0));
  }

  /** Returns a store's state, eviction and labels in PD, or null if the store has not registered. */
  storeStatus(store: StoreId): StoreStatus | null {
    const record = this.stores.get(store);
    if (record === null) return null;
    const isEvicted = this.patrol.picture.withoutLeaders.includes(store);
    return {
      state: record.leaving === undefined ? 'Up' : STATES[record.leaving],
      evicted: isEvicted,
      labels: record.labels ?? {},
    };
  }

  /**
   * Returns the time left until a disconnected store counts as down. Returns null for any other store, and for one that is being removed.
   */
  downTimerOf(store: StoreId, nowUs: number): DownTimer | null {
    const record = this.stores.get(store);
    return record === null || record.leaving !== undefined
      ? null
      : this.patrol.picture.downTimerOf(record, nowUs);
  }

  /** Returns the state that `pd-ctl store` shows instead of Up while a store's heartbeats are overdue; otherwise null. */
  silentStateOf(store: StoreId, nowUs: number): 'Disconnected' | 'Down' | null {
    const record = this.stores.get(store);
    if (record === null || record.leaving !== undefined) return null;
    const state = this.patrol.picture.stateOf(record, nowUs);
    if (state === 'down') return 'Down';
    return state === 'disconnected' ? 'Disconnected' : null;
  }

  /** Returns when a silent store becomes Disconnected and Down. Null if it is unknown, is being removed, or was Down when the run began. */
  livenessDeadlinesOf(store: StoreId): LivenessDeadlines | null {
    const record = this.stores.get(store);
    if (record === null || record.leaving !== undefined || record.wasDown === true) return null;
    return this.patrol.picture.livenessDeadlinesOf(store);
  }

  /** True if the store became Down during the run and is not being removed, so that its repair needs the leaders' reports of down peers. */
  needsDownPeerReports(store: StoreId, nowUs: number): boolean {
    const record = this.stores.get(store);
    if (record === null || record.leaving !== undefined || record.wasDown === true) return false;
    return this.patrol.picture.stateOf(record, nowUs) === 'down';
  }

  /** Returns the stores whose leaders an administrator has asked to evict. */
  evicted(): readonly StoreId[] {
    return this.patrol.picture.schedule.evicted;
  }

  /** If evict-slow-store is disabled, returns the store whose leaders it would evict. Otherwise returns null. */
  unevictedSlowStore(nowUs: number): StoreId | null {
    const { picture } = this.patrol;
    if (picture.isOn('evict-slow-store')) return null;
    const info = picture.info(this.schedulingContext(nowUs), nowUs);
    const store = slowStoreAfter(null, info, nowUs)?.store ?? null;
    return info.regions.some(({ leaderStore }) => leaderStore === store) ? store : null;
  }

  /** Returns why a store cannot be taken out of service, or null if it can. */
  whyNotLeave(store: StoreId): RefusalStatement | null {
    const { maxReplicas, withoutLeaders } = this.patrol.picture;
    return this.stores.whyNotLeave(store, maxReplicas, withoutLeaders);
  }

  get followsMaxReplicas(): boolean {
    return followsMaxReplicas(this.patrol.picture.placement);
  }

  whyNotStay(store: StoreId): RefusalStatement | null {
    return this.stores.whyNotStay(store);
  }

  /** Returns why an unsafe recovery cannot remove these stores, or null if it can. */
  whyNotFailed(stores: readonly StoreId[], nowUs: number): RefusalStatement | null {
    if (this.recovery !== null) return ['no.recovery-twice'];
    const { picture } = this.patrol;
    for (const store of stores) {
      const record = this.stores.get(store);
      if (record === null) return ['no.store', store];
      if (record.leaving === undefined && picture.stateOf(record, nowUs) === 'up')
        return ['no.store-failed', store];
    }
    return stores.length === 0 ? ['no.stores-named'] : null;
  }

  /** True if an unsafe recovery has removed the store of this process. */
  hasFailed(process: ProcessId): boolean {
    return this.stores.failed.some((store) => this.processOf(store) === process);
  }

  /** True if the Region has a running operator. */
  isBusy(region: RegionId): boolean {
    return this.scheduler.isBusy(region);
  }

  /** Returns the enabled schedulers and checkers. */
  schedulers(): readonly PdSchedulerName[] {
    return this.patrol.on;
  }

  /** Returns the settings that were changed at run time. */
  changedSettings(): Patrol['changedSettings'] {
    return this.patrol.changedSettings;
  }

  operators(): readonly OperatorStatement[] {
    return this.scheduler.operators().map(({ says }) => says);
  }

  /**
   * True if a store is still being emptied, or the rule checker must repair a Region that violates its rules or has a replica on a down
   * store.
   */
  hasWorkLeft(nowUs: number): boolean {
    const { picture } = this.patrol;
    const info = picture.info(this.schedulingContext(nowUs), nowUs);
    const needsRepair = (row: RegionRow): boolean =>
      row.region.peers.some(({ storeId }) => stateOf(info, storeId) === 'down') ||
      (row.leaderStore !== 0 && !areAllRulesSatisfied(info.fit(row)));
    return info.regions.some(
      (row) => touchesLeaving(info, row) || (picture.keepsReplicas && needsRepair(row)),
    );
  }

  /** Returns the enabled schedulers that have nothing to propose now, each with its reason. */
  idle(nowUs: number): readonly Idle[] {
    return idleSchedulers(this.patrol.picture, this.schedulingContext(nowUs), nowUs);
  }

  /** Returns why the checkers propose nothing for a Region. */
  idleAbout(region: RegionId, nowUs: number): readonly Idle[] {
    return idleCheckers(region, this.patrol.picture, this.schedulingContext(nowUs), nowUs);
  }

  obstacle(nowUs: number): PdIdleReason | null {
    return obstacleOf(this.patrol.picture, this.schedulingContext(nowUs), nowUs);
  }

  offlineStores(): StoreId[] {
    return this.stores.offline.map(({ store }) => store);
  }

  stalled(nowUs: number): readonly Stalled[] {
    return stalledStores(this.stores.offline, this.patrol.picture, this.schedulingContext(nowUs), nowUs);
  }
}

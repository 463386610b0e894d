import type { PdSchedulerName, SystemConfig } from '../../model/config.ts';
import type { ProcessId, RegionId, StoreId } from '../../model/ids.ts';
import { areAllRulesSatisfied } from '../../model/placement/fit.ts';
import type { Region } from '../../model/region.ts';
import { staysVoter } from '../../model/region.ts';
import type { OperatorStatement } from '../../model/words/operators.ts';
import type { RefusalStatement } from '../../model/words/refusals.ts';
import type { PdIdleReason } from '../../model/words/pd-idle.ts';
import { stateOf, touchesLeaving } from './cluster-info.ts';
import type { Known, PdDisk } from './disk.ts';
import { slowStoreAfter } from './evict-leaders.ts';
import { IdAllocator, type IdRange } from './id-allocator.ts';
import type { Order, RegionRoute, Step } from './msg.ts';
import { idleCheckers, idleSchedulers, obstacleOf, stalledStores } from './idle.ts';
import type { Idle, Stalled } from './idle.ts';
import type { RegionRow } from './operators.ts';
import { Patrol } from './patrol.ts';
import { Picture } from './picture.ts';
import type { Around } from './picture.ts';
import type { Placement } from './placement-rules.ts';
import { BY_ZONE, followsMaxReplicas } from './placement-rules.ts';
import { RegionService } from './region-service.ts';
import { Scheduler } from './scheduler.ts';
import type { SchedulerWorld } from './scheduler.ts';
import { STATES, StoreRegistry } from './store-registry.ts';
import type { StoreStanding } from './store-registry.ts';
import type { UnsafeRecovery } from './unsafe-recovery.ts';
import type { DownTimer } from './store-book.ts';

/** PD's own settings, and what it learns from its stores: the size at which they split Regions. */
export type PdSettings = Pick<SystemConfig, 'pd'> & {
  /** Those of another cluster in the same run: the trace and the checks know a Region by its id alone. */
  readonly reservedRegionIds?: IdRange;
  readonly store?: Pick<SystemConfig['store'], 'regionSplitBytes'>;
  readonly placement?: Placement;
  /** Only in a cluster with readers. */
  readonly readers?: Pick<SystemConfig['reads'], 'gcNoticeUs'>;
};

/**
 * What the member that leads PD knows of the cluster: Regions, stores, ids, operators and schedulers. `service.ts` changes it; the
 * engine only asks it questions.
 */
export class PdState {
  ids: IdAllocator;
  regionService: RegionService;
  stores: StoreRegistry;
  /** Null: none is under way. */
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

  static first({ pd, store, placement = BY_ZONE, reservedRegionIds }: PdSettings, disk: PdDisk): PdState {
    const patrol = new Patrol(new Picture(pd, store?.regionSplitBytes ?? 0, placement));
    return new PdState(disk, new Scheduler(pd.operatorTimeoutUs), patrol, reservedRegionIds);
  }

  /** After a crash or an election: operators are forgotten, and who leads the Regions is learnt from heartbeats. */
  anew(disk: PdDisk): PdState {
    return new PdState(disk, this.scheduler.afterCrash(), this.patrol.anew(disk.schedule), this.ids.reserved);
  }

  /** The Regions of a new cluster; `leaders[i]` is the store expected to lead `regions[i]`. */
  bootstrap(regions: readonly Region[], leaders: readonly StoreId[], known?: Known): void {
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

  /** This member leads no more: its operators are another's to order. */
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

  /** What checkers and schedulers see. */
  around(nowUs: number): Around {
    return { scheduler: this.scheduler, records: this.stores.all(), world: this.world(nowUs) };
  }

  /** What operators need to know. */
  world(nowUs: number): SchedulerWorld {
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

  /* ---- looking ------------------------------------------------------------------------------------ */

  /** Every Region PD knows, in key order. */
  regions(): readonly RegionRoute[] {
    return this.regionService.allRoutes();
  }

  /** Keys written to the Region between its two newest heartbeats. */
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

  /** Process of a registered store, null when it has not announced itself. */
  processOf(store: StoreId): ProcessId | null {
    return this.stores.processOf(store);
  }

  /** The zone that a store's label names, null when it has not announced itself. */
  zoneOf(store: StoreId): string | null {
    return this.stores.get(store)?.zone ?? null;
  }

  /** Why an admin request would be refused now, null when it would be accepted. */
  refusal(region: RegionId, step: Step | Order): RefusalStatement | null {
    return this.scheduler.refusal(region, step, this.world(0));
  }

  /** How a store stands with PD; null: it has not announced itself. */
  storeStanding(store: StoreId): StoreStanding | null {
    const record = this.stores.get(store);
    if (record === null) return null;
    const evicted = this.patrol.picture.withoutLeaders.includes(store);
    return {
      state: record.leaving === undefined ? 'Up' : STATES[record.leaving],
      evicted,
      labels: record.labels ?? {},
    };
  }

  /** Null unless PD misses the heartbeats of a store that it has not given up yet. */
  downTimerOf(store: StoreId, nowUs: number): DownTimer | null {
    const record = this.stores.get(store);
    return record === null || record.leaving !== undefined
      ? null
      : this.patrol.picture.downTimerOf(record, nowUs);
  }

  /** Stores that a person keeps free of leaders. */
  evicted(): readonly StoreId[] {
    return this.patrol.picture.schedule.evicted;
  }

  /** The store whose leaders evict-slow-store would move away, while that scheduler is off; else null. */
  unevictedSlowStore(nowUs: number): StoreId | null {
    const { picture } = this.patrol;
    if (picture.isOn('evict-slow-store')) return null;
    const info = picture.info(this.around(nowUs), nowUs);
    const store = slowStoreAfter(null, info, nowUs)?.store ?? null;
    return info.regions.some(({ leaderStore }) => leaderStore === store) ? store : null;
  }

  /** Why a store cannot be taken out of service, or kept in it; null when it can. */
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

  /** Why these cannot be given up as lost; null when they can. */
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

  /** An unsafe recovery gave up the store of this process. */
  hasFailed(process: ProcessId): boolean {
    return this.stores.failed.some((store) => this.processOf(store) === process);
  }

  /** An operator is under way for the Region. */
  isBusy(region: RegionId): boolean {
    return this.scheduler.isBusy(region);
  }

  /** Schedulers and checkers that are on. */
  schedulers(): readonly PdSchedulerName[] {
    return this.patrol.on;
  }

  operators(): readonly OperatorStatement[] {
    return this.scheduler.operators().map(({ says }) => says);
  }

  /** Whether a store is yet to be emptied, or the rule checker has a Region that does not meet its rules or has a replica on a store that is down. */
  hasWorkLeft(nowUs: number): boolean {
    const { picture } = this.patrol;
    const info = picture.info(this.around(nowUs), nowUs);
    const needsRepair = (row: RegionRow): boolean =>
      row.region.peers.some(({ storeId }) => stateOf(info, storeId) === 'down') ||
      (row.leaderStore !== 0 && !areAllRulesSatisfied(info.fit(row)));
    return info.regions.some(
      (row) => touchesLeaving(info, row) || (picture.keepsReplicas && needsRepair(row)),
    );
  }

  /** Why schedulers that are on do nothing now. */
  idle(nowUs: number): readonly Idle[] {
    return idleSchedulers(this.patrol.picture, this.around(nowUs), nowUs);
  }

  /** Why the checkers leave a Region as it is. */
  idleAbout(region: RegionId, nowUs: number): readonly Idle[] {
    return idleCheckers(region, this.patrol.picture, this.around(nowUs), nowUs);
  }

  obstacle(nowUs: number): PdIdleReason | null {
    return obstacleOf(this.patrol.picture, this.around(nowUs), nowUs);
  }

  stalled(nowUs: number): readonly Stalled[] {
    return stalledStores(this.stores.offline, this.patrol.picture, this.around(nowUs), nowUs);
  }
}

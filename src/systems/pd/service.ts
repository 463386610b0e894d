import type { PdSchedulerName, SystemConfig } from '../../model/config.ts';
import type { ClusterName, ProcessId, RegionId, StoreId } from '../../model/ids.ts';
import { isSatisfied } from '../../model/placement/fit.ts';
import type { Region } from '../../model/region.ts';
import { staysVoter } from '../../model/region.ts';
import { TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import type { OperatorStatement } from '../../model/words/operators.ts';
import type { RefusalStatement } from '../../model/words/refusals.ts';
import type { RestStatement } from '../../model/words/rests.ts';
import type { Context } from '../../sim/actor.ts';
import { touchesLeaving } from './cluster-view.ts';
import type { Known, PdDisk, PdWork, Schedule } from './disk.ts';
import { GC_WORKER, GC_WORKER_TTL_US, GcWorker } from './gc-worker.ts';
import type { GcTimer } from './gc-worker.ts';
import { IdAllocator } from './id-allocator.ts';
import type {
  AskSplit,
  AskSplitResponse,
  GetGcSafePoint,
  GetGcSafePointResponse,
  Order,
  PdMessage,
  PeerReports,
  RegionRoute,
  GetStoresResponse,
  ScanRegions,
  ScanRegionsResponse,
  Step,
  UpdateSafePoint,
  UpdateSafePointResponse,
  ValidatePeer,
  ValidatePeerResponse,
} from './msg.ts';
import { idleCheckers, idleSchedulers, obstacleOf, stalledStores } from './idle.ts';
import type { Idle, Stalled } from './idle.ts';
import { Patrol } from './patrol.ts';
import type { PatrolTimer } from './patrol.ts';
import { Picture } from './picture.ts';
import type { Around } from './picture.ts';
import type { Placement } from './placement-rules.ts';
import { BY_ZONE, followsMaxReplicas } from './placement-rules.ts';
import { RegionService, storesOf } from './region-service.ts';
import { SafePoints } from './safe-points.ts';
import { Scheduler } from './scheduler.ts';
import type { OperatorTimer, SchedulerWorld } from './scheduler.ts';
import { STATES, StoreRegistry } from './store-registry.ts';
import type { StoreStanding } from './store-registry.ts';
import { beginRecovery, onHeard, onReports, onTick } from './unsafe-recovery.ts';
import type { UnsafeRecovery } from './unsafe-recovery.ts';

const IDS_BYTES = 24;
const SCHEDULE_BYTES = 200;
const SAFE_POINT_BYTES = 40;
export const ANSWER_BYTES = 48;
const ROUTE_BYTES = 120;

/** PD's own settings, and what it learns from its stores: the size at which they split Regions. */
export type PdSettings = Pick<SystemConfig, 'pd'> & {
  readonly store?: Pick<SystemConfig['store'], 'regionSplitBytes'>;
  readonly placement?: Placement;
};

/** Which PD it is. */
export interface PdPlace {
  readonly pd: ProcessId;
  readonly cluster: ClusterName;
}

/**
 * What the member that leads PD does for the cluster, timestamps aside: the picture of Regions and stores, ids, operators,
 * schedulers and checkers, safe points. What it has to keep it writes; whoever leads next begins with that.
 */
export class PdService {
  private ids: IdAllocator;
  private regionService: RegionService;
  private stores: StoreRegistry;
  private scheduler: Scheduler;
  private safePoints: SafePoints;
  private gcSafePoint: Ts;
  private gc: GcWorker;
  private patrol: Patrol;
  /** Null: none is under way. */
  private recovery: UnsafeRecovery | null = null;
  private readonly place: PdPlace;
  /** Splits that asked while the next id bound was being saved. */
  private waitingSplits: { readonly from: ProcessId; readonly request: AskSplit }[] = [];

  constructor(disk: PdDisk, place: PdPlace, scheduler: Scheduler, patrol: Patrol, gc: GcWorker) {
    this.place = place;
    this.ids = new IdAllocator(disk.regionBound, disk.peerBound);
    this.regionService = RegionService.fromDisk(disk.regions);
    this.stores = new StoreRegistry(disk.stores);
    this.scheduler = scheduler;
    this.safePoints = new SafePoints(disk.safePoints);
    this.gcSafePoint = disk.gcSafePoint;
    this.patrol = patrol;
    this.gc = gc;
  }

  static first(config: PdSettings, place: PdPlace, disk: PdDisk): PdService {
    const { pd, store, placement = BY_ZONE } = config;
    const patrol = new Patrol(new Picture(pd, store?.regionSplitBytes ?? 0, placement));
    return new PdService(disk, place, new Scheduler(pd.operatorTimeoutUs), patrol, new GcWorker(pd));
  }

  /** After a crash or an election: operators are forgotten, and who leads the Regions is learnt from heartbeats. */
  anew(disk: PdDisk): PdService {
    const { place, scheduler, patrol, gc } = this;
    return new PdService(disk, place, scheduler.afterCrash(), patrol.anew(disk.schedule), gc.afterCrash());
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

  start(ctx: Context): void {
    this.patrol.start(this.stores.leaving, ctx);
    this.gc.start(ctx);
  }

  /** This member leads no more: its operators are another's to order. */
  forgetOperators(): void {
    this.scheduler = this.scheduler.afterCrash();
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
    return this.stores.get(store)?.az ?? null;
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

  /** Stores that a person keeps free of leaders. */
  evicted(): readonly StoreId[] {
    return this.patrol.picture.schedule.evicted;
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
      if (this.stores.get(store) === null) return ['no.store', store];
      if (this.stores.get(store)?.leaving === undefined && picture.stateOf(store, nowUs) === 'up')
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

  /** Whether a store is yet to be emptied, or the rule checker has a Region that does not meet its rules. */
  hasWorkLeft(nowUs: number): boolean {
    const { picture } = this.patrol;
    const view = picture.view(this.around(nowUs), nowUs);
    return view.regions.some(
      (row) =>
        touchesLeaving(view, row) ||
        (picture.keepsReplicas && row.leaderStore !== 0 && !isSatisfied(view.fit(row))),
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

  obstacle(nowUs: number): RestStatement | null {
    return obstacleOf(this.patrol.picture, this.around(nowUs), nowUs);
  }

  stalled(nowUs: number): readonly Stalled[] {
    return stalledStores(this.stores.offline, this.patrol.picture, this.around(nowUs), nowUs);
  }

  /* ---- requests ------------------------------------------------------------------------------------ */

  serve(from: ProcessId, request: PdMessage, ctx: Context): void {
    switch (request.kind) {
      case 'pd.region-heartbeat':
        if (this.stores.get(request.leaderStore)?.failed === true) return;
        if (this.regionService.onHeartbeat(request, ctx)) {
          this.patrol.picture.onRegionHeartbeat(request);
          this.scheduler.onRegion(request.region.id, this.world(ctx.monotonicUs()), ctx);
        }
        return;
      case 'pd.report-split':
        this.regionService.onReportSplit(request, ctx);
        for (const region of request.regions)
          this.scheduler.onRegion(region.id, this.world(ctx.monotonicUs()), ctx);
        return;
      case 'pd.register-store':
        if (this.stores.get(request.store) === null)
          this.patrol.picture.onStoreJoined(request.store, ctx.monotonicUs());
        this.stores.register(request, ctx);
        return;
      case 'pd.label-store':
        this.stores.label(request.store, request.zone, ctx);
        return;
      case 'pd.get-stores':
        this.onGetStores(from, ctx);
        return;
      case 'pd.scan-regions':
        this.onScanRegions(from, request, ctx);
        return;
      case 'pd.ask-split':
        this.onAskSplit(from, request, ctx);
        return;
      case 'pd.admin':
        this.scheduler.onAdmin(request, this.world(ctx.monotonicUs()), ctx);
        this.saveIds(ctx);
        return;
      case 'pd.remove-operator':
        this.scheduler.onRemove(request.region, ctx);
        return;
      case 'pd.switch-scheduler':
        this.reschedule(this.patrol.switched(request.name, request.on), ctx);
        return;
      case 'pd.evict-leader':
        this.reschedule(this.patrol.evicting(request.store, request.on), ctx);
        return;
      case 'pd.set-config':
        this.reschedule(this.patrol.configured(request.settings), ctx);
        return;
      case 'pd.set-leaving':
        this.stores.setLeaving(request.store, request.leaving, ctx);
        this.patrol.startRounds(this.stores.leaving, ctx);
        return;
      case 'pd.remove-failed-stores':
        this.onRemoveFailed(request.stores, ctx);
        return;
      case 'pd.peer-reports':
        this.onPeerReports(request, ctx);
        return;
      case 'pd.validate-peer':
        this.onValidatePeer(from, request, ctx);
        return;
      case 'pd.operator-step-failed':
        this.scheduler.onStepFailed(request, ctx);
        return;
      case 'pd.update-safe-point':
        this.onUpdateSafePoint(from, request, ctx);
        return;
      case 'pd.get-gc-safe-point':
        this.onGetGcSafePoint(from, request, ctx);
        return;
      case 'pd.store-heartbeat':
        this.patrol.picture.onStoreHeartbeat(request, ctx.monotonicUs());
        if (this.recovery !== null) this.recovery = onHeard(this.recovery, request.store, this.stores, ctx);
        return;
      default:
        // Answers are not for PD, and timestamps are not this service's.
        return;
    }
  }

  onTimer(due: OperatorTimer | PatrolTimer | GcTimer, ctx: Context): void {
    if (due.kind === 'pd.patrol') {
      if (this.recovery !== null) this.recovery = onTick(this.recovery, this.patrol.picture.config, ctx);
      this.patrol.onTimer(due, this.around(ctx.monotonicUs()), ctx, this.recovery !== null);
      this.stores.bury(this.regionService.table.all(), ctx);
      this.saveIds(ctx);
    } else if (due.kind === 'pd.gc') this.onGcTimer(due, ctx);
    else this.scheduler.onTimeout(due, ctx);
  }

  /** It is durable. */
  onSaved(work: PdWork, ctx: Context): void {
    if (work.kind === 'pd.save-gc-safe-point') {
      this.gcSafePoint = work.ts;
      ctx.trace({ kind: 'pd.gc-safe-point', ...this.place, ts: work.ts });
    }
    if (work.kind !== 'pd.save-ids') return;
    this.ids.onSaved(work.regionBound, work.peerBound);
    const waiting = this.waitingSplits;
    this.waitingSplits = [];
    for (const { from, request } of waiting) this.onAskSplit(from, request, ctx);
  }

  clone(disk: PdDisk): PdService {
    const { place, scheduler, patrol, gc } = this;
    const copy = new PdService(disk, place, scheduler.clone(), patrol.clone(), gc.clone());
    copy.ids = this.ids.clone();
    copy.regionService = this.regionService.clone();
    copy.stores = this.stores.clone();
    copy.safePoints = this.safePoints.clone();
    copy.gcSafePoint = this.gcSafePoint;
    copy.waitingSplits = this.waitingSplits.slice();
    copy.recovery = this.recovery;
    return copy;
  }

  private onRemoveFailed(failed: readonly StoreId[], ctx: Context): void {
    if (this.recovery !== null) return;
    this.recovery = beginRecovery(failed, this.stores, this.patrol.picture.config, ctx);
    this.patrol.startRounds(true, ctx);
  }

  private onPeerReports(reports: PeerReports, ctx: Context): void {
    if (this.recovery === null) return;
    const { stores, regionService: regions, ids } = this;
    this.recovery = onReports(this.recovery, reports, { stores, regions, ids }, ctx);
    this.saveIds(ctx);
  }

  /** What people set holds for whoever leads next, too. */
  private reschedule(change: Partial<Schedule>, ctx: Context): void {
    const schedule = this.patrol.reschedule(change, this.stores.leaving, ctx);
    save({ kind: 'pd.save-schedule', schedule }, SCHEDULE_BYTES, ctx);
  }

  private onGetStores(from: ProcessId, ctx: Context): void {
    const stores = this.stores.all().map(({ store, az }) => ({ store, zone: az }));
    stores.sort((a, b) => a.store - b.store);
    const bytes = ANSWER_BYTES + stores.length * ROUTE_BYTES;
    const response: GetStoresResponse = { kind: 'pd.get-stores-response', bytes, stores };
    ctx.send(from, response);
  }

  private onScanRegions(from: ProcessId, request: ScanRegions, ctx: Context): void {
    const routes = this.regionService.routes(request.startKey, request.endKey, request.limit);
    const stores = [];
    for (const store of storesOf(routes)) {
      const process = this.processOf(store);
      if (process !== null) stores.push({ store, process, address: this.stores.get(store)?.address });
    }
    const { failed } = this.stores;
    const response: ScanRegionsResponse = {
      kind: 'pd.scan-regions-response',
      bytes: ANSWER_BYTES + routes.length * ROUTE_BYTES,
      id: request.id,
      routes,
      stores,
      ...(failed.length > 0 ? { failed } : {}),
    };
    ctx.send(from, response);
  }

  private onAskSplit(from: ProcessId, request: AskSplit, ctx: Context): void {
    const { id, region, count } = request;
    const row = this.regionService.table.byId(region.id);
    const stale = row !== null && row.region.epoch.version > region.epoch.version;
    let ids: AskSplitResponse['ids'] = [];
    if (!stale) {
      const given = this.ids.allocate(count, region.peers.length);
      // A request that has to wait must ask for more in the same breath, or nothing would wake it.
      this.saveIds(ctx);
      if (given === null) {
        this.waitingSplits.push({ from, request });
        return;
      }
      ids = given;
      this.patrol.picture.onSplit([region.id, ...ids.map(({ regionId }) => regionId)], ctx.monotonicUs());
    }
    const response: AskSplitResponse = {
      kind: 'pd.ask-split-response',
      bytes: ANSWER_BYTES + ids.length * ROUTE_BYTES,
      id,
      region: region.id,
      ids,
      stale,
    };
    ctx.send(from, response);
  }

  /** A peer without a leader asks whether its Region still counts on it (raftstore.max-leader-missing-duration). */
  private onValidatePeer(from: ProcessId, request: ValidatePeer, ctx: Context): void {
    const response: ValidatePeerResponse = {
      kind: 'pd.validate-peer-response',
      bytes: ROUTE_BYTES,
      peer: request.peer,
      region: request.region,
      known: this.regionById(request.region)?.region ?? null,
    };
    ctx.send(from, response);
  }

  private onUpdateSafePoint(from: ProcessId, request: UpdateSafePoint, ctx: Context): void {
    const { id, service, ts, ttlUs } = request;
    const nowMs = ctx.wallMs();
    const safePoint = this.safePoints.update(service, ts, ttlUs, nowMs);
    const refused = safePoint === null;
    if (!refused) save({ kind: 'pd.save-safe-point', safePoint }, SAFE_POINT_BYTES, ctx);
    const min = this.safePoints.min(nowMs);
    if (ttlUs > 0) ctx.trace({ kind: 'pd.service-safe-point', ...this.place, service, ts, min, refused });
    if (id === undefined) return;
    const response: UpdateSafePointResponse = {
      kind: 'pd.update-safe-point-response',
      bytes: ANSWER_BYTES,
      id,
      service,
      min,
      refused,
    };
    ctx.send(from, response);
  }

  private onGetGcSafePoint(from: ProcessId, request: GetGcSafePoint, ctx: Context): void {
    this.gc.onPoll(request, ctx);
    const response: GetGcSafePointResponse = {
      kind: 'pd.get-gc-safe-point-response',
      bytes: ANSWER_BYTES,
      ts: this.gcSafePoint,
    };
    ctx.send(from, response);
  }

  /** Its own entry goes first: it holds back whoever asks for an older safe point from now on. */
  private onGcTimer(timer: GcTimer, ctx: Context): void {
    if (!this.gc.isCurrent(timer)) return;
    this.gc.arm(ctx);
    const wanted = this.gc.wanted(ctx);
    if (wanted === TS_ZERO) return;
    const nowMs = ctx.wallMs();
    const own = this.safePoints.update(GC_WORKER, wanted, GC_WORKER_TTL_US, nowMs);
    if (own !== null) save({ kind: 'pd.save-safe-point', safePoint: own }, SAFE_POINT_BYTES, ctx);
    const ts = this.gc.allowed(this.gcSafePoint, this.safePoints.min(nowMs), ctx);
    if (ts > this.gcSafePoint) save({ kind: 'pd.save-gc-safe-point', ts }, SAFE_POINT_BYTES, ctx);
  }

  private around(nowUs: number): Around {
    return { scheduler: this.scheduler, records: this.stores.all(), world: this.world(nowUs) };
  }

  private world(nowUs: number): SchedulerWorld {
    const { picture } = this.patrol;
    return {
      regions: this.regionService,
      ids: this.ids,
      leavesJointStates: picture.isOn('joint-state-checker'),
      isGone: (store) => this.stores.get(store)?.leaving === 'tombstone',
      isTiFlash: (store) => this.stores.isTiFlash(store),
      mayLead: (region, store) => picture.mayLead(region, store, this.stores.all(), nowUs),
      processOf: (store) => this.processOf(store),
    };
  }

  /** Raises the durable bound of ids before the last is given out. */
  saveIds(ctx: Context): void {
    const bounds = this.ids.wanted();
    if (bounds !== null) save({ kind: 'pd.save-ids', ...bounds }, IDS_BYTES, ctx);
  }
}

function save(work: PdWork, bytes: number, ctx: Context): void {
  ctx.write(work, bytes);
}

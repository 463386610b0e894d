import type { PdConfig } from '../../model/config.ts';
import type { StoreId } from '../../model/ids.ts';
import type { KeyRange, Region } from '../../model/region.ts';
import { formatKeyRange } from '../../model/words/formats.ts';
import type { RecoveryStatement } from '../../model/words/operators.ts';
import type { ActorContext } from '../../sim/actor.ts';
import type { IdAllocator } from './id-allocator.ts';
import type { PeerReports, RecoveryOrder } from './recovery-msg.ts';
import { planOf, survives } from './recovery-plan.ts';
import type { Survivor } from './recovery-plan.ts';
import type { RegionService } from './region-service.ts';
import type { StoreRegistry } from './store-registry.ts';

/** The timeout of a recovery, in timeouts of an operator step. By default that gives PD's --timeout of 300 s. */
const TIMEOUT_STEPS = 5;

/**
 * The state of an unsafe recovery. Regions that have permanently lost their quorum continue with the surviving replicas, and writes that
 * only the lost replicas had are lost (pd: pkg/unsaferecovery/unsafe_recovery_controller.go). In each round every surviving store reports
 * its replicas after its next heartbeat, and PD starts the first of these stages that is needed:
 *
 *     destroy TiFlash replicas that would lead ──▶ force leaders ──▶ destroy replicas that newer Regions overlap
 *       ──▶ create empty Regions in the holes ──▶ finished
 *
 * The record is immutable, so each step returns a new one. It is kept only in memory, so a change of PD's leader ends the recovery.
 */
export interface UnsafeRecovery {
  /** The stores that this recovery removes. */
  readonly named: readonly StoreId[];
  /** The stores that this and all earlier recoveries removed. */
  readonly failed: readonly StoreId[];
  /** The surviving stores, all of which must report in each round. */
  readonly survivors: readonly StoreId[];
  readonly round: number;
  readonly roundBeganUs: number;
  readonly reports: ReadonlyMap<StoreId, readonly Survivor[]>;
  readonly untilUs: number;
}

/** The parts of PD that a recovery works with. */
export interface RecoveryContext {
  readonly stores: StoreRegistry;
  readonly regions: RegionService;
  readonly ids: IdAllocator;
}

/** Starts an unsafe recovery that removes the `named` stores. Returns null if no store survives. */
export function beginRecovery(
  named: readonly StoreId[],
  stores: StoreRegistry,
  config: PdConfig,
  ctx: ActorContext,
): UnsafeRecovery | null {
  ctx.trace({ kind: 'pd.unsafe-recovery', pd: ctx.self, says: ['recovery.begun', named.join(', ')], named });
  for (const store of named) stores.markFailed(store, ctx);
  const { failed, living } = stores;
  if (living.length === 0) {
    trace(['recovery.no-store'], ctx);
    return null;
  }
  const nowUs = ctx.monotonicUs();
  const deadlineUs = nowUs + TIMEOUT_STEPS * config.operatorTimeoutUs;
  return {
    named,
    failed,
    survivors: living,
    round: 1,
    roundBeganUs: nowUs,
    reports: new Map(),
    untilUs: deadlineUs,
  };
}

/** Checks the recovery's deadline. Returns null if it has timed out. */
export function onTick(recovery: UnsafeRecovery, config: PdConfig, ctx: ActorContext): UnsafeRecovery | null {
  const { survivors, reports, roundBeganUs, untilUs } = recovery;
  const nowUs = ctx.monotonicUs();
  if (nowUs < untilUs) return recovery;
  const silentStoresText = survivors.filter((store) => !reports.has(store)).join(', ');
  const isOverdue = nowUs - roundBeganUs > config.storeDisconnectedUs;
  trace(isOverdue ? ['recovery.no-report', silentStoresText] : ['recovery.timed-out'], ctx);
  return null;
}

/** Handles a store's heartbeat by requesting its report. Returns null, which aborts the recovery, if the store was declared failed. */
export function onStoreHeartbeat(
  recovery: UnsafeRecovery,
  store: StoreId,
  stores: StoreRegistry,
  ctx: ActorContext,
): UnsafeRecovery | null {
  const { named, failed, survivors, round, reports } = recovery;
  if (named.includes(store)) {
    trace(['recovery.store-alive', store], ctx);
    return null;
  }
  if (survivors.includes(store) && !reports.has(store))
    send(store, { kind: 'pd.ask-peers', bytes: 16, round, failed }, stores, ctx);
  return recovery;
}

/** Records a store's report, and starts the next stage once all have reported. Returns null if the recovery has finished or failed. */
export function onReports(
  recovery: UnsafeRecovery,
  { store, round, peers }: PeerReports,
  pd: RecoveryContext,
  ctx: ActorContext,
): UnsafeRecovery | null {
  if (round !== recovery.round) return recovery;
  const { survivors, failed } = recovery;
  const reports = new Map(recovery.reports).set(
    store,
    peers.map((peer) => ({ ...peer, store, onTiFlash: isColumnar(store, pd.stores) })),
  );
  if (survivors.some((each) => !reports.has(each))) return { ...recovery, reports };
  const plan = planOf(
    survivors.flatMap((each) => reports.get(each) ?? []),
    failed,
  );
  const regionsOf = (list: readonly Survivor[]) =>
    [...new Set(list.map(({ region }) => region.id))].join(', ');
  switch (plan.stage) {
    case 'force':
      trace(['recovery.forced', regionsOf(plan.leaders)], ctx);
      for (const { store: to, region, absent } of plan.leaders) {
        const excludedStores = [...failed, ...absent];
        send(
          to,
          { kind: 'pd.force-leader', bytes: 64, region: region.id, without: excludedStores },
          pd.stores,
          ctx,
        );
      }
      break;
    case 'destroy-tiflash':
    case 'destroy':
      trace(
        [
          plan.stage === 'destroy' ? 'recovery.destroyed' : 'recovery.tiflash-destroyed',
          regionsOf(plan.peers),
        ],
        ctx,
      );
      for (const { store: to, region, peer } of plan.peers)
        send(to, { kind: 'pd.destroy-peer', bytes: 32, region: region.id, peer }, pd.stores, ctx);
      break;
    case 'create': {
      const hostStores = survivors.filter((each) => !isColumnar(each, pd.stores));
      if (hostStores.length === 0) {
        trace(['recovery.only-tiflash'], ctx);
        return null;
      }
      create(plan.holes, hostStores, pd, ctx);
      break;
    }
    case 'wait':
      break;
    case 'done':
      // Reset PD's Region records. They may have epochs and terms that no surviving replica has reached, so PD would drop the survivors'
      // heartbeats as stale.
      pd.regions.reset(
        (region) => !survives(region, failed),
        plan.regions.map(({ region, store: storeId, leads }) => ({
          region,
          leaderStore: leads ? storeId : 0,
        })),
        ctx,
      );
      trace(['recovery.finished'], ctx);
      return null;
  }
  return { ...recovery, round: round + 1, roundBeganUs: ctx.monotonicUs(), reports: new Map() };
}

/** True for a TiFlash store, and for a learner-only store, which also models TiFlash. */
function isColumnar(store: StoreId, stores: StoreRegistry): boolean {
  return stores.isTiFlash(store) || stores.get(store)?.learners === true;
}

/**
 * Creates an empty Region with one replica for each key range that no Region covers. If no ids are available, the recovery's next round
 * tries again.
 */
function create(
  holes: readonly KeyRange[],
  hosts: readonly StoreId[],
  pd: RecoveryContext,
  ctx: ActorContext,
): void {
  const ids = pd.ids.allocate(holes.length, 1);
  if (ids === null) return;
  trace(['recovery.created', holes.map(formatKeyRange).join(', ')], ctx);
  holes.forEach((hole, i) => {
    const storeId = hosts[i % hosts.length] ?? 0;
    // Real PD gives the new Region epoch version 1. Here it needs a higher one, because the records of earlier Regions in this range stay
    // in PD's storage and would supersede it.
    const knownRows = pd.regions.table.scan(hole.startKey, hole.endKey, Infinity);
    const version = knownRows.reduce((highest, { region }) => Math.max(highest, region.epoch.version), 0) + 1;
    const region: Region = {
      id: ids[i]?.regionId ?? 0,
      ...hole,
      epoch: { confVer: 1, version },
      peers: [{ id: ids[i]?.peerIds[0] ?? 0, storeId, role: 'voter' }],
    };
    send(storeId, { kind: 'pd.create-region', bytes: 128, region }, pd.stores, ctx);
  });
}

function send(store: StoreId, order: RecoveryOrder, stores: StoreRegistry, ctx: ActorContext): void {
  const process = stores.processOf(store);
  if (process !== null) ctx.send(process, order);
}

function trace(says: RecoveryStatement, ctx: ActorContext): void {
  ctx.trace({ kind: 'pd.unsafe-recovery', pd: ctx.self, says });
}

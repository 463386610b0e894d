import { AssertionError } from '../../base/assert.ts';
import type { ZoneId, ClusterName, PeerId, ProcessId, StoreId } from '../../model/ids.ts';
import type { Region } from '../../model/region.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { rawKvLagSourcesOf } from '../../scenario/document/rawkv-lag.ts';
import { hasReadWorkloads } from '../../scenario/workloads/traits.ts';
import type { Process } from '../../sim/process.ts';
import type { World } from '../../sim/world.ts';
import type { StoreOptions } from '../../systems/tikv/index.ts';
import { StoreActor } from '../../systems/tikv/index.ts';
import { WorldBuilder } from './builder.ts';
import type { PlacedRegion, StorePlacement } from './layout.ts';
import { pdMemberIdsOf } from './members.ts';
import { storesWithCities } from '../../scenario/document/cities.ts';
import {
  firstRecoveryStoreOf,
  nextStoreIdOf,
  possibleStoreIdsOf,
  storeIdsOf,
} from '../../scenario/document/ids.ts';
import { storeIdAfter, storeProcessIn } from '../../model/ids.ts';

/** Downstream peer ids start far above upstream ones, so that they are easy to tell apart in a trace. */
export const FIRST_RECOVERY_PEER: PeerId = 100_001;

export function storeProcess(id: StoreId, world: Pick<World, 'hasProcess'>): ProcessId {
  const isDownstream = id > LIMITS.stores && world.hasProcess(storeProcessIn('recovery', id));
  return storeProcessIn(isDownstream ? 'recovery' : 'upstream', id);
}

export function upstreamStores({ cluster }: ScenarioDoc): StorePlacement[] {
  return storesWithCities(cluster).map((store, i) => ({ id: storeIdsOf(cluster)[i] ?? 0, ...store }));
}

export function recoveryStores({ cluster }: ScenarioDoc, count: number, zone: ZoneId): StorePlacement[] {
  const first = firstRecoveryStoreOf(cluster);
  return Array.from({ length: count }, (_, i) => ({ id: storeIdAfter(first, i), az: zone }));
}

export function addStores(
  builder: WorldBuilder,
  cluster: ClusterName,
  stores: readonly StorePlacement[],
  placed: readonly PlacedRegion[],
): void {
  const { scenario, strings, chance } = builder;
  const { config, rules } = scenario;
  const { cachesTimestamps } = rawKvLagSourcesOf(scenario);
  const regions = placed.map((entry) => entry.region);
  const pdMembers = pdMemberIdsOf(cluster, scenario);
  const [pd = ''] = pdMembers;
  const storeProcesses = processesOf(cluster, stores, scenario);
  const sizes = new Map(
    placed.flatMap(({ region, given }) => (given === undefined ? [] : [[region.id, given]])),
  );
  for (const { id: storeId, az: zone, labels, disk, learners, rawResolvedTs } of stores) {
    const process = storeProcessIn(cluster, storeId);
    const options: StoreOptions = {
      process,
      storeId,
      cluster,
      zone,
      config,
      rules,
      pd,
      storeProcesses,
      strings,
      cachesTimestamps,
      ...(pdMembers.length > 1 ? { pdMembers } : {}),
      ...(labels === undefined ? {} : { labels }),
      ...(disk === undefined ? {} : { disk }),
      ...(learners === true ? { learners } : {}),
      ...(rawResolvedTs === undefined ? {} : { rawResolvedTs }),
      ...(sizes.size > 0 ? { sizes } : {}),
      ...(cluster === 'upstream' && hasReadWorkloads(scenario) && { hasReaders: true }),
      limits: scenario.limits,
      bootstrap: regions.filter((region) => hasPeerOn(region, storeId)),
      campaign: placed.filter((entry) => entry.leaderStore === storeId).map((entry) => entry.region.id),
      rng: chance.fork(`${process}/raft`),
    };
    builder.add(process, 'store', cluster, zone, new StoreActor(options));
  }
}

/** The process of each store id. Upstream, the map also covers stores that may be added during the run. */
function processesOf(
  cluster: ClusterName,
  stores: readonly StorePlacement[],
  scenario: ScenarioDoc,
): ReadonlyMap<StoreId, ProcessId> {
  const ids = cluster === 'upstream' ? possibleStoreIdsOf(scenario.cluster) : stores.map(({ id }) => id);
  return new Map(ids.map((id) => [id, storeProcessIn(cluster, id)]));
}

/** The ids of the upstream stores, in the order in which they joined. */
export function storeIds(world: World): StoreId[] {
  const ids: StoreId[] = [];
  for (const process of world.allProcesses())
    if (isStore(process) && process.cluster === 'upstream') ids.push(storeActor(process).storeId);
  return ids;
}

/** Adds an empty store to the running upstream cluster, and returns its process id. */
export function joinStore(
  place: Pick<StoreOptions, 'zone' | 'labels' | 'disk' | 'address'>,
  scenario: ScenarioDoc,
  world: World,
): ProcessId {
  const ids = storeIds(world);
  const storeId = storeIdAfter(nextStoreIdOf(scenario.cluster), ids.length - scenario.cluster.stores.length);
  const process = storeProcess(storeId, world);
  const builder = new WorldBuilder(scenario, world);
  const rng = builder.chance.fork(`${process}/raft`);
  const actor = storeOf(world, ids[0] ?? 0).createJoiningStore({
    ...place,
    process,
    storeId,
    rng,
    config: scenario.config,
  });
  builder.add(process, 'store', 'upstream', place.zone, actor);
  return process;
}

/**
 * The longest `cdc.min-ts-interval` in force on an upstream store that is not down. A changefeed advances at the pace of its slowest
 * store.
 */
export function minTsIntervalInForceUs({ scenario, world }: { scenario: ScenarioDoc; world: World }): number {
  // Changefeeds in both directions also read the downstream stores, whose settings never change.
  const isBothWays = scenario.cluster.changefeeds.some(({ bdrMode }) => bdrMode === true);
  let longestUs = 0;
  for (const process of world.allProcesses())
    if (isStore(process) && process.health !== 'down' && (process.cluster === 'upstream' || isBothWays))
      longestUs = Math.max(longestUs, storeActor(process).minTsIntervalUs(world.now));
  return longestUs === 0 ? scenario.config.cdc.minTsIntervalUs : longestUs;
}

/** False for a store whose disk is lost, which cannot restart; true for any other process. */
export function hasDisk(process: Process): boolean {
  return !isStore(process) || !storeActor(process).diskLost;
}

export function isStore(process: Process): boolean {
  return process.kind === 'store';
}

export function storeOf(world: World, store: StoreId): StoreActor {
  return storeActor(world.process(storeProcess(store, world)));
}

export function storeActor(process: Process): StoreActor {
  if (process.actor instanceof StoreActor) return process.actor;
  throw new AssertionError(`${process.id} is no store`);
}

function hasPeerOn(region: Region, store: StoreId): boolean {
  return region.peers.some((peer) => peer.storeId === store);
}

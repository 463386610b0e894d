import { IdArray } from '../../base/id-map.ts';
import type { ClusterName, RegionId } from '../../model/ids.ts';
import { RegionTable } from '../../model/region-table.ts';
import type { Region } from '../../model/region.ts';
import type { World } from '../../sim/world.ts';
import { StoreActor } from '../../systems/tikv/index.ts';
import { pdOf } from './pd.ts';
import { hasDisk, storeProcess } from './stores.ts';

/** Returns the actor of each upstream store, and whether it is up. */

export function upstreamStores(world: World) {
  return storesIn('upstream', world);
}

function storesIn(
  wanted: ClusterName,
  world: World,
): { readonly store: StoreActor; readonly isUp: boolean }[] {
  return [...world.allProcesses()].flatMap(({ actor, cluster, health }) =>
    actor instanceof StoreActor && cluster === wanted ? [{ store: actor, isUp: health === 'up' }] : [],
  );
}

/**
 * Returns a cluster's Regions as the stores have them, whatever PD has heard: each from the replica with the newest epoch. Skips those in
 * `leftOut`.
 */
export function regionsOf(
  world: World,
  leftOut = new IdArray<true>(),
  cluster: ClusterName = 'upstream',
): Map<RegionId, Region> {
  const regions = new Map<RegionId, Region>();
  const epochChangeCount = ({ epoch }: Region) => epoch.confVer + epoch.version;
  for (const { store } of storesIn(cluster, world)) {
    for (const replica of store.replicas()) {
      const { region } = replica;
      if (leftOut.get(region.id) === true || !replica.initialized) continue;
      const knownRegion = regions.get(region.id);
      if (knownRegion === undefined || epochChangeCount(region) > epochChangeCount(knownRegion))
        regions.set(region.id, region);
    }
  }
  if (!storesIn(cluster, world).some(({ store }) => store.diskLost)) return regions;
  // Only PD remembers a Region that has lost every replica.
  for (const { region } of pdOf(world).state.regions())
    if (region.peers.every(({ storeId }) => !hasDisk(world.process(storeProcess(storeId, world)))))
      regions.set(region.id, region);
  return regions;
}

/** Returns a test of whether a Region still exists. A store that was down may hold a Region that has been merged into another. */
export function regionExistsAmong(regions: ReadonlyMap<RegionId, Region>): (region: Region) => boolean {
  const table = new RegionTable<{ readonly region: Region }>();
  for (const region of [...regions.values()].sort((a, b) => (a.startKey < b.startKey ? -1 : 1)))
    table.upsert({ region });
  return ({ id }) => table.byId(id) !== null;
}

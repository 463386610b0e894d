import type { Disk } from '../../model/placement/score.ts';
import { type ImportedCluster, isTiflash, replicaStoresOf, zoneOfStore } from '../cluster.ts';
import { addCount, sortedUnique, maxBy, sum } from '../lists.ts';
import { diskOfStore } from '../store-space.ts';

/** The data on one store. Size and count are summed from the list of Regions, because the store's own counts may be from another moment. */
export interface StoreUsage {
  readonly mib: number;
  readonly replicas: number;
  readonly disk: Disk | null;
  /** The ratio of the store's disk usage to the size of its Regions as PD reports it. */
  readonly onDisk: number;
  /** True if the store's ratio of disk usage to Region size is a guess, because the pasted texts lack a `used_size`. */
  readonly isGuessed: boolean;
}

export interface ClusterUsage {
  readonly byStore: ReadonlyMap<number, StoreUsage>;
  /** The ratio of a snapshot's size to the Region size that PD reports. A store's files are at least as large as its snapshots. */
  readonly inSnapshot: number;
}

/** What to assume if a store reports no `used_size`: that `all` files on its disk are its own, or almost `none`. */
export type DiskUsageGuess = 'all' | 'none';

/** A store with less than this share of the average data has mostly logs on its disk, so its disk usage says nothing about compression. */
const RELEVANT_SHARE = 0.1;

export function clusterUsageOf(imported: ImportedCluster, guess: DiskUsageGuess): ClusterUsage {
  const sizes = new Map<number, number>();
  const counts = new Map<number, number>();
  for (const region of imported.regions)
    for (const id of replicaStoresOf(region)) {
      addCount(sizes, id, region.mib);
      addCount(counts, id, 1);
    }
  const listedStoreIds = [...imported.stores.values()]
    .filter(({ state }) => state !== 'Tombstone')
    .map(({ id }) => id);
  const stores = sortedUnique([...listedStoreIds, ...sizes.keys()]).map((id) => {
    const store = imported.stores.get(id);
    const isGuessed = (store?.used ?? null) === null;
    const knownDisk = diskOfStore(id, imported);
    const disk =
      knownDisk !== null && isGuessed && guess === 'none' ? { ...knownDisk, usedMib: 0 } : knownDisk;
    const storeMib = sizes.get(id) ?? 0;
    return {
      id,
      mib: storeMib,
      disk,
      isGuessed,
      isTiflash: isTiflash(store),
      zone: zoneOfStore(id, imported),
      onDisk: (disk?.usedMib ?? 0) / storeMib,
    };
  });
  const referenceStores = [false, true].flatMap((engine) => {
    const sameEngineStores = stores.filter((store) => store.isTiflash === engine && store.mib > 0);
    const leastMib = (RELEVANT_SHARE * sum(sameEngineStores, ({ mib }) => mib)) / sameEngineStores.length;
    return sameEngineStores.filter(({ disk, mib }) => disk !== null && mib >= leastMib);
  });
  const guessedUsage = { onDisk: guess === 'all' ? 1 : 0, isGuessed: true };
  const byStore = stores.map((store): [number, StoreUsage] => {
    // A new or nearly empty store is assumed to compress like the least compressed store of its zone, or else of the cluster.
    const sameEngineStores = referenceStores.filter((other) => other.isTiflash === store.isTiflash);
    const sameZoneStores = sameEngineStores.filter(({ zone }) => zone === store.zone);
    const referenceStore = referenceStores.includes(store)
      ? store
      : maxBy(sameZoneStores.length > 0 ? sameZoneStores : sameEngineStores, ({ onDisk }) => onDisk);
    const { onDisk, isGuessed } = referenceStore ?? guessedUsage;
    return [
      store.id,
      { mib: store.mib, replicas: counts.get(store.id) ?? 0, disk: store.disk, onDisk, isGuessed },
    ];
  });
  const ratios = referenceStores.filter((store) => !store.isTiflash).map(({ onDisk }) => onDisk);
  return {
    byStore: new Map(byStore),
    inSnapshot: Math.min(1, ...(ratios.length > 0 ? ratios : [guessedUsage.onDisk])),
  };
}

/** Returns a store's disk once the store holds `mib` of data. Files that are not the store's stay. */
export function diskWithDataSize({ disk, onDisk, mib: first }: StoreUsage, mib: number): Disk | null {
  if (disk === null) return null;
  const growth = Math.max(-disk.usedMib, (mib - first) * onDisk);
  return {
    capacityMib: disk.capacityMib,
    availableMib: disk.availableMib - growth,
    usedMib: disk.usedMib + growth,
  };
}

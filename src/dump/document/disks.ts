import type { DiskSpec } from '../../model/placement/store-spec.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import type { ImportedCluster } from '../cluster.ts';
import { clusterUsageOf } from '../plan/disks.ts';
import { type RegionGroup, sumRegionGroupsByStore } from './region-groups.ts';

export interface SimulatedDisks {
  /**
   * The disk of each store. Empty unless the texts give the disks of all stores that are Up: PD's score of a store with a disk cannot be
   * compared with the score of one without.
   */
  readonly byStore: ReadonlyMap<number, DiskSpec>;
  /** The ratio of a snapshot's size to the Region size that PD reports. A store's files are at least as large as its snapshots. */
  readonly inSnapshot: number;
}

const RATIO_MAX = 1_000_000;
const RATIO_STEPS = 100_000;

/**
 * Returns the simulated disks. Each store starts with its real free space, even if grouping Regions gives it a little more or less data
 * than it really has.
 */
export function simulatedDisksOf(imported: ImportedCluster, groups: readonly RegionGroup[]): SimulatedDisks {
  const sizes = sumRegionGroupsByStore(groups, Number);
  const { byStore, inSnapshot } = clusterUsageOf(imported, 'all');
  const specs = [...byStore].flatMap(([id, { disk, onDisk, isGuessed }]): [number, DiskSpec][] => {
    if (disk === null) return [];
    const capacityMib = Math.min(LIMITS.diskMib, Math.max(1, Math.round(disk.capacityMib)));
    // Without `used_size`, the used space may belong to other files, so replicas are assumed to need at most their own size.
    const ratio = Math.round(Math.min(isGuessed ? 1 : RATIO_MAX, onDisk) * RATIO_STEPS) / RATIO_STEPS;
    const otherMib = Math.round(capacityMib - disk.availableMib - ratio * (sizes.get(id) ?? 0));
    return [
      [id, { capacityMib, ...(otherMib > 0 ? { otherMib: Math.min(capacityMib, otherMib) } : {}), ratio }],
    ];
  });
  const isWhole = [...byStore].every(
    ([id, { disk }]) => disk !== null || imported.stores.get(id)?.state !== 'Up',
  );
  return { byStore: new Map(isWhole ? specs : []), inSnapshot };
}

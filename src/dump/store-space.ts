import { isSpecialUseStore } from '../model/placement/labels.ts';
import type { Disk } from '../model/placement/score.ts';
import { MIB } from '../model/settings/setting.ts';
import type { ImportedCluster } from './cluster.ts';
import { labelledStore } from './fit.ts';
import type { Store } from './read/parsed-text.ts';
import type { ImportedSettings } from './settings.ts';

/** Decides which stores can take replicas. The diagnosis and the change planner both use this file, so that they cannot disagree. */

const ENOUGH_MIB = 8 * 1_024;

/** Returns a store's disk; null if the texts do not give its capacity. Without `used_size`, all files on the disk count as the store's own. */
export function diskOfStore(id: number, imported: ImportedCluster): Disk | null {
  const { capacity = 0, available = 0, used = null } = imported.stores.get(id) ?? {};
  if (capacity === 0) return null;
  const usedMib = Math.max(0, used ?? capacity - available) / MIB;
  return { capacityMib: capacity / MIB, availableMib: available / MIB, usedMib };
}

/**
 * True if PD considers a store low on space; never for an unknown disk, or a store with few replicas and over 8 GiB free. This goes by the
 * free share of the disk and not by the score: on a small disk, even an empty store has a huge score (pd: pkg/core/store.go, IsLowSpace).
 */
export function isLowOnSpace(disk: Disk | null, replicas: number, settings: ImportedSettings): boolean {
  if (disk === null || (replicas < settings.fewReplicas && disk.availableMib > ENOUGH_MIB)) return false;
  return disk.availableMib < disk.capacityMib * (1 - settings.lowSpaceRatio);
}

export function isStoreFull({ id, replicas }: Store, imported: ImportedCluster): boolean {
  return isLowOnSpace(diskOfStore(id, imported), replicas ?? Infinity, imported.settings);
}

/** True if PD may send replicas to the store while it has room. That includes a store that is only Disconnected, for which PD waits. */
export function mayReceiveReplicas({ id, state }: Store, imported: ImportedCluster): boolean {
  return (state === 'Up' || state === 'Disconnected') && !isSpecialUseStore(labelledStore(id, imported));
}

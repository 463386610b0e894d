import type { ImportedCluster } from '../cluster.ts';
import { idsOf } from '../lists.ts';
import type { Sentence } from '../words/index.ts';
import type { ClusterChange } from './change.ts';

export interface RefusedRemoval {
  /** The stores that stay in service, although the change takes them out. */
  readonly stores: readonly number[];
  readonly why: Sentence;
}

/**
 * Returns the removals that PD refuses once the other steps are done; null if it accepts all. PD counts every store that was not deleted,
 * including dead ones and TiFlash (pd: server/cluster/cluster.go, checkReplicaBeforeOfflineStore).
 */
export function removalsRefusedByPd(
  { stores, settings, evicted }: ImportedCluster,
  { remove, add, replicas }: ClusterChange,
): RefusedRemoval | null {
  if (!settings.guardsDelete) return null;
  const wantedReplicas = replicas ?? settings.maxReplicas;
  let remainingStoreIds = idsOf(
    [...stores.values()].filter(({ state }) => state !== 'Offline' && state !== 'Tombstone'),
  );
  const refusedStoreIds: number[] = [];
  let refusalReason: Sentence | null = null;
  for (const id of remove.filter((each) => remainingStoreIds.includes(each))) {
    const others = remainingStoreIds.filter((other) => other !== id);
    const isTooFew = others.length + add.length < wantedReplicas;
    if (!isTooFew && (add.length > 0 || others.some((other) => !evicted.includes(other)))) {
      remainingStoreIds = others;
      continue;
    }
    refusedStoreIds.push(id);
    refusalReason ??= isTooFew
      ? ['plan.too-few', others.length + add.length, wantedReplicas]
      : ['plan.all-evicted'];
  }
  return refusalReason === null ? null : { stores: refusedStoreIds, why: refusalReason };
}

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
  const wanted = replicas ?? settings.maxReplicas;
  let left = idsOf([...stores.values()].filter(({ state }) => state !== 'Offline' && state !== 'Tombstone'));
  const refused: number[] = [];
  let why: Sentence | null = null;
  for (const id of remove.filter((each) => left.includes(each))) {
    const others = left.filter((other) => other !== id);
    const isTooFew = others.length + add.length < wanted;
    if (!isTooFew && (add.length > 0 || others.some((other) => !evicted.includes(other)))) {
      left = others;
      continue;
    }
    refused.push(id);
    why ??= isTooFew ? ['plan.too-few', others.length + add.length, wanted] : ['plan.all-evicted'];
  }
  return why === null ? null : { stores: refused, why };
}

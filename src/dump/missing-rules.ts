import { meetsConstraints } from '../model/placement/labels.ts';
import { REPLICA_COUNT_TOLERANCE, isTiflash, replicasPerRegion } from './cluster.ts';
import type { ImportedCluster } from './cluster.ts';
import { labelledStore } from './fit.ts';
import { idsOf } from './lists.ts';
import type { Region } from './read/parsed-text.ts';
import type { Sentence } from './words/index.ts';

/** An upper bound on the share of Regions that PD is moving at one time. Each of those Regions has one extra replica for a while. */
export const MOVING_REGIONS_SHARE = 0.05;

const warningCache = new WeakMap<ImportedCluster, Sentence | false>();

/**
 * Returns a warning if the texts hint at placement rules that were not pasted, with the command that prints the rules. False if there is no
 * such hint.
 */
export function missingRulesWarning(imported: ImportedCluster): Sentence | false {
  const doubt = warningCache.get(imported) ?? findDoubt(imported);
  warningCache.set(imported, doubt);
  return doubt;
}

function findDoubt(imported: ImportedCluster): Sentence | false {
  const { settings, regions, unknownGroups } = imported;
  if (!settings.usesRules) return false;
  if (unknownGroups.length > 0) return ['doubt.groups', unknownGroups.join(', ')];
  if (imported.hasRules) return false;
  if (imported.kinds.has('rules')) return ['doubt.part'];
  if (imported.policies.length > 0) return ['doubt.policies'];
  if (imported.replicationMode !== null) return ['doubt.dr'];

  const { maxReplicas } = settings;
  const isCommon = (some: readonly Region[]): boolean =>
    some.length > Math.max(1, MOVING_REGIONS_SHARE * regions.length);
  const settledRegions = regions.filter(
    ({ outgoing, pending, down }) => outgoing.length + pending.length + down.length === 0,
  );
  // Find the Regions whose number of voters suggests a placement rule that was not pasted. Too few voters may come from a fault instead, so
  // that counts only if at least three remain and at least two are missing.
  const deviatingRegions = settledRegions.filter(
    ({ voters: { length } }) => length > maxReplicas || (length >= 3 && length <= maxReplicas - 2),
  );
  if (
    isCommon(deviatingRegions) ||
    deviatingRegions.some(({ voters }) => Math.abs(voters.length - maxReplicas) > 1)
  )
    return ['doubt.voters', idsOf(deviatingRegions), maxReplicas];
  const regionsWithLearners = settledRegions.filter(({ learners }) =>
    learners.some((id) => imported.stores.has(id) && !isTiflash(imported.stores.get(id))),
  );
  if (isCommon(regionsWithLearners)) return ['doubt.learners', idsOf(regionsWithLearners)];
  const replicaCount =
    imported.whole.has('store') && !imported.whole.has('region') ? replicasPerRegion(imported.tikv) : null;
  if (replicaCount !== null && replicaCount > maxReplicas + REPLICA_COUNT_TOLERANCE)
    return ['doubt.counts', replicaCount, maxReplicas];
  const reservedStores = imported.tikv.filter(({ id }) => !meetsConstraints(labelledStore(id, imported)));
  return reservedStores.length > 0 && ['doubt.reserved', idsOf(reservedStores)];
}

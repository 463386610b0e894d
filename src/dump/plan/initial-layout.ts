import { type ImportedCluster, replicaStoresOf } from '../cluster.ts';
import { replicaRoleOnStore } from '../fit.ts';
import { unique } from '../lists.ts';
import type { Region } from '../read/parsed-text.ts';
import { assumedPlacementRules } from '../assumed-rules.ts';
import { hasMajority, isRegionServing, replicaHealthOf, votersOf } from '../voting.ts';
import type { ClusterUsage } from './disks.ts';
import { type PlannedReplica, recordZoneLossRisks, ReplicaLayout, type PlannedRegion } from './layout.ts';
import { PlannedStore } from './planned-store.ts';

/**
 * Returns the replica layout from which a plan starts, with the replicas where the imported cluster has them. `changed`, the cluster after
 * the plan's commands, must list the same Regions as `today`, in the same order.
 */
export function initialLayout(
  today: ImportedCluster,
  changed: ImportedCluster,
  { byStore }: ClusterUsage,
): ReplicaLayout {
  const scoresDisks = [...byStore].every(
    ([id, { disk }]) => disk !== null || changed.stores.get(id)?.state !== 'Up',
  );
  const storesById = new Map(
    [...byStore].map(([id, first]) => [id, new PlannedStore(id, first, changed, scoresDisks)]),
  );
  const rulesOf = assumedPlacementRules(changed);
  const regions = changed.regions.map((region, i): PlannedRegion => {
    const now = today.regions[i] ?? region;
    const leader = isRegionServing(now, today) ? leaderOf(now, today) : undefined;
    const replicas = replicaStoresOf(region).flatMap((id): PlannedReplica[] => {
      const site = storesById.get(id);
      if (site === undefined) return [];
      const isSilent = replicaHealthOf(id, now, today) === 'silent';
      const staysSilent = isSilent && replicaHealthOf(id, region, changed) === 'silent';
      return [
        {
          site,
          labels: site.labels,
          role: replicaRoleOnStore(id, leader, region.voters),
          isSilent,
          staysSilent,
        },
      ];
    });
    const hasQuorum = hasMajority(now, today);
    const criticalZones = hasQuorum ? zonesThatStopToday(now, today, storesById) : NO_ZONES;
    const plannedRegion = {
      region,
      works: hasQuorum,
      rules: rulesOf(region),
      copies: replicas,
      fit: null,
      stoppedAtFirst: criticalZones,
      stoppedEver: criticalZones,
    };
    // PD first completes a pending joint change, so the Region passes through its incoming configuration.
    if (hasQuorum && region.outgoing.length > 0) recordZoneLossRisks(plannedRegion, replicas);
    return plannedRegion;
  });
  return new ReplicaLayout([...storesById.values()], regions);
}

/** Returns a Region's leader. PD may still name a leader that has died, and then the first responding voter is taken as elected. */
function leaderOf(region: Region, today: ImportedCluster): number | undefined {
  const { leader, voters } = region;
  return [leader, ...voters].find(
    (id) => voters.includes(id) && replicaHealthOf(id, region, today) !== 'silent',
  );
}

const NO_ZONES: readonly string[] = [];

function zonesThatStopToday(
  region: Region,
  today: ImportedCluster,
  sites: ReadonlyMap<number, PlannedStore>,
): readonly string[] {
  const isZoneCritical = (zone: string): boolean =>
    zone !== '' && !hasMajority(region, today, (id) => sites.get(id)?.zone === zone);
  const zones = votersOf(region).map((id) => sites.get(id)?.zone ?? '');
  return zones.some(isZoneCritical) ? unique(zones.filter(isZoneCritical)) : NO_ZONES;
}

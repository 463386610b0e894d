import { type ImportedCluster, zoneOfStore } from '../cluster.ts';
import { addCount, sortedUnique, maxBy, idsOf, unique } from '../lists.ts';
import {
  storesNeededToCommit,
  hasMajority,
  isRegionServing,
  replicaHealthOf,
  storesNeededForMajority,
  votersOf,
} from '../voting.ts';

/** The risks of a rolling restart. It moves no replica, but every Region in turn has one voter fewer. */
export interface RestartRisks {
  /** The Regions that accept no writes at some point of the restart. `stores` has the stores whose restart causes that. */
  readonly regions: readonly number[];
  readonly stores: readonly number[];
  /** The Regions that are unavailable even before the rolling restart. */
  readonly stopped: readonly number[];
  /** The Regions that keep a majority during the rolling restart, but only with a lagging replica. */
  readonly lagging: readonly number[];
  /** The zone whose loss stops most Regions while one store of another zone is down; null if none stops any. */
  readonly worst: { readonly store: number; readonly zone: string; readonly stop: number } | null;
}

/** Returns the risks of a rolling restart. Nothing that is down today is assumed to come back, because the restart may begin at once. */
export function restartRisks(today: ImportedCluster): RestartRisks {
  const causes = today.regions
    .map((region) => {
      const isServing = isRegionServing(region, today);
      return {
        id: region.id,
        serves: isServing,
        vital: isServing ? storesNeededForMajority(region, today) : [],
        awaited: isServing ? storesNeededToCommit(region, today) : [],
      };
    })
    .filter(({ serves, vital, awaited }) => !serves || vital.length + awaited.length > 0);
  return {
    regions: idsOf(causes),
    stores: sortedUnique(causes.flatMap(({ vital, awaited }) => [...vital, ...awaited])),
    stopped: idsOf(causes.filter(({ serves }) => !serves)),
    lagging: idsOf(causes.filter(({ serves, vital }) => serves && vital.length === 0)),
    worst: worstLoss(today),
  };
}

function worstLoss(today: ImportedCluster): RestartRisks['worst'] {
  const zones = new Map([...today.stores.keys()].map((id) => [id, zoneOfStore(id, today)]));
  const stopsByStoreAndZone = new Map<number, Map<string, number>>();
  for (const region of today.regions.filter((each) => hasMajority(each, today))) {
    const liveVoters = votersOf(region).filter((id) => replicaHealthOf(id, region, today) !== 'silent');
    const voterZones = unique(liveVoters.map((id) => zones.get(id) ?? '')).filter(Boolean);
    for (const downStore of liveVoters) {
      const byZone = stopsByStoreAndZone.get(downStore) ?? new Map<string, number>();
      stopsByStoreAndZone.set(downStore, byZone);
      const isFatal = (zone: string): boolean =>
        zone !== zones.get(downStore) &&
        !hasMajority(region, today, (id) => id === downStore || zones.get(id) === zone);
      for (const zone of voterZones.filter(isFatal)) addCount(byZone, zone, 1);
    }
  }
  const pairs = [...stopsByStoreAndZone].flatMap(([store, byZone]) =>
    [...byZone].map(([zone, stop]) => ({ store, zone, stop })),
  );
  return maxBy(pairs, ({ stop }) => stop) ?? null;
}

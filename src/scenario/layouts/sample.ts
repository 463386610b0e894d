import { storeIdAfter } from '../../model/ids.ts';
import type { StoreId } from '../../model/ids.ts';
import type { RegionSpec, ScenarioDoc, StoreSpec } from '../document/document.ts';
import { deadStoresOf } from '../document/imported-state.ts';
import { nextStoreIdOf, storeSpecOf } from '../document/ids.ts';

/** The number of Regions in a layout, unless an imported cluster has more distinct placements. Each Region has its own thread. */
export const REGION_COUNT = 6;

/**
 * Returns the sample of an imported cluster's Regions, and the stores, that Layouts simulates. If losing a zone or a store costs any real
 * Region its majority, it does so for a sampled Region too. The simulator cannot keep one replica silent on a live store, so such a replica
 * is moved to an added, dead store. A leaderless Region gets a leader, or its election would count as an effect of the failure.
 */
export function sampleOfImportedCluster(scenario: ScenarioDoc): {
  regions: readonly RegionSpec[];
  stores: readonly StoreSpec[];
} {
  const dead = deadStoresOf(scenario);
  const added: StoreSpec[] = [];
  const firstAdded = nextStoreIdOf(scenario.cluster);
  const regions = regionsToKeep(scenario, dead).map(({ voters, learners, down = [], leader, realId }) => {
    const silent = voters.filter((id) => down.includes(id));
    for (const [i, id] of silent.entries())
      added[i] ??= { az: storeSpecOf(scenario.cluster, id)?.az ?? '', down: true };
    const live = voters.filter((id) => !silent.includes(id) && !dead.includes(id));
    return {
      voters: voters.map((id) => (silent.includes(id) ? storeIdAfter(firstAdded, silent.indexOf(id)) : id)),
      ...(learners && { learners }),
      leader: live.includes(leader) ? leader : (live[0] ?? 0),
      mib: 0,
      keys: 0,
      ...(realId !== undefined && { realId }),
    };
  });
  return { regions, stores: [...scenario.cluster.stores, ...added] };
}

/**
 * Picks one Region for each distinct placement over zones, and then more up to the default number, preferring different leader stores. A
 * replica that does not respond is in no zone. A Region in a joint change needs two majorities, so it counts once with each set of voters.
 */
function regionsToKeep({ cluster }: ScenarioDoc, dead: readonly StoreId[]): RegionSpec[] {
  const regions = (cluster.regions ?? []).flatMap((region): RegionSpec[] => {
    const { outgoing, learners, ...shared } = region;
    if (outgoing === undefined) return [region];
    const others = learners?.filter((id) => !outgoing.includes(id));
    return [region, { ...shared, voters: outgoing, ...(others && { learners: others }) }];
  });
  // Prefer Regions that represent a single real Region: only for those does the real id surely match the placement.
  const singleFirst = regions.toSorted((a, b) => Number('standsFor' in a) - Number('standsFor' in b));
  const firstOfEach = (among: readonly RegionSpec[], keyOf: (region: RegionSpec) => string | number) =>
    [...new Map(among.toReversed().map((region) => [keyOf(region), region])).values()].toReversed();
  const regionPerPlacement = firstOfEach(singleFirst, ({ voters, learners = [], down = [] }) =>
    [voters, learners]
      .map((ids) =>
        ids
          .map((id) => (dead.includes(id) || down.includes(id) ? '' : (storeSpecOf(cluster, id)?.az ?? '')))
          .sort()
          .join(),
      )
      .join(' '),
  );
  const regionsByPriority = [
    ...new Set([...regionPerPlacement, ...firstOfEach(regions, ({ leader }) => leader), ...regions]),
  ];
  const keptRegions = new Set(regionsByPriority.slice(0, Math.max(REGION_COUNT, regionPerPlacement.length)));
  return regions.filter((region) => keptRegions.has(region));
}

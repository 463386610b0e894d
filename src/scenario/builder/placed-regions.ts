import { must } from '../../base/assert.ts';
import type { StoreId } from '../../model/ids.ts';
import type { RegionSpec, ScenarioDoc } from '../document/document.ts';
import { deadStoresOf } from '../document/imported-state.ts';
import type { RangesWorkload } from '../workloads/ranges.ts';
import { type EditResult, withClusterChanges, withFieldChanges } from './refusal.ts';
import { storeIdsOf, storeSpecOf } from '../document/ids.ts';

/** Edits of a cluster whose Regions are placed one by one, as an imported cluster's are. Replicas that an edit does not concern stay put. */

interface LoadedRegion {
  readonly start: string;
  readonly spec: RegionSpec | undefined;
  /** The workload's keys in the Region, in order, each with its share of the load. */
  readonly keys: readonly (readonly [key: string, weight: number])[];
  readonly load: number;
}

function loaded(start: string, spec: RegionSpec | undefined, keys: LoadedRegion['keys']): LoadedRegion {
  return { start, spec, keys, load: keys.reduce((sum, [, weight]) => sum + weight, 0) };
}

/** Reaches `count` Regions as PD would: by splitting the busiest Region where its load is halved, or by merging the idlest neighbours. */
export function divideRanges(scenario: ScenarioDoc, workload: RangesWorkload, count: number): EditResult {
  const regions = regionsUnder(scenario, workload);
  while (regions.length < count) {
    const busiestIndex = indexOfLeast(regions.map(({ keys, load }) => (keys.length > 1 ? -load : 0)));
    const region = must(regions[busiestIndex], 'a Region');
    if (region.keys.length < 2) return 'limit';
    regions.splice(busiestIndex, 1, ...halves(region));
  }
  while (regions.length > count) {
    const idlestPairIndex = indexOfLeast(
      regions.slice(1).map(({ load }, i) => load + (regions[i]?.load ?? 0)),
    );
    const [left, right] = [
      must(regions[idlestPairIndex], 'a Region'),
      must(regions[idlestPairIndex + 1], 'its neighbor'),
    ];
    regions.splice(idlestPairIndex, 2, merged(left, right));
  }
  return withClusterChanges(scenario, {
    splitKeys: regions.slice(1).map(({ start }) => start),
    regions: scenario.cluster.regions && regions.flatMap(({ spec }) => spec ?? []),
  });
}

function regionsUnder({ cluster }: ScenarioDoc, { ranges, threads }: RangesWorkload): LoadedRegion[] {
  const suffixes = Array.from({ length: threads }, (_, thread) => `!${thread}`).sort();
  const weights = new Map<string, number>();
  for (const { from, puts, gets } of ranges) weights.set(from, (weights.get(from) ?? 0) + puts + gets);
  const startKeys = ['', ...cluster.splitKeys];
  const keys = startKeys.map((): [string, number][] => []);
  let region = 0;
  for (const [from, weight] of [...weights].sort(([a], [b]) => (a < b ? -1 : 1)))
    for (const key of weight === 0 ? [] : suffixes.map((suffix) => from + suffix)) {
      while (region + 1 < startKeys.length && key >= (startKeys[region + 1] ?? '')) region++;
      keys[region]?.push([key, weight]);
    }
  return startKeys.map((start, i) => loaded(start, cluster.regions?.[i], keys[i] ?? []));
}

function halves({ start, spec, keys, load }: LoadedRegion): LoadedRegion[] {
  let loadBelowCut = 0;
  const imbalances = keys.slice(0, -1).map(([, weight]) => {
    loadBelowCut += weight;
    return Math.abs(2 * loadBelowCut - load);
  });
  const cutIndex = 1 + indexOfLeast(imbalances);
  const halfRegion = spec && { ...spec, mib: Math.floor(spec.mib / 2), keys: Math.floor(spec.keys / 2) };
  return [
    loaded(start, halfRegion, keys.slice(0, cutIndex)),
    loaded(must(keys[cutIndex], 'a key')[0], halfRegion && withoutRealIds(halfRegion), keys.slice(cutIndex)),
  ];
}

function merged(left: LoadedRegion, right: LoadedRegion): LoadedRegion {
  const spec = left.spec && {
    ...left.spec,
    mib: left.spec.mib + (right.spec?.mib ?? 0),
    keys: left.spec.keys + (right.spec?.keys ?? 0),
  };
  return loaded(left.start, spec, [...left.keys, ...right.keys]);
}

/** Returns `count` Regions that are placed like `regions`, and hold as much data in all. */
export function resampleRegions(regions: readonly RegionSpec[], count: number): readonly RegionSpec[] {
  if (count === regions.length) return regions;
  const scaleAmount = (amount: number) => Math.floor((amount * regions.length) / count);
  return Array.from({ length: count }, (_, i) => {
    const templateRegion = must(regions[scaleAmount(i)], 'a Region');
    return withoutRealIds({
      ...templateRegion,
      mib: scaleAmount(templateRegion.mib),
      keys: scaleAmount(templateRegion.keys),
    });
  });
}

function withoutRealIds(region: RegionSpec): RegionSpec {
  return withFieldChanges(region, { realId: undefined, standsFor: undefined });
}

/**
 * Fits a scenario's placed Regions to its stores. `idOf` gives the id that a store has now, or null if it was removed. A Region keeps its
 * number of voters unless `voterCount` is given. A new voter goes to a live store, in a zone with the fewest voters of that Region.
 */
export function refitRegions(
  scenario: ScenarioDoc,
  idOf: (before: StoreId) => StoreId | null,
  voterCount?: number,
): ScenarioDoc {
  const { cluster } = scenario;
  const { stores, regions } = cluster;
  if (regions === undefined) return scenario;
  const dead = deadStoresOf(scenario);
  const eligibleStores = stores.flatMap(({ learners, labels, offline }, i) =>
    learners === true || labels?.['engine'] === 'tiflash' || offline === true
      ? []
      : (storeIdsOf(cluster)[i] ?? []),
  );
  const replicasGained = new Map<StoreId, number>();
  const refitRegion = (region: RegionSpec): RegionSpec => {
    const remapStoreIds = (ids: readonly StoreId[] = []) => ids.flatMap((id) => idOf(id) ?? []);
    const [voters, learners] = [remapStoreIds(region.voters), remapStoreIds(region.learners)];
    const countVotersInZone = (id: StoreId) =>
      voters.filter((each) => storeSpecOf(cluster, each)?.az === storeSpecOf(cluster, id)?.az).length;
    const wantedVoterCount = voterCount ?? region.voters.length;
    while (voters.length > wantedVoterCount)
      voters.splice(
        indexOfLeast(voters.map((id) => (dead.includes(id) ? -Infinity : -countVotersInZone(id)))),
        1,
      );
    while (voters.length < wantedVoterCount) {
      const freeStores = eligibleStores.filter((id) => ![...voters, ...learners, ...dead].includes(id));
      const id =
        freeStores[
          indexOfLeast(
            freeStores.map(
              (each) => countVotersInZone(each) * regions.length + (replicasGained.get(each) ?? 0),
            ),
          )
        ];
      if (id === undefined) break;
      voters.push(id);
      replicasGained.set(id, (replicasGained.get(id) ?? 0) + 1);
    }
    const pendingStores = remapStoreIds(region.pending).filter((id) => [...voters, ...learners].includes(id));
    const outgoing = remapStoreIds(region.outgoing);
    const down = remapStoreIds(region.down).filter((id) => [...voters, ...outgoing].includes(id));
    return withFieldChanges(region, {
      voters,
      down: down.length > 0 ? down : undefined,
      outgoing: outgoing.length > 0 ? outgoing : undefined,
      learners: learners.length > 0 ? learners : undefined,
      pending: pendingStores.length > 0 ? pendingStores : undefined,
      leader: remapStoreIds([region.leader]).find((id) => voters.includes(id)) ?? 0,
    });
  };
  const refittedRegions = regions.map(refitRegion);
  return withClusterChanges(scenario, {
    regions: refittedRegions.every(({ voters }) => voters.length > 0) ? refittedRegions : undefined,
  });
}

function indexOfLeast(values: readonly number[]): number {
  return values.reduce((best, value, i) => (value < (values[best] ?? 0) ? i : best), 0);
}

import type { ImportedCluster } from '../cluster.ts';
import { decodeHexKey, parseTableKey } from '../keys.ts';
import { sortedUnique, groupBy, maxBy, idsOf, sum } from '../lists.ts';
import type { Region, PartialRegionInfo } from '../read/parsed-text.ts';
import type { Sentence } from '../words/index.ts';
import { makeFact, withoutFalse } from './fact.ts';
import type { ClusterFact, ConditionalList } from './fact.ts';

/** If at most this many Regions were pasted, the user is assumed to be asking about each one, so each gets its own findings. */
export const DESCRIBED_REGIONS_MAX = 3;

/** Returns facts on Regions that were pasted without the rest of the cluster: single Regions, and Regions without their replicas. */
export function partialRegionListFacts(imported: ImportedCluster): ConditionalList<ClusterFact> {
  const knownRegionIds = new Set(idsOf(imported.regions));
  const unlistedRegions = [...imported.details.values()].filter(({ id }) => !knownRegionIds.has(id));
  const { regions, whole } = imported;
  if (whole.has('region')) return [];
  return [
    ...(regions.length <= DESCRIBED_REGIONS_MAX
      ? regions.map((region) => described(region, imported))
      : [summed(regions, ['listed.some', regions.length])]),
    ...withoutReplicas(unlistedRegions),
  ];
}

/** Returns a note that all pasted stores are Up, if they are only some of the cluster's stores. */
export function partialStoreListFact({ stores, whole }: ImportedCluster): ClusterFact | false {
  const allStores = [...stores.values()];
  const areUp =
    allStores.length > 1 && allStores.every(({ state, lacks }) => state === 'Up' && !lacks?.state);
  return (
    !whole.has('store') &&
    areUp &&
    makeFact('note', ['listed.stores', allStores.length], [], { stores: idsOf(allStores) })
  );
}

function described(
  { id, start, end, mib, keys, table, voters, learners }: Region,
  { settings }: ImportedCluster,
): ClusterFact {
  const [first, last] = [start, end].map((key) => parseTableKey(decodeHexKey(key ?? '')));
  // A Region that ends where a table begins holds no data of that table.
  const lastTableId = last && first ? last.table - Number(last.rest === '') : null;
  const isLarge = mib > 4 * settings.splitMib;
  return makeFact(
    isLarge ? 'risk' : 'note',
    ['region.lies', id, voters, learners],
    [
      mib > 0 && ['region.size', mib, keys],
      isLarge && ['region.large', settings.splitMib],
      table === undefined
        ? !!first && ['region.table-id', first.table, lastTableId === first.table]
        : ['region.table', table],
    ],
    { regions: [id], stores: [...voters, ...learners] },
  );
}

function summed(details: readonly PartialRegionInfo[], says: Sentence): ClusterFact {
  const sizedRegions = details.filter(({ mib = 0 }) => mib > 0);
  const largestRegion = maxBy(sizedRegions, ({ mib = 0 }) => mib);
  const emptyCount = sizedRegions.filter(({ mib }) => mib === 1).length;
  const regionsWithLeader = details.filter(({ leader = 0, lacks }) => leader > 0 && !lacks?.leader);
  const [store, most] =
    maxBy([...groupBy(regionsWithLeader, ({ leader = 0 }) => leader)], ([, { length }]) => length) ?? [];
  return makeFact('note', says, [
    largestRegion !== undefined && [
      'listed.sizes',
      sum(sizedRegions, ({ mib = 0 }) => mib),
      emptyCount,
      largestRegion.id,
      largestRegion.mib ?? 0,
    ],
    store !== undefined && most !== undefined && ['listed.leaders', store, most.length],
  ]);
}

function withoutReplicas(details: readonly PartialRegionInfo[]): ConditionalList<ClusterFact> {
  if (details.length === 0) return [];
  const unhealthyPeerFacts = (['down', 'pending'] as const).map((state) => {
    const regions = idsOf(details.filter((each) => each[state]?.length));
    const stores = sortedUnique(details.flatMap((each) => each[state] ?? []));
    return regions.length > 0 && makeFact('risk', [`region.${state}`, regions, stores]);
  });
  return [
    ...unhealthyPeerFacts,
    summed(details, ['listed.regions', details.length]),
    makeFact('unknown', ['listed.replicas']),
  ];
}

/** Returns a sentence for each thing that the analysis assumes because the pasted texts leave it out. */
export function describeImportAssumptions(imported: ImportedCluster): Sentence[] {
  const stores = [...imported.stores.values()];
  const isLacking = (what: 'leader' | 'roles' | 'health'): boolean =>
    imported.regions.some(({ lacks }) => lacks?.[what]);
  const assumptionsById = new Map(imported.assumed.map((sentence) => [sentence[0], sentence]));
  if (imported.whole.has('store')) assumptionsById.delete('assumed.scale-out');
  return withoutFalse<Sentence>([
    ...assumptionsById.values(),
    stores.some(({ lacks }) => lacks?.id) && !imported.isInvented && ['assumed.numbers'],
    stores.some(({ lacks }) => lacks?.state) && !imported.isInvented && ['assumed.up'],
    isLacking('roles') && ['assumed.voters'],
    (isLacking('leader') || isLacking('health')) && ['assumed.healthy', isLacking('leader')],
  ]);
}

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
  const known = new Set(idsOf(imported.regions));
  const alone = [...imported.details.values()].filter(({ id }) => !known.has(id));
  const { regions, whole } = imported;
  if (whole.has('region')) return [];
  return [
    ...(regions.length <= DESCRIBED_REGIONS_MAX
      ? regions.map((region) => described(region, imported))
      : [summed(regions, ['listed.some', regions.length])]),
    ...withoutReplicas(alone),
  ];
}

/** Returns a note that all pasted stores are Up, if they are only some of the cluster's stores. */
export function partialStoreListFact({ stores, whole }: ImportedCluster): ClusterFact | false {
  const all = [...stores.values()];
  const areUp = all.length > 1 && all.every(({ state, lacks }) => state === 'Up' && !lacks?.state);
  return (
    !whole.has('store') &&
    areUp &&
    makeFact('note', ['listed.stores', all.length], [], { stores: idsOf(all) })
  );
}

function described(
  { id, start, end, mib, keys, table, voters, learners }: Region,
  { settings }: ImportedCluster,
): ClusterFact {
  const [first, last] = [start, end].map((key) => parseTableKey(decodeHexKey(key ?? '')));
  // A Region that ends where a table begins holds no data of that table.
  const through = last && first ? last.table - Number(last.rest === '') : null;
  const isLarge = mib > 4 * settings.splitMib;
  return makeFact(
    isLarge ? 'risk' : 'note',
    ['region.lies', id, voters, learners],
    [
      mib > 0 && ['region.size', mib, keys],
      isLarge && ['region.large', settings.splitMib],
      table === undefined
        ? !!first && ['region.table-id', first.table, through === first.table]
        : ['region.table', table],
    ],
    { regions: [id], stores: [...voters, ...learners] },
  );
}

function summed(details: readonly PartialRegionInfo[], says: Sentence): ClusterFact {
  const sized = details.filter(({ mib = 0 }) => mib > 0);
  const largest = maxBy(sized, ({ mib = 0 }) => mib);
  const empty = sized.filter(({ mib }) => mib === 1).length;
  const led = details.filter(({ leader = 0, lacks }) => leader > 0 && !lacks?.leader);
  const [store, most] =
    maxBy([...groupBy(led, ({ leader = 0 }) => leader)], ([, { length }]) => length) ?? [];
  return makeFact('note', says, [
    largest !== undefined && [
      'listed.sizes',
      sum(sized, ({ mib = 0 }) => mib),
      empty,
      largest.id,
      largest.mib ?? 0,
    ],
    store !== undefined && most !== undefined && ['listed.leaders', store, most.length],
  ]);
}

function withoutReplicas(details: readonly PartialRegionInfo[]): ConditionalList<ClusterFact> {
  if (details.length === 0) return [];
  const unwell = (['down', 'pending'] as const).map((state) => {
    const regions = idsOf(details.filter((each) => each[state]?.length));
    const stores = sortedUnique(details.flatMap((each) => each[state] ?? []));
    return regions.length > 0 && makeFact('risk', [`region.${state}`, regions, stores]);
  });
  return [
    ...unwell,
    summed(details, ['listed.regions', details.length]),
    makeFact('unknown', ['listed.replicas']),
  ];
}

/** Returns a sentence for each thing that the analysis assumes because the pasted texts leave it out. */
export function describeImportAssumptions(imported: ImportedCluster): Sentence[] {
  const stores = [...imported.stores.values()];
  const lacking = (what: 'leader' | 'roles' | 'health'): boolean =>
    imported.regions.some(({ lacks }) => lacks?.[what]);
  const said = new Map(imported.assumed.map((sentence) => [sentence[0], sentence]));
  if (imported.whole.has('store')) said.delete('assumed.scale-out');
  return withoutFalse<Sentence>([
    ...said.values(),
    stores.some(({ lacks }) => lacks?.id) && !imported.isInvented && ['assumed.numbers'],
    stores.some(({ lacks }) => lacks?.state) && !imported.isInvented && ['assumed.up'],
    lacking('roles') && ['assumed.voters'],
    (lacking('leader') || lacking('health')) && ['assumed.healthy', lacking('leader')],
  ]);
}

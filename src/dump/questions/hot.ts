import type { ImportedCluster } from '../cluster.ts';
import { groupBy, maxBy, idsOf, sum } from '../lists.ts';
import { makeFact } from './fact.ts';
import type { ClusterFact, ConditionalList } from './fact.ts';

/** A store counts as hot if its traffic exceeds the mean by this factor. */
const HOT_SKEW_RATIO = 1.5;

/** Returns facts on the busiest store in each list of hot spots, and on whether one Region or several cause its load. */
export function hotSpotFacts(imported: ImportedCluster): ConditionalList<ClusterFact> {
  const statsGroups = [...groupBy(imported.heat, ({ of, regions }) => `${of} ${regions === null}`).values()];
  return [
    imported.settings.hotLimit === 0 && makeFact('risk', ['hot.no-limit']),
    ...statsGroups.map((list) => {
      const { store, of, bytes, regions } = maxBy(list, (each) => each.bytes) ?? list[0];
      if (bytes === 0) return false;
      const totalBytes = sum(list, (each) => each.bytes);
      const standsOut = bytes * list.length > HOT_SKEW_RATIO * totalBytes;
      const factSubject = { stores: [store], regions: idsOf(regions ?? []), symptom: 'hot' } as const;
      const hottestRegion = maxBy(regions ?? [], (each) => each.bytes);
      if (hottestRegion !== undefined && 2 * hottestRegion.bytes > bytes && (standsOut || list.length === 1))
        return makeFact(
          'risk',
          ['hot.one', hottestRegion.id, store, of, hottestRegion.bytes, bytes],
          [['hot.split']],
          factSubject,
        );
      return makeFact(
        standsOut ? 'risk' : 'note',
        ['hot.store', store, of, bytes, totalBytes],
        [standsOut && factSubject.regions.length > 1 && ['hot.several', factSubject.regions]],
        factSubject,
      );
    }),
  ];
}

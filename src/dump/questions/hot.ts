import type { ImportedCluster } from '../cluster.ts';
import { groupBy, maxBy, idsOf, sum } from '../lists.ts';
import { makeFact } from './fact.ts';
import type { ClusterFact, ConditionalList } from './fact.ts';

/** A store counts as hot if its traffic exceeds the mean by this factor. */
const SKEW = 1.5;

/** Returns facts on the busiest store in each list of hot spots, and on whether one Region or several cause its load. */
export function hotSpotFacts(imported: ImportedCluster): ConditionalList<ClusterFact> {
  const lists = [...groupBy(imported.heat, ({ of, regions }) => `${of} ${regions === null}`).values()];
  return [
    imported.settings.hotLimit === 0 && makeFact('risk', ['hot.no-limit']),
    ...lists.map((list) => {
      const { store, of, bytes, regions } = maxBy(list, (each) => each.bytes) ?? list[0];
      if (bytes === 0) return false;
      const all = sum(list, (each) => each.bytes);
      const standsOut = bytes * list.length > SKEW * all;
      const about = { stores: [store], regions: idsOf(regions ?? []), symptom: 'hot' } as const;
      const top = maxBy(regions ?? [], (each) => each.bytes);
      if (top !== undefined && 2 * top.bytes > bytes && (standsOut || list.length === 1))
        return makeFact('risk', ['hot.one', top.id, store, of, top.bytes, bytes], [['hot.split']], about);
      return makeFact(
        standsOut ? 'risk' : 'note',
        ['hot.store', store, of, bytes, all],
        [standsOut && about.regions.length > 1 && ['hot.several', about.regions]],
        about,
      );
    }),
  ];
}

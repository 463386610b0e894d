import { isStoreDead } from '../cluster.ts';
import type { ImportedCluster } from '../cluster.ts';
import { idsOf, unique } from '../lists.ts';
import type { DrAutoSync } from '../placement.ts';
import type { Sentence } from '../words/index.ts';
import { makeFact } from './fact.ts';
import type { ClusterFact, ConditionalList } from './fact.ts';

/** Facts about DR auto-sync. While the two sites are in sync, a write needs a voter in each site as well as a majority. */

export function drAutoSyncFact({ replicationMode: mode }: ImportedCluster): ClusterFact | false {
  if (mode === null) return false;
  const { primary, dr, state, waitStoreMs } = mode;
  if (state !== '' && state !== 'sync') return makeFact('risk', ['dr.behind', state]);
  return primary === '' || dr === ''
    ? makeFact('unknown', ['dr.sites'])
    : makeFact('note', ['dr.mode', primary, dr], [['dr.waits', waitStoreMs]]);
}

/** The message ids of findings about losing any store or any pair of stores, with how many stores fail in each. */
const ANY_STORES = new Map<Sentence[0], number>([
  ['all.any-store', 1],
  ['all.any-pair', 2],
]);

/**
 * Corrects the findings about store and zone failures for DR auto-sync, under which a failure that leaves a majority may still make writes
 * wait.
 */
export function adjustForDrAutoSync(
  losses: ConditionalList<ClusterFact>,
  imported: ImportedCluster,
): ConditionalList<ClusterFact> {
  const mode = imported.replicationMode;
  if (mode === null || mode.state === 'async') return losses;
  const sites = sitesOf(mode, imported);
  // Find the sets of stores in each of which one store must survive: a Region's live voters in one DR site. If not all Regions were pasted,
  // each site's stores form one set.
  const neededStoreSets = sites.flatMap((site) =>
    imported.whole.has('region')
      ? unique(imported.regions.map(({ voters }) => voters.filter((id) => site.includes(id)).join()))
          .filter(Boolean)
          .map((ids) => ids.split(',').map(Number))
      : [site],
  );
  return losses.map((loss) => {
    if (loss === false || loss.state !== 'fine' || loss.says[0] === 'region.answers') return loss;
    if (sites.length === 0) return { ...loss, state: 'unknown', says: ['dr.unknown'], more: [loss.says] };
    const anyStoreCount = ANY_STORES.get(loss.says[0]) ?? 0;
    const lostStoreSets = neededStoreSets.filter(
      (ids) => ids.length <= anyStoreCount || ids.every((each) => loss.stores.includes(each)),
    );
    if (lostStoreSets.length === 0)
      return imported.whole.has('region') ? loss : { ...loss, state: 'unknown', more: [['dr.maybe']] };
    const zone = [...imported.zones].find(([, stores]) => idsOf(stores).join() === loss.stores.join())?.[0];
    const stores = anyStoreCount === 0 ? loss.stores : (lostStoreSets[0] ?? []);
    const says: Sentence =
      zone === undefined ? ['dr.stores', stores, mode.waitStoreMs] : ['dr.zone', zone, mode.waitStoreMs];
    // Offer no outage to simulate: the simulation models only majorities, and would not show writes waiting for the lost DR site.
    return makeFact('risk', says, [['dr.then']], { stores });
  });
}

/** Returns the live stores of each DR site; empty if the texts do not distinguish the sites. */
function sitesOf({ labelKey, primary, dr }: DrAutoSync, imported: ImportedCluster): number[][] {
  const storesBySite = [primary, dr].map((name) =>
    idsOf(
      imported.tikv.filter(({ id, labels }) => labels.get(labelKey) === name && !isStoreDead(id, imported)),
    ),
  );
  return storesBySite.every(({ length }) => length === 0)
    ? []
    : storesBySite.filter(({ length }) => length > 0);
}

import type { ImportedCluster } from '../cluster.ts';
import { sortedUnique, idsOf, unique } from '../lists.ts';
import type { Sentence } from '../words/index.ts';
import type { ClusterFact } from './fact.ts';
import { unmatchedDownInstances } from './instances.ts';

/** Downgrades a finding from `fine` to `unknown` if it depends on data that was not read, and names that data. */

const OF_REPLICAS = /^(?:id|region_id|store_id|is_learner|status|(?:down|pending)_peers|max-replicas)$/;

/** For each topic of findings, matches the names of the input fields on which a `fine` finding depends. */
const RESTS_ON: Readonly<Record<string, RegExp>> = {
  broken: /^(?:capacity|available|low-space-ratio)$/,
  loss: new RegExp(`${OF_REPLICAS.source}|^(?:labels?|region_count)$`),
  placement: new RegExp(`${OF_REPLICAS.source}|^(?:labels?|enable-placement-rules)$`),
  plan: /^(?!uptime$|slow_score$|\w+_bytes$)/,
  leaders: /^leader[_-]|^tolerant-size-ratio$/,
  merges: /^(?:approximate_\w+|size|\w+_key)$|merge/,
};

/** Matches the message ids of findings that do not depend on the states of stores or on unread fields. */
const STANDS_ALONE = /^(?:pd\.|region\.check$|all\.healthy$|leaders\.schedulers$|policy\.)/;

/**
 * Returns the stores that are assumed to be alive although no pasted text says so. A store that is missing from the store list is left out
 * if the data of its Regions includes their replicas' health.
 */
function unknownStores({ tikv, stores, regions, whole, isInvented }: ImportedCluster): number[] {
  if (isInvented) return [];
  const unlistedStores = whole.has('store')
    ? []
    : regions.flatMap(({ lacks, voters }) => (lacks?.health ? voters.filter((id) => !stores.has(id)) : []));
  return sortedUnique([...idsOf(tikv.filter(({ lacks }) => lacks?.state)), ...unlistedStores]);
}

/**
 * Returns one topic's findings about an imported cluster, with the state `fine` changed to `unknown` wherever the pasted texts do not prove
 * it.
 */
export function downgradeUnprovenFacts(
  facts: ClusterFact[],
  topic: string,
  imported: ImportedCluster,
): ClusterFact[] {
  const fieldPattern = RESTS_ON[topic];
  if (fieldPattern === undefined || facts.every(({ state }) => state !== 'fine')) return facts;
  const unread = unique(imported.readings.flatMap(({ unreadFields }) => [...unreadFields])).filter((name) =>
    fieldPattern.test(name),
  );
  const countsLiving = ['loss', 'leaders', 'plan'].includes(topic);
  const stores = countsLiving ? unknownStores(imported) : [];
  const rows = countsLiving ? unmatchedDownInstances(imported).map(({ address }) => address) : [];
  const members = imported.isInvented ? [] : imported.members.filter(({ lacks }) => lacks?.state);
  const doubtAbout = ([id]: Sentence): Sentence | null => {
    if (id === 'pd.survives' && members.length > 0) return ['unproven.members'];
    if (STANDS_ALONE.test(id)) return null;
    if (stores.length > 0) return ['unproven.stores', stores];
    if (rows.length > 0) return ['unproven.rows', rows.join(', ')];
    return unread.length > 0 ? ['unproven.cells', unread.join(', ')] : null;
  };
  return facts.map((each) => {
    const doubt = each.state === 'fine' ? doubtAbout(each.says) : null;
    return doubt === null ? each : { ...each, state: 'unknown', more: [doubt, ...each.more] };
  });
}

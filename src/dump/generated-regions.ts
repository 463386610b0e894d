import { Rng } from '../base/rng.ts';
import { placeRegion } from '../model/placement/choose.ts';
import { rulesForRange } from '../model/placement/rules.ts';
import { LIMITS } from '../scenario/document/limits.ts';
import { encodedTidbRowKey } from './synthetic-cluster.ts';
import { addCount, maxBy } from './lists.ts';
import { placementRulesInForce } from './placement.ts';
import type { ParsedText, Region, Store } from './read/parsed-text.ts';
import { importedSettingsOf } from './settings.ts';

/**
 * How many Regions per store are generated for a cluster that has none yet: enough that each placement that PD may choose is likely to
 * occur.
 */
const REGIONS_A_STORE = 10;
const REGIONS_MIN = 60;

/**
 * Makes up Regions for stores that do not exist yet; none if the rules let no store lead some Region. Each Region goes on about the
 * emptiest stores that the rules allow, as PD places them in the long run.
 */
export function generateRegionsForNewStores(
  readings: readonly ParsedText[],
  stores: readonly Store[],
): Region[] {
  const version = readings.findLast((each) => each.version !== '')?.version ?? '';
  const settings = importedSettingsOf(new Map(readings.flatMap(({ config }) => [...config])), version, 3);
  const { ruleList } = placementRulesInForce(readings, settings);
  const labelledStores = stores.map(({ id, labels }) => ({ id, labels: Object.fromEntries(labels) }));
  const count = Math.min(LIMITS.regions, Math.max(REGIONS_MIN, REGIONS_A_STORE * stores.length));
  const keyOf = (i: number): string => (i === 0 || i === count ? '' : encodedTidbRowKey(1, i));
  const rng = Rng.fromSeed(1);
  const [replicas, leaders] = [new Map<number, number>(), new Map<number, number>()];
  const regions: Region[] = [];
  for (let i = 0; i < count; i++) {
    // Stores that are nearly equally full are ordered at random, or the same stores would always share Regions.
    const orderedStores = labelledStores
      .map((site) => ({ site, load: 100 * (replicas.get(site.id) ?? 0) + rng.below(300) }))
      .sort((a, b) => a.load - b.load);
    const [start, end] = [keyOf(i), keyOf(i + 1)];
    const rules = rulesForRange(ruleList, { startKey: start, endKey: `${start}\0` }).map((rule) => ({
      ...rule,
      count: Math.min(rule.count, LIMITS.replicas),
    }));
    const placedReplicas = placeRegion(
      rules,
      orderedStores.map(({ site }) => site),
    );
    const storesWithRole = (...roles: string[]): number[] =>
      placedReplicas.flatMap(({ rule, store }) =>
        store !== null && roles.includes(rule.role) ? [store.id] : [],
      );
    const voters = storesWithRole('leader', 'voter', 'follower');
    const leader =
      storesWithRole('leader')[0] ?? maxBy(storesWithRole('voter'), (id) => -(leaders.get(id) ?? 0));
    if (leader === undefined) return [];
    for (const id of [...voters, ...storesWithRole('learner')]) addCount(replicas, id, 1);
    addCount(leaders, leader, 1);
    regions.push({
      id: i + 1,
      start,
      end,
      version: 1,
      confVer: 1,
      voters,
      outgoing: [],
      learners: storesWithRole('learner'),
      leader,
      down: [],
      downMs: 0,
      pending: [],
      mib: settings.splitMib,
      keys: 0,
      written: 0,
      read: 0,
    });
  }
  return regions;
}

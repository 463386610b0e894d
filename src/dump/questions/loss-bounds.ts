import { missingRulesWarning } from '../missing-rules.ts';
import { isStoreDead } from '../cluster.ts';
import type { ImportedCluster } from '../cluster.ts';
import { distinctPlacementRuleSets } from '../fit.ts';
import { idsOf, sum, unique } from '../lists.ts';
import type { Store } from '../read/parsed-text.ts';
import type { Sentence } from '../words/index.ts';
import { makeFact } from './fact.ts';
import type { ClusterFact } from './fact.ts';

/**
 * The lower and upper bound on how many of `all` Regions a failure stops. If the stores' replica counts are unknown, `all` is 1, and the
 * bounds only say whether none, perhaps some, or all stop.
 */
export interface StoppedRegionBounds {
  readonly least: number;
  readonly most: number;
  readonly all: number;
  /** How many Regions stop if replicas are spread as evenly as possible. */
  readonly even: number;
  readonly isCounted: boolean;
}

const holdersOf = ({ tikv }: ImportedCluster): Store[] => tikv.filter(({ replicas }) => replicas !== 0);

/**
 * Returns a function that bounds how many Regions stop when given stores fail, from the list of all stores alone. Null if that list is not
 * enough.
 */
export function stoppedRegionEstimator(
  imported: ImportedCluster,
): ((dying: readonly Store[]) => StoppedRegionBounds) | null {
  const replicas = votersOfAll(imported);
  const holders = holdersOf(imported);
  if (!imported.whole.has('store') || replicas === null || holders.length < replicas) return null;
  const hasReplicaCounts = holders.every((store) => store.replicas !== null);
  const regionCount = hasReplicaCounts
    ? Math.round(sum(holders, (store) => store.replicas ?? 0) / replicas)
    : 1;
  return (dying) => {
    const isGone = (store: Store) => dying.includes(store) || isStoreDead(store.id, imported);
    const gone = holders.filter(isGone).map((store) => store.replicas ?? 0);
    const survivorCounts = holders.filter((store) => !isGone(store)).map((store) => store.replicas ?? 0);
    if (hasReplicaCounts)
      return {
        ...countedBounds(gone, survivorCounts, replicas, regionCount),
        all: regionCount,
        isCounted: hasReplicaCounts,
      };
    // A store holds at most one replica of a Region.
    const fatalLossCount = Math.ceil(replicas / 2);
    const stoppedMin = Number(replicas - survivorCounts.length >= fatalLossCount);
    return {
      least: stoppedMin,
      most: Number(gone.length >= fatalLossCount),
      all: regionCount,
      even: stoppedMin,
      isCounted: hasReplicaCounts,
    };
  };
}

/**
 * Returns the fewest and the most of `all` Regions that stop, given the replica counts of the stores that are `gone` and of those that are
 * `left`. Some placement with these counts reaches each bound.
 */
export function countedBounds(
  gone: readonly number[],
  left: readonly number[],
  replicas: number,
  all: number,
): Pick<StoppedRegionBounds, 'least' | 'most' | 'even'> {
  const fatalLossCount = Math.ceil(replicas / 2);
  // The stores report at different moments, so their counts may not add up.
  const cappedSum = (counts: readonly number[]) => sum(counts, (count) => Math.min(count, all));
  const lostReplicas = cappedSum(gone);
  const slack = Math.abs(lostReplicas + cappedSum(left) - replicas * all);
  // A store holds at most one replica of each Region, which bounds how many of its replicas belong to the stopped ones. Whatever keeps
  // within these bounds can be dealt out in turn, so that no Region gets two replicas of one store.
  const canStop = (stopped: number): boolean => {
    const atLeast = (counts: readonly number[]) =>
      sum(counts, (count) => Math.max(0, Math.min(count, all) - (all - stopped)));
    const atMost = (counts: readonly number[]) => sum(counts, (count) => Math.min(count, stopped));
    const fewestLost = Math.max(
      atLeast(gone),
      fatalLossCount * stopped,
      lostReplicas - (fatalLossCount - 1) * (all - stopped),
      replicas * stopped - atMost(left) - slack,
    );
    return fewestLost <= Math.min(atMost(gone), replicas * stopped - Math.max(0, atLeast(left) - slack));
  };
  const even = Math.min(all, Math.max(0, lostReplicas - (fatalLossCount - 1) * all));
  // The possible numbers form an interval around `even`, whose ends are found by bisection.
  const endBefore = (limit: number): number => {
    let [possible, beyond] = [even, limit];
    while (Math.abs(beyond - possible) > 1) {
      const middle = Math.floor((possible + beyond) / 2);
      if (canStop(middle)) possible = middle;
      else beyond = middle;
    }
    return possible;
  };
  return { least: endBefore(-1), most: endBefore(all + 1), even };
}

/** Returns the severity of a failure, given the fewest and the most Regions that it stops. */
function stateOf(least: number, most: number): ClusterFact['state'] {
  if (least > 0) return 'risk';
  return most > 0 ? 'unknown' : 'fine';
}

/** Estimates the effect of store and zone failures from the replica counts of all stores, for when the Regions were not pasted. */
export function estimatedStoreLossFacts(imported: ImportedCluster): ClusterFact[] {
  const replicas = votersOfAll(imported);
  const holders = holdersOf(imported);
  if (!imported.whole.has('store') || holders.length === 0) return [];
  if (replicas === null) return [makeFact('unknown', ['loss.unknown'])];
  const boundsOf = stoppedRegionEstimator(imported);
  if (boundsOf === null) return [];

  const estimate = (
    dying: readonly Store[],
    says: (...figures: [least: number, most: number, all: number]) => Sentence,
    zone?: string,
  ): ClusterFact => {
    const { least, most, all, even, isCounted } = boundsOf(dying);
    const stores = idsOf(dying);
    const caveat: Sentence =
      zone === undefined
        ? ['loss.stores-uncounted', stores, least, most]
        : ['loss.zone-uncounted', zone, least, most];
    return makeFact(
      stateOf(least, most),
      isCounted ? says(least, most, all) : caveat,
      isCounted
        ? [least < most && ['loss.spread', even], ['loss.counted', replicas]]
        : [['loss.assumed', replicas]],
      { stores, ...(zone === undefined ? {} : { zone }) },
    );
  };

  const liveStores = holders
    .filter(({ id }) => !isStoreDead(id, imported))
    .sort((a, b) => (b.replicas ?? 0) - (a.replicas ?? 0));
  const zones = [...imported.zones]
    .filter(([zone, stores]) => zone !== '' && stores.length > 1)
    .map(([zone, stores]) => estimate(stores, (...figures) => ['loss.zone-bounds', zone, ...figures], zone));
  if (liveStores.length < holders.length)
    return [
      ...zones,
      ...liveStores.map((store) =>
        estimate([store], (...figures) => ['loss.store-bounds', store.id, ...figures]),
      ),
    ];
  // Estimate the worst case from the one or two fullest stores, since their loss stops the most Regions.
  const worstCaseFacts = [1, 2]
    .filter((count) => count <= liveStores.length)
    .map((count): ClusterFact => {
      const worstCase = estimate(liveStores.slice(0, count), (...figures) => [
        'loss.any-bounds',
        count,
        ...figures,
      ]);
      const { least, most, isCounted } = boundsOf(liveStores.slice(0, count));
      const says: Sentence = isCounted ? worstCase.says : ['loss.any-uncounted', count, least, most];
      return { ...worstCase, says, state: count === 2 && most > 0 ? 'note' : worstCase.state };
    });
  return [...zones, ...worstCaseFacts];
}

/** Returns the number of voters of every Region. Null unless all replicas on TiKV are voters, and all Regions have equally many. */
function votersOfAll(imported: ImportedCluster): number | null {
  const ruleSets = distinctPlacementRuleSets(imported).map((rules) =>
    rules.filter(({ group }) => group !== 'tiflash'),
  );
  const [voters = null, ...others] = unique(ruleSets.map((rules) => sum(rules, ({ count }) => count)));
  const hasLearners = ruleSets.flat().some(({ role }) => role === 'learner');
  return missingRulesWarning(imported) !== false || hasLearners || others.length > 0 ? null : voters;
}

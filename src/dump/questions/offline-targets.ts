import { placeRegion, storesToReplace } from '../../model/placement/choose.ts';
import { ruleFitOf } from '../../model/placement/fit.ts';
import { labelOf, meetsConstraints } from '../../model/placement/labels.ts';
import type { PlacementRule } from '../../model/placement/rules.ts';
import { isStoreDead, isTiflash, replicaStoresOf } from '../cluster.ts';
import type { ImportedCluster } from '../cluster.ts';
import { placementRuleFitter, labelledStore, distinctPlacementRuleSets, tiflashRule } from '../fit.ts';
import { sortedUnique, groupBy, idsOf, sum, unique } from '../lists.ts';
import type { Region, Store } from '../read/parsed-text.ts';
import { storeLimitCostOfMove, minMoveMsUnderStoreLimits } from '../store-limit.ts';
import { isStoreFull, mayReceiveReplicas } from '../store-space.ts';

/** Works out where the replicas of an Offline store can go, and how fast. */

export interface ReplicaMove {
  /** The stores among which PD chooses the replica's target; empty if the replica cannot move. */
  readonly targets: readonly number[];
  /** The cost of the move against a store limit, in replicas. */
  readonly cost: number;
}

const stayingStores = (imported: ImportedCluster): Store[] =>
  [...imported.stores.values()].filter((store) => mayReceiveReplicas(store, imported));
const withRoom = (imported: ImportedCluster) =>
  stayingStores(imported)
    .filter((store) => !isStoreFull(store, imported))
    .map(({ id }) => labelledStore(id, imported));

/**
 * Returns the moves of the replicas on store `from`. Leaves out Regions whose rules are unknown, and Regions that already have the
 * replacement.
 */
export function replicaMovesOffStore(
  from: number,
  held: readonly Region[],
  imported: ImportedCluster,
): (ReplicaMove & { region: number })[] {
  const fitOf = placementRuleFitter(imported);
  const stores = withRoom(imported);
  const known = new Map<unknown, number[]>();
  return held.flatMap((region) => {
    const fit = fitOf(region);
    const replica = fit?.fits.flatMap(({ replicas }) => replicas).find(({ id }) => id === from);
    const replicaRuleFit = fit && replica && ruleFitOf(fit, replica);
    if (
      !replicaRuleFit ||
      fit.orphans.some(
        (each) => !isStoreDead(each.id, imported) && meetsConstraints(each, replicaRuleFit.rule.constraints),
      )
    )
      return [];
    const freeStores = (): typeof stores => stores.filter(({ id }) => !replicaStoresOf(region).includes(id));
    const targets = known.get(fit) ?? idsOf(storesToReplace(replicaRuleFit, replica, freeStores()));
    known.set(fit, targets);
    return [{ region: region.id, targets, cost: storeLimitCostOfMove(region.mib) }];
  });
}

/**
 * Returns the sets of rules under which a store can hold a replica. If no rules were pasted, a TiFlash store is assumed to serve a rule for
 * one learner.
 */
function ruleSetsFor(store: Store, imported: ImportedCluster): (readonly PlacementRule[])[] {
  const leavingStore = labelledStore(store.id, imported);
  const ruleSets =
    isTiflash(store) && !imported.hasRules ? [[tiflashRule(1)]] : distinctPlacementRuleSets(imported);
  return ruleSets.filter((rules) =>
    rules.some(({ constraints }) => meetsConstraints(leavingStore, constraints)),
  );
}

/** Returns a placement rule that cannot be satisfied without this store, and how many of the rule's replicas the other stores can take. */
export function ruleThatNeedsStore(
  store: Store,
  imported: ImportedCluster,
): { rule: PlacementRule; room: number } | undefined {
  const leavingStore = labelledStore(store.id, imported);
  const otherStores = stayingStores(imported).map(({ id }) => labelledStore(id, imported));
  for (const rules of ruleSetsFor(store, imported)) {
    const slots = placeRegion(rules, otherStores);
    const rule = slots.find(
      (slot) => slot.store === null && meetsConstraints(leavingStore, slot.rule.constraints),
    )?.rule;
    if (rule !== undefined)
      return { rule, room: slots.filter((slot) => slot.rule === rule && slot.store !== null).length };
  }
  return undefined;
}

/**
 * Returns every store that may take one of this store's replicas, for when the Regions were not pasted. With as many zones as replicas, a
 * replica stays in its zone.
 */
export function likelyTargetStores(store: Store, imported: ImportedCluster): number[] {
  const leavingStore = labelledStore(store.id, imported);
  const rules = ruleSetsFor(store, imported)
    .flat()
    .filter(({ constraints }) => meetsConstraints(leavingStore, constraints));
  const stores = withRoom(imported);
  return sortedUnique(
    rules.flatMap(({ constraints, count, locationLabels: [widest = ''] = [] }) => {
      const allowedStores = stores.filter((each) => meetsConstraints(each, constraints));
      const locationOf = (each: typeof leavingStore): string => labelOf(each, widest).toLowerCase();
      const nearbyStores = allowedStores.filter((each) => locationOf(each) === locationOf(leavingStore));
      const places = unique(allowedStores.map(locationOf));
      return idsOf(
        count > 1 && places.length === count && !places.includes('') && nearbyStores.length > 0
          ? nearbyStores
          : allowedStores,
      );
    }),
  );
}

/**
 * Returns the minimum time for the moves under the targets' store limits. Each set of stores must take all replicas that can go nowhere
 * else, and the slowest set decides.
 */
export function minDrainTime(moves: readonly ReplicaMove[], imported: ImportedCluster) {
  const groups = [...groupBy(moves, ({ targets }) => targets.join()).values()].map((group) => ({
    targets: group[0].targets,
    cost: sum(group, ({ cost }) => cost),
  }));
  const targetSets = [
    sortedUnique(groups.flatMap(({ targets }) => targets)),
    ...groups.map(({ targets }) => targets),
  ];
  return targetSets
    .map((stores) => {
      const cost = sum(groups, (group) =>
        group.targets.every((id) => stores.includes(id)) ? group.cost : 0,
      );
      const limits = stores.flatMap((id) => imported.storeLimits.get(id)?.addPeer ?? []);
      return { stores, perMinute: sum(limits, Number), ms: minMoveMsUnderStoreLimits(cost, limits) };
    })
    .reduce((slowest, each) => (each.ms > slowest.ms ? each : slowest));
}

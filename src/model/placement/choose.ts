import type { RegionFit, Replica, RuleFit } from './fit.ts';
import type { Labelled } from './labels.ts';
import { distinctScore, keepsIsolationLevel, labelOf, meetsConstraints } from './labels.ts';
import type { PlacementRule } from './rules.ts';

/**
 * Returns the candidates for a new replica: of the `stores` that the placement rule allows, those best isolated from the replicas on
 * `others` (pd: pkg/schedule/checker/replica_strategy.go). `stores` must have no replica of the Region, and must not be down, leaving or
 * full. Include busy and disconnected stores: PD waits for them rather than take a worse store.
 */
export function storesToAdd<S extends Labelled>(
  { constraints, locationLabels, isolationLevel }: PlacementRule,
  others: readonly Labelled[],
  stores: readonly S[],
): S[] {
  let bestStores: S[] = [];
  let bestScore = 0;
  for (const store of stores) {
    const score = distinctScore(store, others, locationLabels);
    if (score < bestScore || !meetsConstraints(store, constraints)) continue;
    if (!keepsIsolationLevel(store, others, locationLabels, isolationLevel)) continue;
    if (score > bestScore) [bestStores, bestScore] = [[], score];
    bestStores.push(store);
  }
  return bestStores;
}

/**
 * Returns the best-isolated stores to take over a replica that is lost or leaving. If it is its placement rule's only replica, isolation is
 * measured from its old store, as in PD.
 */
export function storesToReplace<R extends Replica, S extends Labelled>(
  { rule, replicas }: RuleFit<R>,
  old: R,
  stores: readonly S[],
): S[] {
  return storesToAdd(rule, replicas.length > 1 ? replicas.filter((each) => each !== old) : replicas, stores);
}

/**
 * Returns the best stores to which the replica `old` can move to improve its isolation. Isolation is measured against the replicas that
 * placement rules with the same role could use.
 */
export function storesToImprove<R extends Replica, S extends Labelled>(
  { fits, orphans }: RegionFit<R>,
  { rule }: RuleFit<R>,
  old: R,
  stores: readonly S[],
): S[] {
  const sameRoleRules = fits.map((each) => each.rule).filter(({ role }) => role === rule.role);
  const otherReplicas = [...fits.flatMap(({ replicas }) => replicas), ...orphans].filter(
    (each) =>
      each !== old &&
      labelOf(each, 'engine') === labelOf(old, 'engine') &&
      sameRoleRules.some(({ constraints }) => meetsConstraints(each, constraints)),
  );
  const now = distinctScore(old, otherReplicas, rule.locationLabels);
  const betterStores = stores.filter(
    (store) => distinctScore(store, otherReplicas, rule.locationLabels) > now,
  );
  return storesToAdd(rule, otherReplicas, betterStores);
}

/** A replica that a placement rule asks for, and its store; null if no store is available. */
export interface PlacedReplica<S> {
  readonly rule: PlacementRule;
  readonly store: S | null;
}

/**
 * Chooses the stores for a new Region's replicas. Isolation counts within a placement rule first, then among all replicas; on a tie the
 * earlier store wins.
 */
export function placeRegion<S extends Labelled>(
  rules: readonly PlacementRule[],
  stores: readonly S[],
): readonly PlacedReplica<S>[] {
  const slots = rules.flatMap((rule) =>
    Array.from({ length: rule.count }, () => ({ rule, store: null as S | null })),
  );
  const fillSlot = (slot: (typeof slots)[number], asked: Set<S>): boolean => {
    const otherStores = slots.flatMap((each) =>
      each !== slot && each.rule === slot.rule ? (each.store ?? []) : [],
    );
    const slotOfStore = (store: S) => slots.find((each) => each.store === store);
    const bestStores = storesToAdd(
      slot.rule,
      otherStores,
      stores.filter((store) => slotOfStore(store) === undefined),
    );
    const takenStores = slots.flatMap((each) => (each === slot ? [] : (each.store ?? [])));
    const [free] = storesToAdd({ ...slot.rule, isolationLevel: '' }, takenStores, bestStores);
    // If no store is free, take a store from another placement rule, provided that rule can use a different one.
    const chosenStore =
      free ??
      stores.find((store) => {
        const occupiedSlot = slotOfStore(store);
        if (occupiedSlot === undefined || occupiedSlot.rule === slot.rule || asked.has(store)) return false;
        return (
          storesToAdd(slot.rule, otherStores, [store]).length > 0 && fillSlot(occupiedSlot, asked.add(store))
        );
      });
    if (chosenStore !== undefined) slot.store = chosenStore;
    return chosenStore !== undefined;
  };
  for (const slot of slots) fillSlot(slot, new Set());
  return slots;
}

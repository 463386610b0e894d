import { fitRegion } from '../model/placement/fit.ts';
import type { RegionFit, Replica } from '../model/placement/fit.ts';
import type { Labelled, Labels } from '../model/placement/labels.ts';
import { rulesForRange } from '../model/placement/rules.ts';
import type { PlacementRule } from '../model/placement/rules.ts';
import { isTiflash, replicaStoresOf } from './cluster.ts';
import type { ImportedCluster } from './cluster.ts';
import { maxByPerKey } from './lists.ts';
import type { Region, Store } from './read/parsed-text.ts';
import { unresponsiveStoresOf } from './voting.ts';

/** Fits the Regions of an imported cluster to its placement rules. */

export interface StoreReplica extends Replica {
  readonly id: number;
}

/** The most replicas of a Region that is fitted to the rules. Fitting tries subsets of the replicas, and no real Region has more. */
const REPLICAS_MAX = 12;

const labelsByStore = new WeakMap<Store, Labels>();
const fitsByCluster = new WeakMap<ImportedCluster, Map<string, RegionFit<StoreReplica> | null>>();

/** Returns a store's id and labels in the form that the functions of `model/placement` take. */
export function labelledStore(id: number, imported: ImportedCluster): Labelled & { readonly id: number } {
  const store = imported.stores.get(id);
  if (store === undefined) return { id, labels: {} };
  const labels = labelsByStore.get(store) ?? Object.fromEntries(store.labels);
  labelsByStore.set(store, labels);
  return { id, labels };
}

/**
 * Returns the placement rules of a Region. Empty if they cannot be determined: the Region has no keys and the rules differ by range, or it
 * spans a rule's boundary. If the rules were not pasted, the Region's learners on TiFlash show how many TiDB has asked for.
 */
export function rulesOfRegion(region: Region, imported: ImportedCluster): readonly PlacementRule[] {
  const rules = rulesForRange(imported.ruleList, { startKey: region.start ?? '', endKey: region.end ?? '' });
  if (imported.hasRules || rules.length === 0 || rules.some(({ group }) => group === 'tiflash')) return rules;
  const learners = region.learners.filter((id) => isTiflash(imported.stores.get(id)));
  if (learners.length === 0) return rules;
  // A learner that is still catching up, beside a learner on an Offline store, is that learner's replacement.
  const isMoving =
    learners.some((id) => imported.stores.get(id)?.state === 'Offline') &&
    learners.some((id) => imported.stores.get(id)?.state === 'Up' && region.pending.includes(id));
  return [...rules, tiflashRule(learners.length - Number(isMoving))];
}

/** Returns a key that is equal for placement rules that differ only in name and range. */
export function ruleShapeKey({
  role,
  count,
  constraints = [],
  locationLabels,
  isolationLevel,
}: PlacementRule): string {
  return JSON.stringify([role, count, constraints, locationLabels, isolationLevel]);
}

/** Returns each distinct set of placement rules that applies to some key range. */
export function distinctPlacementRuleSets({ ruleList }: ImportedCluster): (readonly PlacementRule[])[] {
  return maxByPerKey(
    ruleList.map(({ rules }) => rules).toReversed(),
    (rules) => rules.map(ruleShapeKey).join(),
    () => 0,
  );
}

export function tiflashRule(count: number): PlacementRule {
  const constraints = [{ key: 'engine', op: 'in', values: ['tiflash'] }] as const;
  return { group: 'tiflash', id: 'learners', role: 'learner', count, constraints };
}

/**
 * Returns a function that fits a Region to its placement rules. The fit is null if the rules are unknown, if they need the labels of a
 * store that was not pasted, or if the Region has more than `REPLICAS_MAX` replicas. Regions with the same placement share one result.
 */
export function placementRuleFitter(
  imported: ImportedCluster,
): (region: Region) => RegionFit<StoreReplica> | null {
  const cachedFits = fitsByCluster.get(imported) ?? new Map<string, RegionFit<StoreReplica> | null>();
  fitsByCluster.set(imported, cachedFits);
  const shapeIds = new Map<PlacementRule, number>();
  const numbers = new Map<string, number>();
  for (const rule of imported.rules) {
    const shape = ruleShapeKey(rule);
    numbers.set(shape, numbers.get(shape) ?? numbers.size);
    shapeIds.set(rule, numbers.get(shape) ?? 0);
  }
  return (region) => {
    const rules = rulesOfRegion(region, imported);
    const silentStores = unresponsiveStoresOf(region, imported);
    const { voters, learners, leader } = region;
    const key = [
      rules.map((rule) => `${shapeIds.get(rule)}*${rule.count}`),
      voters,
      learners,
      leader,
      silentStores,
    ].join(' ');
    if (!cachedFits.has(key)) cachedFits.set(key, fit(region, rules, silentStores, imported));
    return cachedFits.get(key) ?? null;
  };
}

/** The role of a Region's replica on this store. */
export function replicaRoleOnStore(
  store: number,
  leader: number | undefined,
  voters: readonly number[],
): Replica['role'] {
  if (store === leader) return 'leader';
  return voters.includes(store) ? 'follower' : 'learner';
}

function fit(
  region: Region,
  rules: readonly PlacementRule[],
  silent: readonly number[],
  imported: ImportedCluster,
) {
  const ids = replicaStoresOf(region);
  const needsLabels = rules.some(({ constraints = [] }) => constraints.length > 0);
  if (rules.length === 0 || ids.length > REPLICAS_MAX) return null;
  if (needsLabels && !imported.whole.has('store') && ids.some((id) => !imported.stores.has(id))) return null;
  const rank = (id: number): number =>
    2 * Number(silent.includes(id)) + Number(imported.stores.get(id)?.state === 'Offline');
  const replicas = ids
    .toSorted((a, b) => rank(a) - rank(b))
    .map((id): StoreReplica => ({
      id,
      labels: labelledStore(id, imported).labels,
      role: replicaRoleOnStore(id, region.leader, region.voters),
    }));
  return fitRegion(replicas, rules);
}

import { storesToAdd, storesToImprove, storesToReplace } from '../../model/placement/choose.ts';
import { isRuleSatisfied, type RuleFit } from '../../model/placement/fit.ts';
import { isolationScore, labelOf } from '../../model/placement/labels.ts';
import { allowsLeader, type PlacementRule } from '../../model/placement/rules.ts';
import { type RepairKind, type ImportedSettings, settingThatBlocksRepair } from '../settings.ts';
import { type PlannedReplica, hasPlannedLeader, type ReplicaLayout, type PlannedRegion } from './layout.ts';
import type { PlannedStore } from './planned-store.ts';

/** The most repair steps for one Region. No Region needs this many; the cap stops rules that undo each other's work. */
const STEPS_MAX = 40;

/**
 * Repairs each Region that has a leader as PD's rule checker would, until no step is left (pd: pkg/schedule/checker/rule_checker.go). Does
 * nothing if scheduling is halted or `replica-schedule-limit` is 0.
 */
export function repairRegionPlacement(layout: ReplicaLayout, settings: ImportedSettings): void {
  if (settings.isHalted || settings.replicaLimit === 0) return;
  const isolated = new Map<PlacementRule, Set<string>>();

  for (const plannedRegion of layout.regions) {
    if (!hasPlannedLeader(plannedRegion)) continue;
    for (let steps = 0; steps < STEPS_MAX && step(layout, plannedRegion, isolated, settings); steps++);
  }
}

/**
 * Returns the kind of repair that moves replicas off a store. Without placement rules, the replica checker treats a Down store's replicas
 * only as down, never as leaving.
 */
export const repairKindOf = ({ isDown }: PlannedStore): RepairKind => (isDown ? 'down' : 'leaving');

/** Makes one repair step on a Region. Returns false if there is nothing to do, or nothing can be done. */
function step(
  layout: ReplicaLayout,
  placed: PlannedRegion,
  isolated: Map<PlacementRule, Set<string>>,
  settings: ImportedSettings,
): boolean {
  const mayRepair = (kind: RepairKind): boolean => settingThatBlocksRepair(kind, settings) === null;
  const { fits, orphans } = layout.fitOf(placed);
  const spareReplica = orphans.at(-1);
  const isHealthyFit = (ruleFit: RuleFit<PlannedReplica>): boolean =>
    isRuleSatisfied(ruleFit) && !ruleFit.replicas.some(({ staysSilent }) => staysSilent);
  if (
    spareReplica !== undefined &&
    mayRepair('surplus') &&
    (orphans.length > 1 || fits.every(isHealthyFit))
  ) {
    layout.drop(placed, spareReplica);
    return true;
  }
  return fits.some(
    (own) =>
      replaceLost(layout, placed, own, settings) ||
      (mayRepair('missing') && addMissing(layout, placed, own)) ||
      changeRole(layout, placed, own) ||
      (mayRepair('isolation') && isolate(layout, placed, own, isolated)),
  );
}

/**
 * Returns which of a Region's replicas on draining stores PD tries to replace, in PD's order. The rule checker tries only one, and prefers
 * a replica that responds (pd: pkg/schedule/placement/fit.go). The replica checker begins with replicas that are down, and moves on if it
 * finds no target.
 */
export function replicasToReplace(
  { replicas }: RuleFit<PlannedReplica>,
  { usesRules }: ImportedSettings,
): PlannedReplica[] {
  const lostReplicas = replicas
    .filter(({ site }) => site.isLost)
    .sort((a, b) => Number(a.site.isDead) - Number(b.site.isDead));
  return usesRules ? lostReplicas.slice(0, 1) : lostReplicas.reverse();
}

function replaceLost(
  layout: ReplicaLayout,
  placed: PlannedRegion,
  own: RuleFit<PlannedReplica>,
  settings: ImportedSettings,
): boolean {
  return replicasToReplace(own, settings).some((old) => {
    if (settingThatBlocksRepair(repairKindOf(old.site), settings) !== null) return false;
    const candidateStores = storesToReplace(own, old, layout.openTo(placed));
    if (candidateStores.length > 0)
      layout.copy(placed, candidateStores, old.role, old.site.isDead ? 'down' : 'leaving', old);
    return candidateStores.length > 0;
  });
}

function addMissing(
  layout: ReplicaLayout,
  placed: PlannedRegion,
  { rule, replicas }: RuleFit<PlannedReplica>,
): boolean {
  const candidateStores =
    replicas.length < rule.count ? storesToAdd(rule, replicas, layout.openTo(placed)) : [];
  if (candidateStores.length > 0)
    layout.copy(placed, candidateStores, rule.role === 'learner' ? 'learner' : 'follower', 'missing', null);
  return candidateStores.length > 0;
}

/** Corrects the role of one replica. That moves no data, but decides who sends the snapshots and who counts in a majority. */
function changeRole(
  layout: ReplicaLayout,
  placed: PlannedRegion,
  { rule, wrongRole: [wrong] }: RuleFit<PlannedReplica>,
): boolean {
  if (wrong === undefined || wrong.site.isLost || wrong.staysSilent) return false;
  const setRoles = (roleOf: (copy: PlannedReplica) => PlannedReplica['role']): true => {
    layout.set(
      placed,
      placed.copies.map((copy) => ({ ...copy, role: roleOf(copy) })),
    );
    return true;
  };
  const transferTo = (candidate: PlannedReplica): true =>
    setRoles((copy) => {
      if (copy === candidate) return 'leader';
      return copy.role === 'leader' ? 'follower' : copy.role;
    });
  if (wrong.role === 'leader') {
    const candidate = placed.copies.find(
      (copy) =>
        copy.role === 'follower' &&
        !copy.site.isLost &&
        !copy.staysSilent &&
        allowsLeader(placed.rules, copy),
    );
    return candidate !== undefined && transferTo(candidate);
  }
  if (wrong.role === 'follower' && rule.role === 'leader') return transferTo(wrong);
  const otherRole = wrong.role === 'learner' ? 'follower' : 'learner';
  return setRoles((copy) => (copy === wrong ? otherRole : copy.role));
}

/**
 * Moves one replica to improve a Region's isolation, if possible. `isolated` caches the arrangements that no store improves, since trying
 * all stores for all Regions would take minutes.
 */
function isolate(
  layout: ReplicaLayout,
  placed: PlannedRegion,
  own: RuleFit<PlannedReplica>,
  isolated: Map<PlacementRule, Set<string>>,
): boolean {
  const { rule, replicas } = own;
  const [top] = rule.locationLabels ?? [];
  // Replicas that all differ in the highest location label cannot be isolated any better.
  if (top === undefined || isolationScore(replicas, [top]) === (replicas.length * (replicas.length - 1)) / 2)
    return false;
  const isolatedKeys = isolated.get(rule) ?? new Set();
  const key = arrangementOf(own);
  if (isolatedKeys.has(key) || placed.copies.some(({ site }) => site.isLost)) return false;
  const eligibleStores = layout.openTo(placed);
  for (const oldReplica of replicas.toSorted(
    (a, b) => Number(a.role === 'leader') - Number(b.role === 'leader'),
  )) {
    const candidateStores = storesToImprove(layout.fitOf(placed), own, oldReplica, eligibleStores);
    if (candidateStores.length === 0) continue;
    layout.copy(placed, candidateStores, oldReplica.role, 'isolation', oldReplica);
    return true;
  }
  isolated.set(rule, isolatedKeys.add(key));
  return false;
}

/**
 * Returns a cache key for the location labels of a Region's replicas. The last label, such as the host, is left out if the replicas'
 * locations all differ, because then its values do not matter.
 */
function arrangementOf({ rule: { locationLabels = [] }, replicas }: RuleFit<PlannedReplica>): string {
  const locationPaths = replicas.map((copy) =>
    locationLabels.map((label) => labelOf(copy, label).toLowerCase()),
  );
  const areApart =
    new Set(locationPaths.map(String)).size === locationPaths.length &&
    locationPaths.every((path) => path.at(-1) !== '');
  return locationPaths
    .map((path) => String(areApart ? path.slice(0, -1) : path))
    .sort()
    .join('\n');
}

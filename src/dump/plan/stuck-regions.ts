import { storesToAdd, storesToReplace } from '../../model/placement/choose.ts';
import { isRuleSatisfied, areAllRulesSatisfied } from '../../model/placement/fit.ts';
import { meetsConstraints } from '../../model/placement/labels.ts';
import { idsOf } from '../lists.ts';
import { type RepairKind, type ImportedSettings, settingThatBlocksRepair } from '../settings.ts';
import type { Sentence } from '../words/index.ts';
import { hasPlannedLeader, type ReplicaLayout, type PlannedRegion } from './layout.ts';
import { replicasToReplace, repairKindOf } from './repair.ts';

/** True if a Region still has a replica on a store that is being emptied, or does not satisfy its placement rules. */
export function isRegionMisplaced(layout: ReplicaLayout, placed: PlannedRegion): boolean {
  return placed.copies.some(({ site }) => site.isLost) || !areAllRulesSatisfied(layout.fitOf(placed));
}

/** Why PD can do no more for a Region that is stuck. */
export function whyRegionIsStuck(
  layout: ReplicaLayout,
  placed: PlannedRegion,
  settings: ImportedSettings,
): Sentence {
  const { region, copies, works } = placed;
  const { id } = region;
  if (!hasPlannedLeader(placed)) return [works ? 'plan.no-leader' : 'plan.no-majority', id];
  const underfilledFit = layout
    .fitOf(placed)
    .fits.find((own) => !isRuleSatisfied(own) || own.replicas.some(({ site }) => site.isLost));
  const [lost] = underfilledFit === undefined ? [] : replicasToReplace(underfilledFit, settings);
  const neededRepair: RepairKind = underfilledFit === undefined ? 'surplus' : 'missing';
  const setting = settingThatBlocksRepair(
    lost === undefined ? neededRepair : repairKindOf(lost.site),
    settings,
  );
  if (setting !== null)
    return setting[0] === 'replica-schedule-limit' ? ['plan.no-limit'] : ['plan.switched-off', ...setting];
  const silent = idsOf(copies.filter(({ staysSilent }) => staysSilent).map(({ site }) => site));
  if (
    underfilledFit === undefined ||
    (lost === undefined && underfilledFit.replicas.length === underfilledFit.rule.count)
  )
    return silent.length > 0 ? ['plan.silent-replica', id, silent] : ['plan.no-store-fits', id];
  const { count, constraints = [], isolationLevel = '' } = underfilledFit.rule;
  const allowedStores = layout.sites.filter((site) => !site.isLost && meetsConstraints(site, constraints));
  if (allowedStores.length < count)
    return ['plan.few-stores', allowedStores.length, count, constraints.length > 0];
  // Name only stores that the placement rule would accept.
  const freeStores = allowedStores.filter((site) => !copies.some((copy) => copy.site === site));
  const fittingStores =
    lost === undefined
      ? storesToAdd(underfilledFit.rule, underfilledFit.replicas, freeStores)
      : storesToReplace(underfilledFit, lost, freeStores);
  const full = fittingStores.filter(({ isFull }) => isFull);
  if (full.length > 0) return ['plan.full', idsOf(full)];
  if (fittingStores.length > 0) return ['plan.reserved', idsOf(fittingStores)];
  return isolationLevel === '' ? ['plan.no-store-fits', id] : ['plan.isolation-level', isolationLevel, count];
}

import type { ImportedRegionCounts } from '../../model/imported-counts.ts';
import type { Frame, StoreRow } from '../../model/frame.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { simulatesRollingRestart, realRegionCountOf } from '../../scenario/document/imported.ts';

/** Helpers shared by the headline and the picture of an imported cluster, which count in the operator's real Regions. */

/**
 * Returns the total number of steps in an imported cluster's change: from the plan, or else the replicas that the leaving stores held. 0 if
 * nothing is to change.
 */
export function plannedStepCount(scenario: ScenarioDoc, { leaving }: ImportedRegionCounts): number {
  const { rehearsal, cluster } = scenario;
  if (rehearsal === undefined) return leaving.reduce((sum, { had }) => sum + had, 0);
  return simulatesRollingRestart(scenario) ? cluster.stores.length : rehearsal.replicas + rehearsal.dropped;
}

export function realRegionCount(scenario: ScenarioDoc, regions: ImportedRegionCounts['stopped']): number {
  return regions.reduce((sum, { id }) => sum + realRegionCountOf(scenario, id), 0);
}

export function upstreamStores({ stores }: Frame): readonly StoreRow[] {
  return stores.filter(({ cluster }) => cluster === 'upstream');
}

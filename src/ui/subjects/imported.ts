import type { ImportedRegionCounts } from '../../model/imported-counts.ts';
import type { Frame, StoreRow } from '../../model/frame.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import type { Outcome } from '../../model/outcome.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { simulatesRollingRestart, realRegionCountOf } from '../../scenario/document/imported.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import { sentenceCase } from '../strings/format.ts';
import { say } from '../strings/index.ts';

/** Helpers shared by the sentence and the picture of an imported cluster, which use the operator's real names and numbers. */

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

/** Returns a store's name by its real id (`store 11`), or `new store 2` for the second store without a real id. */
export function realStoreName({ cluster: { stores } }: ScenarioDoc, store: StoreId): string {
  const realId = stores[store - 1]?.realId;
  if (realId !== undefined) return say.map.storeName(realId);
  return say.imported.newStore(store - stores.slice(0, store).filter((each) => 'realId' in each).length);
}

export function realRegionName({ cluster }: ScenarioDoc, region: RegionId): string {
  const realId = cluster.regions?.[region - 1]?.realId;
  return realId === undefined ? say.imported.newRegion(region) : `Region ${realId}`;
}

/**
 * Replaces the simulated store and Region ids in a text with those of the imported cluster, if the document has any. The names are the same
 * in every language.
 */
export function withRealIds(words: string, scenario: ScenarioDoc): string {
  const { stores, regions = [] } = scenario.cluster;
  if (stores.every(({ realId }) => realId === undefined)) return words;
  return words.replaceAll(
    /\b(stores?|Store|Region)[ -](\d+(?:,\d+)*)\b/g,
    (whole, kind: string, list: string) => {
      const ids = list.split(',').map(Number);
      const [id = 0] = ids;
      if (kind === 'Region') return regions[0]?.realId === undefined ? whole : realRegionName(scenario, id);
      if (kind === 'stores' || ids.length > 1)
        return `${kind} ${ids.map((each) => stores[each - 1]?.realId ?? realStoreName(scenario, each)).join(', ')}`;
      if (id > LIMITS.stores) return whole;
      return kind === 'store' ? realStoreName(scenario, id) : sentenceCase(realStoreName(scenario, id));
    },
  );
}

/**
 * Returns the outcome with the imported cluster's real Region ids in its gaps. The outcome's sentences list bare ids, which `withRealIds`
 * cannot find.
 */
export function withRealRegions(outcome: Outcome, { cluster }: ScenarioDoc): Outcome {
  const gaps = outcome.service.gaps.map((gap) => ({
    ...gap,
    regions: gap.regions.map((id) => cluster.regions?.[id - 1]?.realId ?? id),
  }));
  return { ...outcome, service: { ...outcome.service, gaps } };
}

import type { RegionId, StoreId } from '../../model/ids.ts';
import type { ScenarioDoc } from './document.ts';
import { regionSpecOf, storeIdsOf } from './ids.ts';

/** True if the scenario was imported from a real cluster. */
export function isImportedScenario(scenario: ScenarioDoc | null): boolean {
  return scenario?.cluster.regions?.[0]?.realId !== undefined;
}

/** Returns how many real Regions a Region of the run represents. One that a split created counts as one. */
export function realRegionCountOf({ cluster }: ScenarioDoc, region: RegionId): number {
  return regionSpecOf(cluster, region)?.standsFor ?? 1;
}

/** The real replicas and leaders of each store before the run begins. */
export function initialStoreCounts({
  cluster,
}: ScenarioDoc): { id: StoreId; replicas: number; leaders: number }[] {
  const stores = new Map(storeIdsOf(cluster).map((id) => [id, { id, replicas: 0, leaders: 0 }]));
  for (const { voters, learners = [], leader, standsFor = 1 } of cluster.regions ?? [])
    for (const store of [...voters, ...learners].flatMap((id) => stores.get(id) ?? [])) {
      store.replicas += standsFor;
      if (store.id === leader) store.leaders += standsFor;
    }
  return [...stores.values()];
}

/** True if the plan that the scenario rehearses is a rolling restart. */
export function simulatesRollingRestart({ rehearsal, commands }: ScenarioDoc): boolean {
  return (
    rehearsal?.replicas === 0 &&
    rehearsal.dropped === 0 &&
    commands.some((command) => command.do === 'rollingRestart')
  );
}

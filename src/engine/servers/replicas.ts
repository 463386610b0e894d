import type { RegionId } from '../../model/ids.ts';
import type { World } from '../../sim/world.ts';
import { isStoreDeclaredFailed, pdOf } from './pd.ts';
import { hasDisk, isStore, storeActor, storeOf, storeProcess } from './stores.ts';

/**
 * The upstream Regions whose replicas do not all hold the same log and data right now. Replicas on lost disks or abandoned stores do not
 * count.
 */
export function regionsWithUnequalReplicas(world: World): readonly RegionId[] {
  const divergedRegions: RegionId[] = [];
  for (const { region } of pdOf(world).state.regions()) {
    const [first, ...others] = region.peers
      .filter(({ storeId }) => hasDisk(world.process(storeProcess(storeId, world))))
      .filter(({ storeId }) => !isStoreDeclaredFailed(storeProcess(storeId, world), world))
      .map(({ storeId }) => storeOf(world, storeId));
    if (first !== undefined && !others.every((other) => first.agreesWith(other, region.id)))
      divergedRegions.push(region.id);
  }
  return divergedRegions;
}

/** The sum of the applied indexes of a Region's replicas. */
export function sumOfAppliedIndexes(region: RegionId, world: World): number {
  return [...world.allProcesses()]
    .filter(isStore)
    .flatMap((process) => [...storeActor(process).replicas()])
    .reduce((sum, replica) => sum + (replica.region.id === region ? replica.appliedIndex : 0), 0);
}

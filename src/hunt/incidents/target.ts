import type { Rng } from '../../base/rng.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { pick } from '../random-draws.ts';
import { regionIdsOf, storeIdsOf } from '../../scenario/document/ids.ts';

/** The Region and stores at which random faults and operations are aimed. Most failures need two or three events in the same place. */
export interface FaultInjectionTarget {
  readonly scenario: ScenarioDoc;
  readonly region: RegionId;
  /** The store that is likely to lead the Region. A wrong guess may make a command impossible, which does no harm. */
  readonly leader: StoreId;
  /** The store that is chosen when a fault affects one store: the leader, or another store. */
  readonly victim: StoreId;
  readonly stores: readonly StoreId[];
  readonly rng: Rng;
}

/** Draws the Region and stores for an incident. The victim is one of the `preferred` processes, if any of those is a store. */
export function drawFaultInjectionTarget(
  scenario: ScenarioDoc,
  rng: Rng,
  region = regionIdsOf(scenario.cluster)[rng.between(1, scenario.cluster.splitKeys.length + 1) - 1] ?? 0,
  preferred: readonly string[] = [],
): FaultInjectionTarget {
  const stores = storeIdsOf(scenario.cluster);
  const index = regionIdsOf(scenario.cluster).indexOf(region);
  // Assume that the initial leaders were assigned to the stores round-robin.
  const leader = stores[(index < 0 ? region - 1 : index) % stores.length] ?? 0;
  const preferredStores = stores.filter((store) => preferred.includes(`store-${store}`));
  const victim = pick(preferredStores.length > 0 ? preferredStores : [leader, pick(stores, rng)], rng);
  return { scenario, region, leader, victim, stores, rng };
}

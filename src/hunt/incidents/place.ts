import type { Rng } from '../../base/rng.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { pick } from '../chance.ts';

/** Where an incident happens. Most failures need two or three things in one place. */
export interface Place {
  readonly scenario: ScenarioDoc;
  readonly region: RegionId;
  /** The store that is likely to lead the Region. A wrong guess makes a command impossible, and no more. */
  readonly leader: StoreId;
  /** The store that is hindered: the leader, or another one. */
  readonly victim: StoreId;
  readonly stores: readonly StoreId[];
  readonly rng: Rng;
}

/** The victim is one of the `preferred` processes, if there is a store among them. */
export function drawPlace(
  scenario: ScenarioDoc,
  rng: Rng,
  region = rng.between(1, scenario.cluster.splitKeys.length + 1),
  preferred: readonly string[] = [],
): Place {
  const stores = scenario.cluster.stores.map((_, i) => i + 1);
  // Regions are numbered from 1, and their first leaders are dealt to the stores in turn.
  const leader = 1 + ((region - 1) % stores.length);
  const named = stores.filter((store) => preferred.includes(`store-${store}`));
  const victim = pick(named.length > 0 ? named : [leader, pick(stores, rng)], rng);
  return { scenario, region, leader, victim, stores, rng };
}

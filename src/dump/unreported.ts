import { sum } from './lists.ts';
import type { Kind, Region, Store } from './read/reading.ts';

/** PD saves the replicas of a Region, but not its leader, size or load. After a restart it lacks these until the Region reports. */

interface Listed {
  readonly tikv: readonly Store[];
  readonly regions: readonly Region[];
  readonly whole: ReadonlySet<Kind>;
}

/** With a greater share of the leaders missing, the rest do not describe the cluster. */
const MISSING_SHARE = 0.1;

/** Each Region has one leader, and there are at least as many Regions as any one store has replicas. */
export function countTooFewLeaders(stores: readonly Store[]): boolean {
  const leaders = sum(stores, (store) => store.leaders ?? Infinity);
  return stores.some(({ replicas }) => leaders < (1 - MISSING_SHARE) * (replicas ?? 0));
}

export function lacksManyLeaders({ tikv, regions, whole }: Listed): boolean {
  if (!whole.has('region')) return whole.has('store') && countTooFewLeaders(tikv);
  return sum(regions, ({ leader }) => Number(leader === 0)) > Math.max(1, MISSING_SHARE * regions.length);
}

/** If so, no outage explains a missing leader. */
export function isEveryStoreUp({ tikv, whole }: Listed): boolean {
  return whole.has('store') && tikv.every(({ state, lacks }) => state === 'Up' && !lacks?.state);
}

import { sum } from './lists.ts';
import type { PastedContentKind, Region, Store } from './read/parsed-text.ts';

/** PD persists a Region's replicas, but not its leader, size or load. After a restart, PD lacks those until the Region reports again. */

interface Listed {
  readonly tikv: readonly Store[];
  readonly regions: readonly Region[];
  readonly whole: ReadonlySet<PastedContentKind>;
}

/** If a greater share of the leaders is missing, the known leaders do not represent the cluster. */
const MISSING_SHARE = 0.1;

/**
 * True if the stores count far fewer leaders than there must be Regions. Each Region has one leader, and there are at least as many Regions
 * as any one store has replicas.
 */
export function storesLackLeaders(stores: readonly Store[]): boolean {
  const leaders = sum(stores, (store) => store.leaders ?? Infinity);
  return stores.some(({ replicas }) => leaders < (1 - MISSING_SHARE) * (replicas ?? 0));
}

export function lacksManyLeaders({ tikv, regions, whole }: Listed): boolean {
  if (!whole.has('region')) return whole.has('store') && storesLackLeaders(tikv);
  return sum(regions, ({ leader }) => Number(leader === 0)) > Math.max(1, MISSING_SHARE * regions.length);
}

/** True if all TiKV stores are known to be Up, so that no outage explains a missing leader. */
export function isEveryStoreUp({ tikv, whole }: Listed): boolean {
  return whole.has('store') && tikv.every(({ state, lacks }) => state === 'Up' && !lacks?.state);
}

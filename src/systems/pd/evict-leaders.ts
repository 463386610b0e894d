import type { StoreId } from '../../model/ids.ts';
import { PRIORITY } from '../../model/operator-priority.ts';
import type { PdIdleReason } from '../../model/words/pd-idle.ts';
import type { Advice, ClusterInfo } from './cluster-info.ts';
import { canLead } from './cluster-info.ts';
import type { RegionRow } from './operators.ts';

/**
 * Proposes to transfer one leader off `store`. The leader chooses among the other replicas that can lead (pd:
 * pkg/schedule/schedulers/evict_leader.go).
 */
export function evictLeader(store: StoreId, info: ClusterInfo, pick: (count: number) => number): Advice {
  const ledRegions = info.regions.filter((row) => row.leaderStore === store);
  if (ledRegions.length === 0) return ['rest.no-leaders-left', store];
  // A running operator may depend on the stuck leader, so an eviction replaces that operator instead of waiting for it (tikv#17363).
  const idleRegions = ledRegions.filter(({ region }) => !info.busy(region.id, PRIORITY.urgent));
  const [busy] = ledRegions;
  if (idleRegions.length === 0 && busy !== undefined) return ['rest.busy', busy.region.id];
  const candidates = (row: RegionRow): StoreId[] =>
    row.region.peers.map((peer) => peer.storeId).filter((other) => canLead(info, row, other));
  const [row] = idleRegions.filter((each) => candidates(each).length > 0);
  if (row === undefined) return ['rest.no-heir', idleRegions[0]?.region.id ?? 0];
  const candidateStores = candidates(row);
  const to = candidateStores[pick(candidateStores.length)] ?? 0;
  return {
    kind: 'leader',
    region: row.region.id,
    step: { type: 'transfer-leader', toStore: to, candidates: candidateStores },
    says: ['operator.evict-leader', row.region.id, store],
  };
}

/** The slow score from which a store counts as slow. */
const SLOW_SCORE = 80;
/** The slow score at which a store's leaders are evicted, if it is the only slow store. */
const EVICT_SCORE = 100;

/** The store that evict-slow-store keeps free of leaders. */
export interface SlowStore {
  readonly store: StoreId;
  /** The time since which the store's slow score has been back at 1 (monotonic µs), or null while it is higher. */
  readonly recoveredSinceUs: number | null;
}

/**
 * Returns the store whose leaders are to be evicted, given the stores' slow scores, or null (pd:
 * pkg/schedule/schedulers/evict_slow_store.go).
 */
export function slowStoreAfter(
  before: SlowStore | null,
  { stores, config }: Pick<ClusterInfo, 'stores' | 'config'>,
  nowUs: number,
): SlowStore | null {
  if (before !== null) {
    const facts = stores.find(({ store }) => store === before.store);
    if (facts === undefined) return null;
    if (facts.slowScore > 1) return { store: before.store, recoveredSinceUs: null };
    const recoveredSinceUs = before.recoveredSinceUs ?? nowUs;
    return nowUs - recoveredSinceUs >= config.slowStoreRecoveryUs
      ? null
      : { store: before.store, recoveredSinceUs };
  }
  const slow = stores.filter(({ leaving, slowScore }) => !leaving && slowScore >= SLOW_SCORE);
  const [only] = slow;
  if (only === undefined || slow.length > 1 || only.slowScore < EVICT_SCORE) return null;
  return { store: only.store, recoveredSinceUs: null };
}

/**
 * Returns the store whose leaders are to be evicted because it shuts down, or null. PD takes one store at a time, and none while several
 * wait (pd: pkg/schedule/schedulers/evict_stopping_store.go).
 */
export function stoppingStoreAfter(before: StoreId | null, stopping: readonly StoreId[]): StoreId | null {
  if (before !== null && stopping.includes(before)) return before;
  return stopping.length === 1 ? (stopping[0] ?? null) : null;
}

export function whyNoSlowStore(info: ClusterInfo): PdIdleReason {
  const slow = info.stores.filter(({ leaving, slowScore }) => !leaving && slowScore >= SLOW_SCORE);
  return slow.length > 1 ? ['rest.several-slow-stores'] : ['rest.no-slow-store'];
}

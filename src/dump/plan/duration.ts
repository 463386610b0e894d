import { DEFAULT_CONFIG } from '../../scenario/document/defaults.ts';
import { MIB } from '../../model/settings/setting.ts';
import { maxBy, idsOf, sum } from '../lists.ts';
import { minMoveMsUnderStoreLimits } from '../store-limit.ts';
import { SECOND } from '../time.ts';
import type { ReplicaLayout } from './layout.ts';
import type { PlannedStore } from './planned-store.ts';

/** A lower bound on the time that a change takes, and the limit that sets it. */
export interface MinDuration {
  readonly ms: number;
  readonly limit: 'add-peer' | 'remove-peer' | 'snapshot-rate' | 'schedule-limit' | 'restart' | 'none';
  /**
   * The stores whose limit determines the minimum duration. If that is a store limit, `perMinute` is how many replicas per minute they
   * allow together.
   */
  readonly stores: readonly number[];
  readonly perMinute: number;
}

/** TiKV's default `snap-io-max-bytes-per-sec`, in MiB. No output of PD includes the real setting. */
export const SNAPSHOT_MIB_PER_S = DEFAULT_CONFIG.store.snapshotBytesPerS / MIB;

export const NO_MIN_DURATION: MinDuration = { ms: 0, limit: 'none', stores: [], perMinute: 0 };

/**
 * Returns the minimum time of a plan's replica moves. `inSnapshot` is the ratio of snapshot size to PD's Region size, and `atOnce` is how
 * many operators PD runs at a time.
 */
export function minMoveDuration(layout: ReplicaLayout, inSnapshot: number, atOnce: number): MinDuration {
  const { sites, reasons, largestMib } = layout;
  const stayingStores = sites.filter(({ isLost }) => !isLost);
  const sendingMs = (mib: number, stores: number): number =>
    mib <= 0 ? 0 : (SECOND * mib * inSnapshot) / (stores * SNAPSHOT_MIB_PER_S);
  // The snapshot rate limits receiving too (tikv: components/raftstore/src/store/snap.rs).
  const receiveBounds = (targets: readonly PlannedStore[], cost: number, mib: number): MinDuration[] => [
    byStoreLimit('add-peer', targets, cost),
    {
      ...NO_MIN_DURATION,
      limit: 'snapshot-rate',
      stores: idsOf(targets),
      ms: sendingMs(mib, targets.length),
    },
  ];
  const demands = [...layout.demands.values()];
  const allMib = sum(sites, ({ gets }) => gets.mib);
  const bounds: MinDuration[] = [
    // Replicas that can move only to certain stores move no faster than the store limits of those stores allow.
    ...[
      ...demands.map((demand) => demand.sites),
      new Set(demands.flatMap((demand) => [...demand.sites])),
    ].flatMap((group) => {
      const demandsInGroup = demands.filter((demand) => demand.sites.isSubsetOf(group));
      return receiveBounds(
        [...group],
        sum(demandsInGroup, ({ cost }) => cost),
        sum(demandsInGroup, ({ mib }) => mib),
      );
    }),
    // Rebalancing ends only when each store has its share of the replicas, so every store's own limits bound the duration.
    ...(reasons.has('balance') ? stayingStores : []).flatMap((site) => [
      ...receiveBounds([site], site.gets.cost - site.gives.cost, site.gets.mib - site.gives.mib),
      byStoreLimit('remove-peer', [site], site.gives.cost - site.gets.cost),
    ]),
    // A store that is being emptied must remove all its replicas at the rate of its own store limit. For the other stores, PD can choose
    // among several.
    ...sites
      .filter(({ isLost }) => isLost)
      .map((site) => byStoreLimit('remove-peer', [site], site.gives.cost)),
    byStoreLimit(
      'remove-peer',
      stayingStores,
      sum(stayingStores, ({ gives }) => gives.cost),
    ),
    {
      ...NO_MIN_DURATION,
      limit: 'snapshot-rate',
      ms: Math.max(sendingMs(largestMib, 1), sendingMs(allMib, sites.filter(({ isDead }) => !isDead).length)),
    },
    { ...NO_MIN_DURATION, limit: 'schedule-limit', ms: sendingMs(allMib, atOnce) },
  ];
  return maxBy([NO_MIN_DURATION, ...bounds], ({ ms }) => ms) ?? NO_MIN_DURATION;
}

function byStoreLimit(
  limit: 'add-peer' | 'remove-peer',
  sites: readonly PlannedStore[],
  cost: number,
): MinDuration {
  const limits = sites.map((site) => (limit === 'add-peer' ? site.addLimit : site.removeLimit));
  return {
    limit,
    stores: idsOf(sites),
    perMinute: sum(limits, Number),
    ms: minMoveMsUnderStoreLimits(cost, limits),
  };
}

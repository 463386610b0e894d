import { DEFAULT_CONFIG } from '../../scenario/document/defaults.ts';
import { MIB } from '../../model/settings/setting.ts';
import { highest, idsOf, sum } from '../lists.ts';
import { MINUTE, SECOND } from '../time.ts';
import type { Layout, Site } from './layout.ts';

/** A time that the change cannot beat, and the limit that sets it. */
export interface Bound {
  readonly ms: number;
  readonly limit: 'add-peer' | 'remove-peer' | 'snapshot-rate' | 'schedule-limit' | 'restart' | 'none';
  /** Of a store limit: the stores at that limit, and the replicas a minute that they allow together. */
  readonly stores: readonly number[];
  readonly perMinute: number;
}

/** TiKV's `snap-io-max-bytes-per-sec`, which no answer of PD has. */
export const SNAPSHOT_MIB_PER_S = DEFAULT_CONFIG.store.snapshotBytesPerS / MIB;

export const NO_BOUND: Bound = { ms: 0, limit: 'none', stores: [], perMinute: 0 };

/** `onDisk`: bytes in files for each byte that PD counts. `atOnce`: the operators that PD runs at a time. */
export function leastTime(layout: Layout, onDisk: number, atOnce: number): Bound {
  const { sites, demands, reasons, largestMib } = layout;
  const isBalanced = reasons.has('balance');
  const staying = sites.filter(({ isLost }) => !isLost);
  const sendingMs = (mib: number, senders: number): number =>
    (SECOND * mib * onDisk) / (senders * SNAPSHOT_MIB_PER_S);
  const allMib = sum(sites, ({ gets }) => gets.mib);
  const bounds: Bound[] = [
    // Whatever can go only to some stores has to pass their limits.
    ...[
      ...demands.values(),
      { sites: new Set([...demands.values()].flatMap((demand) => [...demand.sites])) },
    ].map((group) => {
      const within = [...demands.values()].filter((demand) =>
        [...demand.sites].every((site) => group.sites.has(site)),
      );
      return byStoreLimit(
        'add-peer',
        [...group.sites],
        sum(within, ({ cost }) => cost),
      );
    }),
    // Balancing ends only when each store has its share.
    ...(isBalanced ? staying : []).flatMap((site) => [
      byStoreLimit('add-peer', [site], site.gets.cost - site.gives.cost),
      byStoreLimit('remove-peer', [site], site.gives.cost - site.gets.cost),
    ]),
    // PD lifts the limit on removals for a store that leaves.
    byStoreLimit(
      'remove-peer',
      staying,
      sum(staying, ({ gives }) => gives.cost),
    ),
    {
      ...NO_BOUND,
      limit: 'snapshot-rate',
      ms: Math.max(sendingMs(largestMib, 1), sendingMs(allMib, sites.filter(({ isDead }) => !isDead).length)),
    },
    { ...NO_BOUND, limit: 'schedule-limit', ms: sendingMs(allMib, atOnce) },
  ];
  return highest([NO_BOUND, ...bounds], ({ ms }) => ms) ?? NO_BOUND;
}

/** A store's bucket is full at first: it holds a second's worth, and at least one Region. */
function byStoreLimit(limit: 'add-peer' | 'remove-peer', sites: readonly Site[], cost: number): Bound {
  const limits = sites.map((site) => (limit === 'add-peer' ? site.addLimit : site.removeLimit));
  const perMinute = sum(limits, Number);
  const atOnce = sum(limits, (each) => Math.max(1, each / 60));
  return {
    limit,
    stores: idsOf(sites),
    perMinute,
    ms: perMinute === 0 ? 0 : Math.max(0, (MINUTE * (cost - atOnce)) / perMinute),
  };
}

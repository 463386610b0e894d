import type { Rng } from '../../base/rng.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { ClusterSpec, StoreSpec } from '../../scenario/document/document.ts';
import { FOUR_ZONES } from '../../scenario/library/story.ts';
import { pick } from '../random-draws.ts';
import { randomlyIncludedFields } from './random-fields.ts';
import type { RandomScenarioOutline } from './outlines.ts';

export const ZONES = ['az-1', 'az-2', 'az-3'] as const;

/** The candidate split keys for each kind of data, in key order: all raw keys sort before all tables. */
const SPLIT_KEY_CANDIDATES = {
  raw: ['c', 'g', 'k', 'n', 'r', 't', 'w'],
  bank: ['t1_r0', 't1_r2', 't1_r4', 't1_r7'],
  lists: ['t2_r0', 't2_r2000000'],
  tables: ['t3_r0', 't3_r6', 't998_r0'],
} as const;

/** Draws a random cluster's stores, Regions, PD and clients. */
export function drawCluster({ data }: RandomScenarioOutline, rng: Rng): Partial<ClusterSpec> {
  const count = pick([3, 3, 4, 4, 5, 6], rng);
  const replicas = count >= 5 && rng.chance(1, 2) ? 5 : pick([3, 3, 3, 3, 3, 3, 3, 1], rng);
  const hasHosts = rng.chance(1, 6);
  const isUneven = rng.chance(1, 6);
  const stores = Array.from({ length: count }, (_, i): StoreSpec => ({
    az: ZONES[i % ZONES.length] ?? ZONES[0],
    ...(hasHosts && { labels: { host: `h${i + 1}` } }),
    ...(isUneven && unevenStore(rng)),
  }));
  const splitKeyOneIn = pick([2, 4, 4], rng);
  const splitKeys = data.flatMap((kind) =>
    SPLIT_KEY_CANDIDATES[kind].filter(() => rng.chance(1, splitKeyOneIn)),
  );
  return {
    azs: FOUR_ZONES,
    stores: rng.chance(1, 6) ? [...stores, { az: pick(ZONES, rng), learners: true }] : stores,
    replicas,
    splitKeys,
    pd: { az: 'az-1', otherAzs: rng.chance(1, 2) ? ['az-2', 'az-3'] : [] },
    etcd: rng.chance(1, 4) ? { az: pick(ZONES, rng) } : null,
    clientAz: pick(ZONES, rng),
    clients: pick([1, 1, 2, 3], rng),
    ...randomlyIncludedFields(8, rng, { leaderAz: pick(ZONES, rng) }),
    ...randomlyIncludedFields(8, rng, {
      distances: [{ between: ['az-1', 'az-3'], roundTripUs: pick([8, 30], rng) * US_PER_MS }],
    }),
    ...(hasHosts && { placement: { locationLabels: ['zone', 'host'], isolationLevel: 'host' } }),
  };
}

function unevenStore(rng: Rng): Partial<StoreSpec> {
  return {
    disk: {
      capacityMib: pick([200, 2_000], rng) * 1_024,
      otherMib: pick([0, 50], rng) * 1_024,
      ratio: pick([0.5, 1], rng),
    },
    regionWeight: pick([1, 1, 3], rng),
    limits: { addPeer: pick([60, 600], rng), removePeer: pick([60, 600], rng) },
  };
}

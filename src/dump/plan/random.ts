import { Rng } from '../../base/rng.ts';
import {
  pdCtlOutput,
  type SyntheticRegion,
  pdCtlRegionOutput,
  encodedTidbRowKey,
  type SyntheticCluster,
  type SyntheticStore,
  pdCtlStoreOutput,
} from '../synthetic-cluster.ts';
import { sum } from '../lists.ts';

/**
 * Returns a random cluster as pd-ctl prints it, and a change to it, for the benchmark and the tests that compare predictions with
 * simulations. Zones differ in size, stores in load, and Regions in size. Some clusters have TiFlash, a dead store or misplaced replicas.
 * With `isUneven`, the cluster also has lagging or down replicas, and unequal disks, weights and limits.
 */
export function randomClusterAndChange(
  regionCount: number,
  seed: number,
  isUneven = false,
): { readonly text: string; readonly plan: string } {
  const rng = Rng.fromSeed(seed);
  const pickRandom = <T>(items: readonly T[], otherwise: T): T =>
    items[rng.below(Math.max(1, items.length))] ?? otherwise;
  let lastId = 0;
  const nextId = (): number => {
    lastId += rng.between(1, 3);
    return lastId;
  };
  const zones = Array.from({ length: rng.between(3, 4) }, () =>
    Array.from({ length: rng.between(2, 4) }, nextId),
  );
  const tikvIds = zones.flat();
  const tiflashIds = rng.chance(1, 4) ? [lastId + 1, lastId + 2] : [];
  const deadStoreId = rng.chance(1, 6) ? pickRandom(zones[2] ?? [], 0) : 0;
  const stores: SyntheticStore[] = [
    ...zones.flatMap((ids, zone) =>
      ids.map((id) => ({
        id,
        labels: { zone: `z${zone}`, host: `h${id}` },
        state: id === deadStoreId ? 'Down' : 'Up',
      })),
    ),
    ...tiflashIds.map((id) => ({ id, labels: { engine: 'tiflash' } })),
  ];
  const isMisplacing = rng.chance(1, 3);
  const regionMibMax = pickRandom([96, 140, 256], 96);
  const regions = Array.from({ length: regionCount }, (_, i): SyntheticRegion => {
    const skippedZone = zones.length === 3 ? -1 : rng.below(4);
    const spreadStoreIds = zones
      .filter((__, zone) => zone !== skippedZone)
      .map((ids) => ids[Math.min(rng.below(ids.length), rng.below(ids.length + 2))] ?? 0);
    const voters =
      isMisplacing && rng.chance(1, 20)
        ? [...(zones[0] ?? []).slice(0, 2), spreadStoreIds.at(-1) ?? 0]
        : spreadStoreIds;
    return {
      id: 100 + i,
      voters,
      leader: pickRandom(
        voters.filter((id) => id !== deadStoreId),
        0,
      ),
      learners: tiflashIds.length > 0 && i >= regionCount / 2 ? [pickRandom(tiflashIds, 0)] : [],
      start: i === 0 ? '' : encodedTidbRowKey(100 + i),
      mib: rng.chance(1, 8) ? 1 : rng.between(2, regionMibMax),
      written: rng.below(50_000),
    };
  });
  const limit = (): number => (isUneven ? pickRandom([10, 15, 60, 200], 15) : 15 + 45 * (seed % 2));
  const config = {
    schedule: {
      'store-limit': Object.fromEntries(
        stores.map(({ id }) => [id, { 'add-peer': limit(), 'remove-peer': limit() }]),
      ),
    },
    replication: {
      'max-replicas': 3,
      'location-labels': 'zone,host',
      'isolation-level': rng.chance(1, 3) ? 'host' : '',
    },
  };
  const [first, second] = zones.map((ids) => pickRandom(ids, 0));
  const plans = [
    `remove ${pickRandom(
      tikvIds.filter((id) => id !== deadStoreId && !(zones[2]?.includes(id) === true && deadStoreId !== 0)),
      0,
    )}`,
    `remove ${first} ${second}`,
    `add ${rng.between(1, 3)}`,
    'add zone=west',
    'replicas 5',
    `remove ${first}; add 1 zone=z0`,
    tiflashIds.length > 0 ? `remove ${tiflashIds[0]}` : 'replicas 1',
    zones.length > 3 && deadStoreId === 0 ? 'remove zone=z1' : `remove ${second}; limit 200`,
    'restart 20s',
  ];
  const plan = plans[seed % plans.length] ?? '';
  // On small disks PD never stops balancing, so small disks are used only for changes that add no store.
  const isTight = isUneven && !plan.includes('add') && rng.chance(1, 2);
  const syntheticCluster = isUneven
    ? withUnequalDisks(withLaggingPeers({ stores, regions }, rng), isTight, rng)
    : { stores, regions };
  const text =
    pdCtlStoreOutput(syntheticCluster) +
    pdCtlRegionOutput(syntheticCluster) +
    pdCtlOutput('config show', config);
  return { text, plan };
}

/** Gives one Region in ten a follower that lags or is down, unless the Region already has a replica on a dead store. */
function withLaggingPeers({ stores, regions }: SyntheticCluster, rng: Rng): SyntheticCluster {
  const deadStoreId = stores.find(({ state }) => state === 'Down')?.id ?? 0;
  return {
    stores,
    regions: regions.map((region) => {
      const follower = region.voters.filter((id) => id !== region.leader).slice(-1);
      if (region.voters.includes(deadStoreId) || !rng.chance(1, 10)) return region;
      return { ...region, [rng.chance(1, 2) ? 'pending' : 'down']: follower };
    }),
  };
}

/** Makes the stores differ in capacity, compression, foreign files and weight. With `isTight`, a change may fill some disks. */
function withUnequalDisks(
  { stores, regions }: SyntheticCluster,
  isTight: boolean,
  rng: Rng,
): SyntheticCluster {
  const pickRandom = (values: readonly number[]): number => values[rng.below(values.length)] ?? 1;
  const baseMib = isTight ? 0 : 300 * 1_024;
  const averageMib = (3 * sum(regions, ({ mib = 0 }) => mib)) / stores.length;
  return {
    regions,
    stores: stores.map((store) => {
      const heldMib = sum(regions, ({ voters, learners = [], mib = 0 }) =>
        [...voters, ...learners].includes(store.id) ? mib : 0,
      );
      const usedMib = Math.round(heldMib * pickRandom([0.3, 0.5, 0.5, 0.9, 1.5]));
      const otherMib = Math.round(averageMib * pickRandom([0, 0, 0.5, 2]));
      const freeMib = Math.round((baseMib + averageMib) * pickRandom([0.5, 1, 1, 4]));
      const status = {
        capacity: `${usedMib + otherMib + freeMib}MiB`,
        available: `${freeMib}MiB`,
        used_size: `${usedMib}MiB`,
        region_weight: pickRandom([1, 1, 1, 2]),
      };
      return { ...store, status };
    }),
  };
}

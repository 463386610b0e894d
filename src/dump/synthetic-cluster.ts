import { Rng } from '../base/rng.ts';
import { sum, unique } from './lists.ts';
import type { Region } from './read/parsed-text.ts';

/** Writes invented clusters as pd-ctl prints them: for the example on the page, the benchmark and tests. */

export interface SyntheticStore {
  readonly id: number;
  readonly labels?: Readonly<Record<string, string>>;
  readonly state?: string;
  /** Fields of the store's status, which override those counted from the Regions. */
  readonly status?: object;
}

export type SyntheticRegion = Pick<Region, 'id' | 'voters'> & Partial<Region>;

export interface SyntheticCluster {
  readonly stores: readonly SyntheticStore[];
  /** The Regions in key order. A Region without its own `end` ends where the next begins. */
  readonly regions: readonly SyntheticRegion[];
}

/** The memcomparable form of a key in hexadecimal. */
export function encodeHexKey(hex: string): string {
  return hex.length >= 16
    ? `${hex.slice(0, 16)}ff${encodeHexKey(hex.slice(16))}`
    : hex.padEnd(16, '0') + (0xf7 + hex.length / 2).toString(16);
}

/** Returns the encoded key of a TiDB table's row, or of the table's start if `row` is 0. */
export function encodedTidbRowKey(table: number, row = 0): string {
  const encodeSignedHex = (value: number): string => `8${value.toString(16).padStart(15, '0')}`;
  return encodeHexKey(`74${encodeSignedHex(table)}${row === 0 ? '' : `5f72${encodeSignedHex(row)}`}`);
}

export const pdCtlOutput = (command: string, value: unknown): string =>
  `» ${command}\n${JSON.stringify(value, null, 2)}\n`;

export function pdCtlStoreOutput({ stores, regions }: SyntheticCluster): string {
  const storeEntries = stores.map(({ id, labels = {}, state = 'Up', status }) => {
    const regionsOnStore = regions.filter(
      ({ voters, learners }) => voters.includes(id) || learners?.includes(id),
    );
    const storeMib = sum(regionsOnStore, (region) => region.mib ?? 96);
    const ledRegions = regionsOnStore.filter(({ voters, leader = voters[0] }) => leader === id);
    return {
      store: {
        id,
        address: `tikv-${id}.db.example:20160`,
        labels: Object.entries(labels).map(([key, value]) => ({ key, value })),
        version: '7.5.2',
        state_name: state,
      },
      status: {
        capacity: '2TiB',
        available: '1.4TiB',
        last_heartbeat_ts: '2025-03-04T10:00:00Z',
        leader_count: ledRegions.length,
        leader_size: sum(ledRegions, (region) => region.mib ?? 96),
        region_count: regionsOnStore.length,
        region_size: storeMib,
        region_weight: 1,
        used_size: `${storeMib / 2}MiB`,
        ...status,
      },
    };
  });
  return pdCtlOutput('store', { count: storeEntries.length, stores: storeEntries });
}

export function pdCtlRegionOutput(
  { regions }: Pick<SyntheticCluster, 'regions'>,
  command = 'region',
): string {
  const regionEntries = regions.map(
    ({ id, voters, learners = [], leader = voters[0], mib = 96, ...rest }, i) => {
      const { outgoing = [] } = rest;
      const roleOf = (store: number): string => {
        if (learners.includes(store)) return 'Learner';
        if (!voters.includes(store)) return 'DemotingVoter';
        return outgoing.length === 0 || outgoing.includes(store) ? 'Voter' : 'IncomingVoter';
      };
      const peer = (store: number) => ({ id: id * 1_000 + store, store_id: store, role_name: roleOf(store) });
      return {
        id,
        start_key: (rest.start ?? '').toUpperCase(),
        end_key: (rest.end ?? regions[i + 1]?.start ?? '').toUpperCase(),
        epoch: { conf_ver: 5, version: rest.version ?? 9 },
        peers: unique([...voters, ...outgoing, ...learners]).map(peer),
        leader: leader ? peer(leader) : { role_name: 'Voter' },
        pending_peers: rest.pending?.map(peer),
        down_peers: rest.down?.map((store) => ({ down_seconds: 700, peer: peer(store) })),
        written_bytes: rest.written ?? 0,
        read_bytes: rest.read ?? 0,
        approximate_size: mib,
        approximate_keys: rest.keys ?? (mib - 1) * 5_000,
      };
    },
  );
  return pdCtlOutput(command, { count: regionEntries.length, regions: regionEntries });
}

/**
 * Returns a random cluster of nine stores in three zones, with skewed leaders and load. About one Region in fifty has two voters in one
 * zone.
 */
export function randomSyntheticCluster(count: number, seed: number): SyntheticCluster {
  const rng = Rng.fromSeed(seed);
  const skewedRandom = (): number => Math.min(rng.below(3), rng.below(4));
  const stores = Array.from({ length: 9 }, (_, i) => ({
    id: i + 11,
    labels: { zone: `site-${Math.floor(i / 3)}` },
  }));
  const regions = Array.from({ length: count }, (_, i): SyntheticRegion => {
    const voters = rng.chance(1, 50)
      ? [14, 15, 17 + skewedRandom()]
      : [11, 14, 17].map((first) => first + skewedRandom());
    const randomTraffic = (): number => rng.below(rng.chance(1, 200) ? 5_000_000 : 50_000);
    return {
      id: 100 + i,
      voters,
      leader: voters[skewedRandom()] ?? 0,
      written: randomTraffic(),
      read: randomTraffic(),
      start: i === 0 ? '' : encodedTidbRowKey(100 + Math.floor(i / 4), (i % 4) * 250_000),
      mib: rng.chance(1, 4) ? 1 : rng.between(2, 140),
    };
  });
  return { stores, regions };
}

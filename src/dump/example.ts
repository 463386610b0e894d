import { pdCtlOutput, pdCtlRegionOutput, encodedTidbRowKey, pdCtlStoreOutput } from './synthetic-cluster.ts';
import type { SyntheticCluster } from './synthetic-cluster.ts';

/** A small example cluster with one of each common problem. */
export const EXAMPLE_CLUSTER: SyntheticCluster = {
  stores: ['east', 'east', 'north', 'north', 'west', 'west'].map((zone, i) => ({
    id: i + 1,
    labels: { zone, host: `machine-${i + 1}` },
    state: i === 5 ? 'Offline' : 'Up',
  })),
  regions: [
    { id: 40, voters: [1, 3, 5], mib: 30, read: 6_000_000 },
    { id: 44, start: encodedTidbRowKey(104), voters: [2, 4, 5], mib: 1 },
    { id: 48, start: encodedTidbRowKey(106), voters: [1, 4, 6], mib: 1 },
    { id: 52, start: encodedTidbRowKey(108), voters: [3, 1, 5], written: 90_000_000, read: 30_000_000 },
    { id: 56, start: encodedTidbRowKey(108, 700_000), voters: [3, 1, 5], mib: 6, written: 40_000_000 },
    { id: 60, start: encodedTidbRowKey(110), voters: [3, 4, 2], written: 4_000_000 },
    { id: 64, start: encodedTidbRowKey(112), voters: [5, 2, 4], mib: 1, pending: [4] },
    { id: 68, start: encodedTidbRowKey(114), voters: [4, 2, 5], written: 20_000_000, read: 10_000_000 },
  ],
};

export function examplePdCtlOutput(): string {
  return [
    pdCtlStoreOutput(EXAMPLE_CLUSTER),
    pdCtlRegionOutput(EXAMPLE_CLUSTER),
    pdCtlOutput('config show', {
      replication: { 'location-labels': 'zone,host', 'max-replicas': 3 },
      schedule: {
        'enable-cross-table-merge': 'false',
        'max-merge-region-size': 20,
        'merge-schedule-limit': 8,
      },
    }),
    pdCtlOutput('scheduler show', ['balance-leader-scheduler', 'balance-region-scheduler']),
  ].join('\n');
}

import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { DEFAULT_MIXED } from '../workloads/mixed.ts';
import { FOUR_ZONES, defineStory, STORY_CONFIG, OPTIMISTIC_BANK } from './story.ts';

/** When the workload ends. By then the random fault injector (nemesis) has injected its faults, and healed them all. */
const LOAD_END_US = 30 * US_PER_S;

/**
 * The story for sweeps with a nemesis, which adds the splits, merges and moves. It has four stores for three replicas, so a replica can
 * always move.
 */
export const nemesisTikvStory = defineStory({
  id: 'nemesis-tikv',
  title: 'Playground: TiKV and CDC',
  shows:
    'Raw operations and transactions run on four stores. When you run raftide sweep with --nemesis, each seed injects random splits, merges, moves, ' +
    'crashes, partitions and stalls, and then heals the faults. In the end, the clusters must match, with no money lost. The ' +
    'downstream cluster rejects writes from a capture that has lost its lease (R-FENCE). TiKV-CDC has no such rule, and would fail on ' +
    'some seeds.',
  cluster: {
    azs: FOUR_ZONES,
    stores: [{ az: 'az-1' }, { az: 'az-2' }, { az: 'az-3' }, { az: 'az-3' }],
    // The accounts have two Regions of their own, after all raw keys; a merge may put both on one Region.
    splitKeys: ['g', 'n', 't', 't1_r0', 't1_r4'],
    // PD has three members, so that its leader may fail and the others elect a new one.
    pd: { az: 'az-1', otherAzs: ['az-2', 'az-3'] },
    etcd: null,
    captures: [{ az: 'az-1' }, { az: 'az-2' }],
    recovery: { stores: 1, replicas: 1, az: 'dr' },
    changefeeds: [{ id: 'cf-1', atUs: 0, startKey: '', endKey: '', spans: 2 }],
  },
  config: STORY_CONFIG,
  // Switch on R-FENCE, since only TiKV is under test here. Without it a capture can write after its lease has ended, a known flaw that the
  // story `zombie-writer` shows.
  rules: { off: [], on: ['R-FENCE'] },
  workload: [
    {
      ...DEFAULT_MIXED,
      kind: 'mixed',
      id: 'load',
      threads: 4,
      keys: 48,
      endAtUs: LOAD_END_US,
      thinkUs: 150 * US_PER_MS,
      readPercent: 40,
      deletePercent: 10,
      valueBytes: 64,
    },
    {
      ...OPTIMISTIC_BANK,
      kind: 'bank',
      id: 'bank',
      threads: 3,
      accounts: 8,
      endAtUs: LOAD_END_US,
      thinkUs: 250 * US_PER_MS,
      // The lock TTL is ten times shorter, like all timers: a dead client's locks are cleaned up after a third of a second.
      lockTtlMs: 300,
    },
  ],
  beats: [
    {
      id: 'calm',
      on: { at: 0 },
      caption:
        'Four threads put, get and delete keys, and three move money between accounts. Nothing is wrong yet: break something, and heal it.',
      tryNext: 'kill process=store-2',
    },
    {
      id: 'flowing',
      on: { kind: 'client.acked', nth: 100 },
      caption: 'A hundred operations have completed. Split a Region, or move a replica to the fourth store.',
      tryNext: 'splitRegion region=2',
    },
    {
      id: 'finished',
      on: { kind: 'workload.finished', nth: 1 },
      caption:
        'The workload has finished. Whatever faults occurred, every change must now reach the downstream cluster.',
    },
  ],
  untilUs: 60 * US_PER_S,
  stopWhenDrained: true,
});

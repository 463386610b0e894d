import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { DEFAULT_YCSB } from '../workloads/ycsb.ts';
import { RAWKV_CASE_CHANGEFEED, RAWKV_CASE_CONFIG, THREE_STORES } from './matrix.ts';
import { defineStory } from './story.ts';

/** The scenario with the workload that the RawKV CDC prototype was measured with, slowed to a pace that the page can follow. */
export const ycsbAStory = defineStory({
  id: 'ycsb-a',
  title: 'YCSB A: half reads, half updates',
  shows:
    'Sixteen threads read and update 500 records of 1 KB with a Zipfian skew, while a capture replicates every update to the ' +
    'downstream cluster. The page compares p99 latency and cross-AZ traffic with a run without CDC.',
  cluster: { ...THREE_STORES, splitKeys: ['user3', 'user5', 'user7'], changefeeds: [RAWKV_CASE_CHANGEFEED] },
  config: RAWKV_CASE_CONFIG,
  workload: [
    {
      ...DEFAULT_YCSB,
      kind: 'ycsb',
      id: 'ycsb',
      records: 500,
      startAtUs: 600 * US_PER_MS,
      endAtUs: 8 * US_PER_S,
      targetOpsPerS: 400,
    },
  ],
  beats: [
    { id: 'load', on: { at: 0 }, caption: 'The load phase writes every record once.' },
    {
      id: 'mix',
      on: { kind: 'client.acked', nth: 520 },
      caption:
        'Now half of the operations are reads and half are updates. The hottest of the 500 records gets 4% of them: watch its Region.',
    },
    {
      id: 'finished',
      on: { kind: 'workload.finished', nth: 1 },
      caption: 'The last operation has completed. The capture is still sending the remaining changes.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'Both clusters have the same records. How much did replication slow down the writes?',
    },
  ],
  untilUs: 15 * US_PER_S,
  stopWhenDrained: true,
  rate: 0.1,
});

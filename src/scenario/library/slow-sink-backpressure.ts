import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { CONFIG_WITHOUT_SAFE_INTERVAL, CDC_CLUSTER, mixedTraffic } from './cdc-cluster.ts';
import { defineStory } from './story.ts';

/** The story of tiflow#4055: where rows queue up when a target is slow, and why none of them may wait for a resolved ts. */
export const slowSinkBackpressureStory = defineStory({
  id: 'slow-sink-backpressure',
  title: 'Backpressure from a slow Kafka broker',
  shows:
    'Kafka becomes slow. Rows fill the capture’s sink, then its sorter, then the stores’ memory, each up to its quota. In the end a store drops its ' +
    'subscriptions with Congested, and the captures scan again later. That quota is shared, so the second changefeed falls behind too.',
  seed: 10,
  cluster: {
    ...CDC_CLUSTER,
    changefeeds: [
      {
        id: 'cf-queue',
        atUs: 0,
        startKey: '',
        endKey: '',
        spans: 1,
        sink: 'kafka://kafka-1:9092/changes?protocol=open-protocol',
      },
      { id: 'cf-copy', atUs: 0, startKey: '', endKey: '', spans: 1 },
    ],
  },
  config: {
    ...CONFIG_WITHOUT_SAFE_INTERVAL,
    cdc: { ...CONFIG_WITHOUT_SAFE_INTERVAL.cdc, sinkMemoryQuotaBytes: 6_000, streamWindowBytes: 2_000 },
    ticdc: { ...CONFIG_WITHOUT_SAFE_INTERVAL.ticdc, memoryQuotaBytes: 2_000 },
  },
  workload: [mixedTraffic({ threads: 6, endAtUs: 8 * US_PER_S })],
  commands: [
    {
      at: 2 * US_PER_S,
      do: 'fault',
      id: 'slow',
      fault: 'slow-disk',
      with: { process: 'kafka-1', addUs: 1_500 * US_PER_MS },
    },
    { at: 7 * US_PER_S, do: 'heal', id: 'slow' },
  ],
  beats: [
    { id: 'start', on: { at: 0 }, caption: 'Two changefeeds replicate the writes, one of them to Kafka.' },
    {
      id: 'slow',
      on: { at: 2 * US_PER_S },
      caption: 'The broker’s disk becomes slow: each batch takes a second and a half.',
    },
    {
      id: 'sink',
      on: { kind: 'sink.memory', nth: 8 },
      caption: 'Rows wait in the sink. When its quota is full, the next ones stay in the sorter.',
    },
    {
      id: 'store',
      on: { kind: 'cdc.sink-memory', nth: 4 },
      caption:
        'The sorter is full too. The capture stops receiving for this changefeed, and the stores buffer what they cannot send.',
    },
    {
      id: 'congested',
      on: { kind: 'cdc.error', nth: 1 },
      caption:
        'A store’s quota is exhausted. It ends every subscription to the Region with Congested, including the second changefeed’s, and both must rescan.',
    },
    {
      id: 'healed',
      on: { at: 7 * US_PER_S },
      caption: 'Kafka has recovered, and the backlog drains.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'Nothing was lost, and every buffer stayed within its quota.',
    },
  ],
  untilUs: 20 * US_PER_S,
  stopWhenDrained: true,
  rate: 0.3,
});

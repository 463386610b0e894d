import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { CONFIG_WITHOUT_SAFE_INTERVAL, CDC_CLUSTER, mixedTraffic } from './cdc-cluster.ts';
import { defineStory } from './story.ts';

/** A story in which every stage between apply and the downstream cluster is slow enough for races to happen. */
export const busyChangefeedStory = defineStory({
  id: 'busy-feed',
  title: 'A changefeed starts under load',
  shows:
    'A changefeed starts under load while the apply loop, the CDC endpoint and the sink are all slow. Every safety rule on the ' +
    'replication path matters here: disable one and see which check fails.',
  seed: 3,
  cluster: {
    ...CDC_CLUSTER,
    splitKeys: ['g', 'm', 's'],
    changefeeds: [{ id: 'cf-1', atUs: 1_200 * US_PER_MS, startKey: '', endKey: '', spans: 2 }],
  },
  config: {
    ...CONFIG_WITHOUT_SAFE_INTERVAL,
    store: { ...CONFIG_WITHOUT_SAFE_INTERVAL.store, applyBatchUs: 6 * US_PER_MS },
    cdc: {
      ...CONFIG_WITHOUT_SAFE_INTERVAL.cdc,
      minTsIntervalUs: 40 * US_PER_MS,
      endpointTaskUs: 2 * US_PER_MS,
      scanConcurrency: 1,
      scanBytesPerS: 12_000,
    },
    ticdc: { ...CONFIG_WITHOUT_SAFE_INTERVAL.ticdc, sinkTickUs: 100 * US_PER_MS },
  },
  workload: [mixedTraffic()],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        'Four clients put and delete keys. Writes are applied slowly, so every store always has some in flight.',
    },
    {
      id: 'snapshot',
      on: { kind: 'cdc.snapshot-taken', nth: 1 },
      caption:
        'A changefeed starts. The store takes the scan’s snapshot and starts streaming at the same log index, so every change is in the snapshot or in the stream.',
    },
    {
      id: 'initialized',
      on: { kind: 'cdc.initialized', nth: 1 },
      caption: 'The incremental scan is complete. Only now may the store send a resolved ts for this Region.',
    },
    {
      id: 'resolved',
      on: { kind: 'cdc.resolved', nth: 3 },
      caption:
        'The resolved ts stays below the store’s oldest in-flight write, requires a quorum to confirm the leader, and is sent after the rows that were applied before it.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'The clusters match. Now disable a safety rule and run it again.',
    },
  ],
  untilUs: 9 * US_PER_S,
  stopWhenDrained: true,
  rate: 0.2,
});

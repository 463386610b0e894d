import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { BARE_CONFIG, CAPTURED, traffic } from './captured.ts';
import { story } from './story.ts';

/** tiflow#4055: where rows wait when a target is slow, and why none of them may wait for a resolved ts. */
export const slowSinkBackpressure = story({
  id: 'slow-sink-backpressure',
  title: 'A slow queue, all the way back',
  shows:
    'A queue becomes slow. Rows wait in the sink of the capture until its quota is full, then in the sorter, then in the memory of the stores, each in its turn. Every part ' +
    'stays within its quota: in the end a store gives Regions up with Congested, and the captures scan them again later. That quota is one for all, so the second changefeed falls behind as well.',
  seed: 10,
  cluster: {
    ...CAPTURED,
    changefeeds: [
      {
        ...{ id: 'cf-queue', atUs: 0, startKey: '', endKey: '', spans: 1 },
        sink: 'kafka://kafka-1:9092/changes?protocol=open-protocol',
      },
      { id: 'cf-copy', atUs: 0, startKey: '', endKey: '', spans: 1 },
    ],
  },
  config: {
    ...BARE_CONFIG,
    cdc: { ...BARE_CONFIG.cdc, sinkMemoryQuotaBytes: 6_000, streamWindowBytes: 2_000 },
    ticdc: { ...BARE_CONFIG.ticdc, memoryQuotaBytes: 2_000 },
  },
  workload: [traffic({ threads: 6, endAtUs: 8 * US_PER_S })],
  commands: [
    {
      ...{ at: 2 * US_PER_S, do: 'fault', id: 'slow', fault: 'slow-disk' },
      with: { process: 'kafka-1', addUs: 1_500 * US_PER_MS },
    },
    { at: 7 * US_PER_S, do: 'heal', id: 'slow' },
  ],
  beats: [
    { id: 'start', on: { at: 0 }, caption: 'Two changefeeds follow the writes, one into a queue.' },
    {
      id: 'slow',
      on: { at: 2 * US_PER_S },
      caption: 'The disk of the queue becomes slow: each batch takes a second and a half.',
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
        'The sorter is full as well: the capture takes nothing more in for this changefeed, and the stores keep what they cannot send.',
    },
    {
      id: 'congested',
      on: { kind: 'cdc.error', nth: 1 },
      caption:
        'The quota of a store is spent, too: Congested. It gives the Region up for everybody who had subscribed, the second changefeed as well, and they scan it again.',
    },
    {
      id: 'healed',
      on: { at: 7 * US_PER_S },
      caption: 'The queue is fast again, and takes what has come together.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'Nothing was lost, and each part stopped taking rows in at its quota.',
    },
  ],
  untilUs: 20 * US_PER_S,
  stopWhenDrained: true,
  rate: 0.3,
});

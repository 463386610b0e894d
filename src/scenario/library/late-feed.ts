import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { CONFIG_WITHOUT_SAFE_INTERVAL, CDC_CLUSTER, mixedTraffic } from './cdc-cluster.ts';
import { defineStory } from './story.ts';

export const lateChangefeedStory = defineStory({
  id: 'late-feed',
  title: 'The incremental scan of a new changefeed',
  shows:
    'A changefeed starts under load, and store 1 scans its two Regions in turn. It streams each Region from the exact log index of its ' +
    'snapshot (R-SNAPSHOT-ATOMIC), so no change is missed, even while the CDC endpoint is behind. The endpoint preserves order: a ' +
    'resolved ts is sent after the rows that came before it (R-FIFO-ENDPOINT).',
  seed: 1,
  cluster: {
    ...CDC_CLUSTER,
    splitKeys: ['g', 'm', 's'],
    changefeeds: [{ id: 'cf-1', atUs: 1_200 * US_PER_MS, startKey: '', endKey: '', spans: 1 }],
  },
  // One scan at a time, and each takes about a second: long enough for many writes to the Region that waits for its turn.
  config: {
    ...CONFIG_WITHOUT_SAFE_INTERVAL,
    cdc: { ...CONFIG_WITHOUT_SAFE_INTERVAL.cdc, scanConcurrency: 1, scanBytesPerS: 2_500 },
  },
  workload: [mixedTraffic({ endAtUs: 5 * US_PER_S })],
  commands: [
    {
      at: 2_300 * US_PER_MS,
      do: 'fault',
      id: 'behind',
      fault: 'stall-lane',
      with: { process: 'store-1', lane: 'cdc' },
    },
    { at: 3_300 * US_PER_MS, do: 'heal', id: 'behind' },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        'Four clients put and delete keys, with no changefeed yet. Store 1 is the leader of Regions 1 and 4.',
    },
    {
      id: 'snapshots',
      on: { kind: 'cdc.snapshot-taken', nth: 1, process: 'store-1' },
      caption:
        'A changefeed starts. Store 1 scans one Region at a time: it takes a snapshot of Region 1 and streams from the same log index, while Region 4 waits.',
    },
    {
      id: 'behind',
      on: { kind: 'fault.began', nth: 1 },
      caption:
        'The CDC endpoint of store 1 stalls. The scan continues, but applied changes and each resolved ts wait in the endpoint’s queue.',
    },
    {
      id: 'turn',
      on: { kind: 'cdc.snapshot-taken', nth: 2, process: 'store-1' },
      caption:
        'Region 4 is next. The endpoint has not seen that yet, but every change from now on is already being queued for it.',
    },
    {
      id: 'healed',
      on: { kind: 'fault.healed', nth: 1 },
      caption: 'The endpoint catches up in order: first the rows, then the resolved ts that covers them.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption:
        'The clusters match. If either rule is disabled, rows applied during the stall are lost, or arrive after their resolved ts.',
    },
  ],
  untilUs: 9 * US_PER_S,
  stopWhenDrained: true,
  rate: 0.3,
});

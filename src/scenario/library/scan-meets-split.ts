import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { CONFIG_WITHOUT_SAFE_INTERVAL, CDC_CLUSTER, mixedTraffic } from './cdc-cluster.ts';
import { defineStory } from './story.ts';

/** The story of tikv#17248: a Region is split during an incremental scan. */
export const scanMeetsSplitStory = defineStory({
  id: 'scan-meets-split',
  title: 'A split in the middle of a scan',
  shows:
    'A changefeed starts late, and its scan is slow. The Region is split before the scan ends. The subscription ends with EpochNotMatch, and the scan must ' +
    'stop too. If any event followed the error, the capture could mistake the old scan for a new one.',
  seed: 8,
  cluster: {
    ...CDC_CLUSTER,
    changefeeds: [{ id: 'cf-1', atUs: 2 * US_PER_S, startKey: '', endKey: '', spans: 1 }],
  },
  config: {
    ...CONFIG_WITHOUT_SAFE_INTERVAL,
    cdc: { ...CONFIG_WITHOUT_SAFE_INTERVAL.cdc, scanBytesPerS: 5_000 },
  },
  // Pause the writes around the split. A write that follows the split in the Raft log is refused, and that would end the subscription by
  // itself.
  workload: [
    mixedTraffic({ id: 'before', endAtUs: 3_400 * US_PER_MS }),
    mixedTraffic({ id: 'after', startAtUs: 3_700 * US_PER_MS, endAtUs: 5 * US_PER_S }),
  ],
  commands: [{ at: 3_600 * US_PER_MS, do: 'splitRegion', region: 1, key: 'm' }],
  beats: [
    { id: 'start', on: { at: 0 }, caption: 'Clients write, with no changefeed yet.' },
    {
      id: 'subscribed',
      on: { kind: 'cdc.subscribed', nth: 1 },
      caption: 'The changefeed subscribes, and its incremental scan starts.',
    },
    {
      id: 'error',
      on: { kind: 'cdc.error', nth: 1 },
      caption:
        'The split ends the subscription in log order: the store sends the earlier changes, then EpochNotMatch, and nothing after that.',
    },
    {
      id: 'again',
      on: { kind: 'cdc.initialized', nth: 1 },
      caption: 'The capture has subscribed to both halves, and the first of the two new scans is complete.',
    },
  ],
  untilUs: 12 * US_PER_S,
  stopWhenDrained: true,
  rate: 0.3,
});

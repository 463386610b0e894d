import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { CONFIG_WITHOUT_SAFE_INTERVAL, CDC_CLUSTER, mixedTraffic } from './cdc-cluster.ts';
import { defineStory } from './story.ts';

/** The story of why a capture locks a key range before it subscribes to it. */
export const mergeSubscribedTwiceStory = defineStory({
  id: 'merge-subscribed-twice',
  title: 'A merged Region must be subscribed only once',
  shows:
    'Region 1 is merged into Region 2, which ends both subscriptions. Each retry leads the capture to the merged Region. A range lock lets only one of them ' +
    'subscribe (R-RANGE-LOCK). Without it, a second, slower scan sends old values for keys whose newer values have already been sent.',
  seed: 4,
  cluster: { ...CDC_CLUSTER, splitKeys: ['m'] },
  config: {
    ...CONFIG_WITHOUT_SAFE_INTERVAL,
    cdc: { ...CONFIG_WITHOUT_SAFE_INTERVAL.cdc, scanBytesPerS: 8_000 },
  },
  workload: [mixedTraffic({ endAtUs: 8 * US_PER_S, keys: 24, deletePercent: 0 })],
  commands: [{ at: 2_500 * US_PER_MS, do: 'mergeRegion', region: 1, target: 2 }],
  beats: [
    { id: 'start', on: { at: 0 }, caption: 'The capture subscribes to two Regions.' },
    {
      id: 'merged',
      on: { kind: 'region.merge-committed', nth: 1 },
      caption: 'Region 2 absorbs Region 1’s key range. Its own subscription ends with EpochNotMatch.',
    },
    {
      id: 'once',
      on: { kind: 'cdc.subscribed', nth: 3 },
      caption:
        'Once both ranges are unlocked, the capture subscribes to the merged Region once, from the older of the two checkpoints.',
    },
    {
      id: 'scanned',
      on: { kind: 'cdc.initialized', nth: 3 },
      caption: 'The scan is complete, and the resolved ts advances again.',
    },
  ],
  untilUs: 14 * US_PER_S,
  stopWhenDrained: true,
  rate: 0.3,
});

import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { CONFIG_WITHOUT_SAFE_INTERVAL, CDC_CLUSTER, mixedTraffic } from './cdc-cluster.ts';
import { defineStory } from './story.ts';

/** The story of tikv#7356: a capture subscribes to a Region that is about to be merged away. */
export const mergedAwayStory = defineStory({
  id: 'merged-away',
  title: 'A subscription to a Region that is merged away',
  shows:
    'Between PrepareMerge and CommitMerge, a capture subscribes to the Region that is about to be merged away. The store must notify ' +
    'it when the merge completes. Otherwise the capture waits indefinitely, and the checkpoint stops advancing.',
  seed: 9,
  cluster: { ...CDC_CLUSTER, splitKeys: ['m'] },
  config: {
    ...CONFIG_WITHOUT_SAFE_INTERVAL,
    store: { ...CONFIG_WITHOUT_SAFE_INTERVAL.store, regionHeartbeatUs: 300 * US_PER_MS },
  },
  workload: [mixedTraffic({ endAtUs: 12 * US_PER_S, keys: 24, thinkUs: 60 * US_PER_MS })],
  commands: [
    {
      at: 2 * US_PER_S,
      do: 'fault',
      id: 'slow-target',
      fault: 'stall-lane',
      with: { process: 'store-1', lane: 'apply', region: 2 },
    },
    {
      at: 2 * US_PER_S,
      do: 'fault',
      id: 'slow-leader',
      fault: 'stall-lane',
      with: { process: 'store-2', lane: 'apply', region: 2 },
    },
    { at: 2_200 * US_PER_MS, do: 'mergeRegion', region: 1, target: 2 },
    { at: 3 * US_PER_S, do: 'heal', id: 'slow-leader' },
    { at: 3_600 * US_PER_MS, do: 'heal', id: 'slow-target' },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'Region 1 (leader on store 1) will be merged into Region 2 (leader on store 2).',
    },
    {
      id: 'prepared',
      on: { kind: 'region.merge-prepared', nth: 1 },
      caption:
        'PrepareMerge ends the subscription to Region 1 with EpochNotMatch. The capture asks PD for the route and subscribes again.',
    },
    {
      id: 'gone',
      on: { kind: 'region.destroyed', nth: 1, region: 1, process: 'store-1' },
      caption:
        'The merge is done, and Region 1 no longer exists on this store. The capture gets RegionNotFound and looks up the range again.',
    },
  ],
  untilUs: 12 * US_PER_S,
  rate: 0.4,
});

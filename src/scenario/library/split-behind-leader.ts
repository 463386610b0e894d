import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { CONFIG_WITHOUT_SAFE_INTERVAL, CDC_CLUSTER } from './cdc-cluster.ts';
import { defineStory } from './story.ts';

export const splitBehindLeaderStory = defineStory({
  id: 'split-behind-leader',
  title: 'The leader misses its own split',
  shows:
    'Region 1 is split while its leader cannot apply. The followers apply the split and elect a leader for the new Region, which could take writes while the old' +
    ' leader still claims the whole range. CheckLeader compares epochs, so no follower confirms the old leader until it has applied the split.',
  seed: 0,
  cluster: CDC_CLUSTER,
  config: CONFIG_WITHOUT_SAFE_INTERVAL,
  commands: [
    { at: 1_500 * US_PER_MS, do: 'put', key: 't', value: 'before' },
    {
      at: 2 * US_PER_S,
      do: 'fault',
      id: 'slow-apply',
      fault: 'stall-lane',
      with: { process: 'store-1', lane: 'apply', region: 1 },
    },
    { at: 2_300 * US_PER_MS, do: 'splitRegion', region: 1, key: 'm' },
    { at: 6 * US_PER_S, do: 'put', key: 'b', value: 'new' },
    { at: 7_500 * US_PER_MS, do: 'heal', id: 'slow-apply' },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'There is one Region, with its leader on store 1. A capture subscribes to all of it.',
    },
    {
      id: 'stalled',
      on: { at: 2 * US_PER_S },
      caption:
        'Store 1 stops applying its log. It is still the leader, and still appends and commits, so it looks healthy.',
    },
    {
      id: 'split',
      on: { kind: 'region.updated', nth: 5 },
      caption:
        'The split is committed. Stores 2 and 3 apply it and have two Regions. Store 1 still has one, with the old range and epoch.',
    },
    {
      id: 'write',
      on: { at: 6 * US_PER_S },
      caption:
        'Store 1 rejects a put to the left half. It has the old epoch, so no follower confirms its leadership, and it cannot publish a resolved ts.',
    },
    {
      id: 'healed',
      on: { at: 7_500 * US_PER_MS },
      caption:
        'Store 1 applies the split. The put reaches the new leader, and the capture subscribes to both halves.',
    },
  ],
  untilUs: 10 * US_PER_S,
  stopWhenDrained: false,
  rate: 0.3,
});

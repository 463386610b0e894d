import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { CONFIG_WITHOUT_SAFE_INTERVAL, CDC_CLUSTER, mixedTraffic } from './cdc-cluster.ts';
import { defineStory } from './story.ts';

/** The introductory story for readers who have never heard of a resolved ts. */
export const resolvedTsStory = defineStory({
  id: 'resolved-ts',
  title: 'What a resolved ts is',
  shows:
    'Why a Region cannot claim to be complete up to now, what its resolved ts promises instead, and why one slow Region holds back the whole changefeed.',
  seed: 5,
  cluster: { ...CDC_CLUSTER, splitKeys: ['h', 'q'] },
  config: CONFIG_WITHOUT_SAFE_INTERVAL,
  workload: [
    // Use many slow threads, so that while some wait for Region 2, the others keep writing.
    mixedTraffic({ threads: 24, endAtUs: 11 * US_PER_S, thinkUs: 1_200 * US_PER_MS, deletePercent: 0 }),
  ],
  commands: [
    {
      at: 5 * US_PER_S,
      do: 'fault',
      id: 'slow-apply',
      fault: 'stall-lane',
      with: { process: 'store-2', lane: 'apply', region: 2 },
    },
    { at: 5_100 * US_PER_MS, do: 'put', key: 'k', value: 'late' },
    { at: 9 * US_PER_S, do: 'heal', id: 'slow-apply' },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        'Three Regions share the keys, and the tide has a column for each. Depth is age: the upper edge is now, and everything below it is older.',
    },
    {
      id: 'stamped',
      on: { at: 1_500 * US_PER_MS },
      caption:
        'A write gets its timestamp before it is replicated and applied. Until then it is in flight: its timestamp is already in the past, but its row does not exist yet.',
    },
    {
      id: 'resolved',
      on: { at: 2_700 * US_PER_MS },
      caption:
        'So a Region cannot claim to be complete up to now. It publishes a resolved ts below every write in flight: the surface of its water. No write will ever land below it.',
    },
    {
      id: 'feed',
      on: { at: 3_900 * US_PER_MS },
      caption:
        'The changefeed sends the rows that are final to the downstream cluster. When they have arrived, the checkpoint follows.',
    },
    {
      id: 'held',
      on: { kind: 'fault.began', nth: 1 },
      caption:
        'Now store 2 stops applying Region 2. Its writes stay in flight, so its resolved ts stands still. Regions 1 and 3 move on, but a changefeed’s resolved ts is that of its lowest Region.',
    },
    {
      id: 'waiting',
      on: { at: 7 * US_PER_S },
      caption:
        'Rows of the other Regions wait in the sorter: sending them would give the downstream cluster a state that never existed. The lag grows: Region 2 is ' +
        'holding the changefeed back.',
      tryNext: 'heal id=slow-apply',
    },
    {
      id: 'healed',
      on: { kind: 'fault.healed', nth: 1 },
      caption:
        'Store 2 applies again, and the waiting rows leave in order. The resolved ts marks what is complete, and the checkpoint what has arrived. The gap up to ' +
        'now is what a disaster would lose.',
      tryNext: 'kill process=store-2',
    },
  ],
  untilUs: 12 * US_PER_S,
  rate: 0.2,
});

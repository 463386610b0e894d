import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { CONFIG_WITHOUT_SAFE_INTERVAL, CDC_CLUSTER, mixedTraffic } from './cdc-cluster.ts';
import { defineStory } from './story.ts';

/** The introductory story for readers who have never heard of a resolved ts. */
export const resolvedTsStory = defineStory({
  id: 'resolved-ts',
  title: 'How the resolved ts works',
  shows:
    'This scenario shows why a Region cannot guarantee that it has reported every write up to now, what its resolved ts guarantees instead, and why one slow Region blocks the whole changefeed.',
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
        'The keys are split into three Regions, each with its own watermark column. The top edge is now, and deeper means older.',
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
        'So a Region cannot be complete up to now. It publishes a resolved ts below every in-flight write, drawn as the water level. No new write will ever commit below it.',
    },
    {
      id: 'feed',
      on: { at: 3_900 * US_PER_MS },
      caption:
        'The changefeed sends the resolved rows to the downstream cluster. Once they are written, the checkpoint advances.',
    },
    {
      id: 'held',
      on: { kind: 'fault.began', nth: 1 },
      caption:
        'Now store 2 stops applying Region 2’s log. Its writes stay in flight, so its resolved ts stalls. Regions 1 and 3 advance, but a changefeed’s resolved ts is the minimum of its Regions’.',
    },
    {
      id: 'waiting',
      on: { at: 7 * US_PER_S },
      caption:
        'Rows from the other Regions wait in the sorter: sending them would give the downstream a state that never existed. The lag grows ' +
        'because Region 2 is blocking the changefeed.',
      tryNext: 'heal id=slow-apply',
    },
    {
      id: 'healed',
      on: { kind: 'fault.healed', nth: 1 },
      caption:
        'Store 2 resumes, and the waiting rows are sent in order. The resolved ts marks what is complete, and the checkpoint what is ' +
        'replicated. A disaster would lose everything newer.',
      tryNext: 'kill process=store-2',
    },
  ],
  untilUs: 12 * US_PER_S,
  rate: 0.2,
});

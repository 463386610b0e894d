import { atSeconds, scriptedStory, SCRIPTED_STORY_LOAD } from './scripted-story.ts';
import { STORY_CONFIG } from './story.ts';

/** The story of tikv#17939: a store's disk hangs, and PD evicts its leaders. */
export const slowDiskEvictedStory = scriptedStory({
  id: 'slow-disk-evicted',
  title: 'PD evicts leaders from a slow store',
  shows:
    'Store 1’s disk hangs, so its leaders cannot apply writes. The store’s slow score rises. At 100, PD evicts its leaders, and does ' +
    'not move any back until the store has been healthy for a long time.',
  config: {
    ...STORY_CONFIG,
    pd: { ...STORY_CONFIG.pd, schedulers: ['evict-slow-store', 'joint-state-checker'] },
  },
  cluster: { splitKeys: ['g', 'm', 't'] },
  commands: [
    {
      at: atSeconds(1.5),
      do: 'fault',
      id: 'disk',
      fault: 'stall-disk',
      with: { process: 'store-1', io: 'all' },
    },
    { at: atSeconds(6), do: 'heal', id: 'disk' },
  ],
  workload: [{ ...SCRIPTED_STORY_LOAD, endAtUs: atSeconds(7) }],
  untilUs: atSeconds(8),
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'Four Regions run on three stores. Store 1 is the leader of two of them.',
    },
    {
      id: 'hangs',
      on: { kind: 'fault.began', nth: 1 },
      caption: 'Store 1’s disk hangs, and writes to its Regions are blocked. Its slow score keeps doubling.',
    },
    {
      id: 'evicted',
      on: { kind: 'pd.operator-created', nth: 1 },
      caption: 'The score is 100 and no other store is slow, so PD evicts the leaders.',
    },
    {
      id: 'healed',
      on: { kind: 'fault.healed', nth: 1 },
      caption: 'The disk recovers. PD waits before it moves leaders back: 30 minutes in production.',
      tryNext: 'transferLeader region=1 store=1',
    },
  ],
});

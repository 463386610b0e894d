import { atSeconds, scriptedStory, SCRIPTED_STORY_LOAD } from './scripted-story.ts';
import { STORY_CONFIG } from './story.ts';

/** The story of tikv#17939: a store's disk hangs, and PD evicts its leaders. */
export const slowDiskEvictedStory = scriptedStory({
  id: 'slow-disk-evicted',
  title: 'PD evicts leaders from a slow store',
  shows:
    'The disk of store 1 hangs, so its leaders cannot apply any write. The store raises its own slow score. At 100, PD moves its leaders to other stores, ' +
    'and moves none back until the store has been healthy for a long time.',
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
    { id: 'start', on: { at: 0 }, caption: 'Four Regions on three stores; store 1 leads two of them.' },
    {
      id: 'hangs',
      on: { kind: 'fault.began', nth: 1 },
      caption: 'The disk of store 1 hangs, and writes to its Regions wait. Its slow score keeps doubling.',
    },
    {
      id: 'evicted',
      on: { kind: 'pd.operator-created', nth: 1 },
      caption: 'The score is 100 and no other store is slow: PD moves the leaders away.',
    },
    {
      id: 'healed',
      on: { kind: 'fault.healed', nth: 1 },
      caption: 'The disk works again. PD waits before it moves leaders back: 30 minutes in production.',
      tryNext: 'transferLeader region=1 store=1',
    },
  ],
});

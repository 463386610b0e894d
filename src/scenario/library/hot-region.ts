import { atSeconds, scriptedStory, SCRIPTED_STORY_LOAD } from './scripted-story.ts';
import { STORY_CONFIG } from './story.ts';

/** The story in which one store serves all requests until its Region is split by load and a leader is moved. */
export const hotRegionStory = scriptedStory({
  id: 'hot-region',
  title: 'Load-based splitting of a hot Region',
  shows:
    'All reads and writes go to one Region, and so to one store. The store samples the reads and splits the Region at the key that divides them in half. PD ' +
    'then sees two hot Regions on one store and transfers a leader.',
  config: {
    ...STORY_CONFIG,
    pd: {
      ...STORY_CONFIG.pd,
      schedulers: ['hot-region', 'joint-state-checker'],
      hotRegionOpsPerS: 40,
    },
    store: {
      ...STORY_CONFIG.store,
      regionHeartbeatUs: atSeconds(0.3),
      storeHeartbeatUs: atSeconds(0.5),
      loadSplitQps: 120,
    },
  },
  cluster: { splitKeys: [] },
  commands: [],
  workload: [{ ...SCRIPTED_STORY_LOAD, threads: 12, keys: 60, readPercent: 70, endAtUs: atSeconds(7) }],
  untilUs: atSeconds(8),
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'There is one Region with one leader, so store 1 handles all the load.',
    },
    {
      id: 'split',
      on: { kind: 'region.split-proposed', nth: 1 },
      caption:
        'After ten consecutive busy sampling windows, the store requests a split at the key that divides the reads in half.',
    },
    {
      id: 'hot',
      on: { kind: 'pd.operator-created', nth: 1 },
      caption: 'PD sees two hot Regions on one store, and transfers the leader of one.',
    },
    {
      id: 'spread',
      on: { kind: 'ts.synced', nth: 3 },
      caption: 'Two stores share the load now.',
    },
  ],
});

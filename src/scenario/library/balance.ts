import { atSeconds, scriptedStory, SCRIPTED_STORY_LOAD } from './scripted-story.ts';
import { STORY_CONFIG } from './story.ts';

/** The example scenario in which PD moves replicas to empty stores. */
export const scaleOutBalanceStory = scriptedStory({
  id: 'balance',
  title: 'Scale-out: PD rebalances onto new stores',
  shows:
    'A Region with replicas on three of six stores is split repeatedly. PD moves replicas to the empty stores, never placing two ' +
    'replicas of a Region in the same zone. With only six Regions, the imbalance soon falls within PD’s tolerance, so the stores remain unbalanced and leaders are not rebalanced.',
  config: {
    ...STORY_CONFIG,
    store: { ...STORY_CONFIG.store, regionHeartbeatUs: atSeconds(1), storeHeartbeatUs: atSeconds(0.5) },
  },
  cluster: {
    stores: ['az-1', 'az-2', 'az-3', 'az-1', 'az-2', 'az-3'].map((zone) => ({ az: zone })),
    splitKeys: [],
  },
  commands: [
    { at: atSeconds(1), do: 'splitRegion', region: 1, key: 'd' },
    { at: atSeconds(1.3), do: 'splitRegion', region: 1, key: 'h' },
    { at: atSeconds(1.6), do: 'splitRegion', region: 1, key: 'l' },
    { at: atSeconds(1.9), do: 'splitRegion', region: 1, key: 'p' },
    { at: atSeconds(2.2), do: 'splitRegion', region: 1, key: 't' },
    { at: atSeconds(3), do: 'pdScheduler', name: 'balance-region', state: 'on' },
    { at: atSeconds(3), do: 'pdScheduler', name: 'balance-leader', state: 'on' },
  ],
  workload: [{ ...SCRIPTED_STORY_LOAD, endAtUs: atSeconds(8) }],
  untilUs: atSeconds(10),
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'The cluster starts with one Region and three replicas. Stores 4, 5 and 6 are new and empty.',
    },
    {
      id: 'split',
      on: { kind: 'region.updated', nth: 12 },
      caption: 'The Region is split, and all the new Regions stay on the same three stores.',
    },
    {
      id: 'moving',
      on: { kind: 'pd.operator-created', nth: 6 },
      caption:
        'The balance schedulers are enabled. To move a replica, PD adds a learner, then swaps the voters through joint consensus.',
    },
    {
      id: 'moved',
      on: { kind: 'pd.operator-finished', nth: 11 },
      caption:
        'PD stops, since the stores’ Region counts differ by at most two. Two leaders have moved, but only because their replicas did.',
    },
  ],
});

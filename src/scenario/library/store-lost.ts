import { atSeconds, scriptedStory, SCRIPTED_STORY_LOAD } from './scripted-story.ts';
import { STORY_CONFIG } from './story.ts';

/** The story of a store that never comes back, so PD rebuilds its replicas elsewhere. */
export const storeLostStory = scriptedStory({
  id: 'store-lost',
  title: 'A store is lost and PD repairs the cluster',
  shows:
    'Store 3 fails permanently. The other stores elect new leaders. After max-store-down-time (4 s here, 30 minutes in production), PD ' +
    'rebuilds each lost replica on another store: it adds a learner, then promotes it through joint consensus.',
  config: {
    ...STORY_CONFIG,
    pd: {
      ...STORY_CONFIG.pd,
      schedulers: ['rule-checker', 'joint-state-checker'],
      maxStoreDownUs: atSeconds(4),
    },
    store: { ...STORY_CONFIG.store, regionHeartbeatUs: atSeconds(1), storeHeartbeatUs: atSeconds(0.5) },
  },
  cluster: {
    stores: [{ az: 'az-1' }, { az: 'az-2' }, { az: 'az-3' }, { az: 'az-3' }],
    splitKeys: ['g', 'm', 't'],
  },
  commands: [{ at: atSeconds(1.5), do: 'kill', process: 'store-3' }],
  workload: [{ ...SCRIPTED_STORY_LOAD, endAtUs: atSeconds(9) }],
  untilUs: atSeconds(11),
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'Four Regions with three replicas each, on four stores in three zones.',
    },
    {
      id: 'crashed',
      on: { kind: 'process.crashed', nth: 1 },
      caption:
        'Store 3 is down. Regions whose leader was on it elect new leaders, while PD waits for it to come back.',
    },
    {
      id: 'operator',
      on: { kind: 'pd.operator-created', nth: 1 },
      caption:
        'PD now marks store 3 as Down, and rebuilds its replicas on the other store in that zone. They are small, so they all move concurrently.',
    },
    {
      id: 'repaired',
      on: { kind: 'pd.operator-finished', nth: 1 },
      caption: 'The first Region has three live replicas again.',
    },
  ],
});

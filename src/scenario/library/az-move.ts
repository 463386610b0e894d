import { atSeconds, scriptedStory, SCRIPTED_STORY_LOAD } from './scripted-story.ts';
import { STORY_CONFIG } from './story.ts';

/** The story of placement by zone (PD location labels): a Region's replicas belong in different zones. */
export const zoneMoveStory = scriptedStory({
  id: 'az-move',
  title: 'PD restores zone isolation',
  shows:
    'An operator puts two replicas of a Region in the same zone. PD’s placement checker moves one to the zone without a replica. The ' +
    'inspector shows the joint configuration during the move.',
  config: {
    ...STORY_CONFIG,
    pd: {
      ...STORY_CONFIG.pd,
      schedulers: ['joint-state-checker'],
      storeLimitPerMinute: 600,
    },
    store: { ...STORY_CONFIG.store, regionHeartbeatUs: atSeconds(1), storeHeartbeatUs: atSeconds(0.5) },
  },
  cluster: {
    stores: [{ az: 'az-1' }, { az: 'az-2' }, { az: 'az-3' }, { az: 'az-1' }],
    splitKeys: [],
  },
  commands: [
    { at: atSeconds(1), do: 'movePeer', region: 1, from: 3, to: 4 },
    { at: atSeconds(3), do: 'pdScheduler', name: 'rule-checker', state: 'on' },
  ],
  workload: [SCRIPTED_STORY_LOAD],
  untilUs: atSeconds(8),
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'Each zone has one replica. An operator is about to move one manually.',
    },
    {
      id: 'moved',
      on: { kind: 'pd.operator-finished', nth: 1 },
      caption: 'Stores 1 and 4 are in the same zone. If that zone fails, the Region loses its majority.',
    },
    {
      id: 'checked',
      on: { kind: 'pd.operator-created', nth: 2 },
      caption:
        'The placement checker is enabled. It moves a replica to store 3, whose zone does not have one.',
    },
    {
      id: 'apart',
      on: { kind: 'pd.operator-finished', nth: 2 },
      caption: 'Every zone has one replica again.',
    },
  ],
});

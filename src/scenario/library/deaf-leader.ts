import { US_PER_MS } from '../../model/time.ts';
import { atSeconds, scriptedStory, SCRIPTED_STORY_LOAD } from './scripted-story.ts';
import { cutBetween } from './link-faults.ts';
import { STORY_CONFIG } from './story.ts';

const TICK_US = 50 * US_PER_MS;

/** The story of a leader that no follower hears (Raft thesis, 6.2). */
export const isolatedLeaderStory = scriptedStory({
  id: 'deaf-leader',
  title: 'Check-quorum: an isolated leader steps down',
  shows:
    'Store 1 is partitioned from the other stores but not from its clients. It must detect that it has lost its quorum and step down. ' +
    'Otherwise its clients would keep waiting on it after another store becomes leader.',
  // Elections take half as long as in other stories, so that events long after an election still fit into this one.
  config: {
    ...STORY_CONFIG,
    raft: { ...STORY_CONFIG.raft, tickUs: TICK_US, leaderLeaseUs: 9 * TICK_US },
  },
  workload: [{ ...SCRIPTED_STORY_LOAD, endAtUs: atSeconds(4) }],
  commands: [cutBetween(1.5, 'cut-2', 1, 2), cutBetween(1.5, 'cut-3', 1, 3)],
  untilUs: atSeconds(14),
  beats: [
    { id: 'start', on: { at: 0 }, caption: 'Store 1 is the leader of Region 1.' },
    {
      id: 'cut',
      on: { at: atSeconds(1.5) },
      caption: 'Store 1 can no longer reach the other stores, so it cannot commit its writes.',
    },
    {
      id: 'down',
      on: { kind: 'raft.role-changed', nth: 4, region: 1, process: 'store-1' },
      caption: 'Store 1 has stepped down and redirects its clients. The other two elect a leader.',
    },
  ],
});

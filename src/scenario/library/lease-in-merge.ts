import { atSeconds, scriptedStory, SCRIPTED_STORY_LOAD, stallLane, healFault } from './scripted-story.ts';
import { STORY_CONFIG } from './story.ts';

/** The story of tikv#8056: a leader's lease outlives its merged Region. */
export const leaseInMergeStory = scriptedStory({
  id: 'lease-in-merge',
  title: 'A lease that outlives its Region',
  shows:
    'Region 1 is merged into Region 2, but its leader is slow to apply the merge. One client keeps using lease reads on the old Region while another writes ' +
    'to the merged one. The leader must drop its lease before it tells any follower that the merge is committed.',
  config: {
    ...STORY_CONFIG,
    // The lease is as long as in production, so that it lasts while the viewer watches.
    raft: { ...STORY_CONFIG.raft, electionTicks: 100, leaderLeaseUs: atSeconds(9) },
  },
  cluster: { clients: 2 },
  commands: [
    stallLane(2, 'slow-1', 1, 1),
    { at: atSeconds(2.2), do: 'mergeRegion', region: 1, target: 2 },
    { at: atSeconds(3), do: 'put', key: 'aa-t000k0000', value: 'after the merge' },
    healFault(5, 'slow-1'),
  ],
  workload: [
    // The first client is idle until a command uses it, and so has no cached routes.
    {
      ...SCRIPTED_STORY_LOAD,
      id: 'idle',
      threads: 1,
      keys: 1,
      startAtUs: atSeconds(7),
      endAtUs: atSeconds(7.2),
    },
    { ...SCRIPTED_STORY_LOAD, id: 'readers', threads: 1, keys: 1, readPercent: 100, endAtUs: atSeconds(5.5) },
  ],
  untilUs: atSeconds(8),
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'Store 1 is the leader of Region 1. One client continuously sends it lease reads.',
    },
    {
      id: 'prepared',
      on: { kind: 'region.merge-prepared', nth: 1 },
      caption:
        'Stores 2 and 3 know that Region 1 is merging. Its leader has committed PrepareMerge, but not applied it.',
    },
    {
      id: 'committed',
      on: { kind: 'region.merge-committed', nth: 1 },
      caption:
        'Region 2 owns the range now. The old leader has dropped its lease, so it does not serve stale reads.',
    },
    {
      id: 'complete',
      on: { kind: 'region.merge-committed', nth: 3 },
      caption:
        'Store 1 has caught up. The read that it kept rejecting now returns the new value from Region 2.',
    },
  ],
});

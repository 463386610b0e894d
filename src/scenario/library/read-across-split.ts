import { atSeconds, scriptedStory, stallLane, healFault } from './scripted-story.ts';

/** The story of tikv#1682: a read waits while a split shrinks its Region. */
export const readAcrossSplitStory = scriptedStory({
  id: 'read-across-split',
  title: 'A read that waits while its Region is split',
  shows:
    'Region 1 is split, and its left half moves away from store 1, which is slow to apply its log. A read on store 1 waits for the applied index to catch up. By then, the key is no longer in the Region, so the store must check the Region’s epoch again.',
  commands: [
    { at: atSeconds(0.8), do: 'put', key: 'b', value: 'written before' },
    // A leader refuses reads while its own split is unapplied. So let store 2 do the split, and store 1 lead again before it has applied
    // it.
    { at: atSeconds(1.5), do: 'transferLeader', region: 1, store: 2 },
    stallLane(2, 'slow-1', 1, 1),
    { at: atSeconds(2.1), do: 'splitRegion', region: 1, key: 'f' },
    { at: atSeconds(2.3), do: 'transferLeader', region: 1, store: 1 },
    { at: atSeconds(5), do: 'removePeer', region: 3, store: 1 },
    { at: atSeconds(6.5), do: 'get', key: 'b' },
    healFault(7, 'slow-1'),
  ],
  workload: [],
  untilUs: atSeconds(9),
  beats: [
    { id: 'start', on: { at: 0 }, caption: 'A key is written through store 1, the leader of Region 1.' },
    {
      id: 'split',
      on: { kind: 'region.updated', nth: 7 },
      caption:
        'Stores 2 and 3 have applied the split. Store 1 has not, and believes that it still serves the whole range.',
    },
    {
      id: 'left',
      on: { at: atSeconds(6.5) },
      caption: 'The left half has moved away from store 1. A read with the old route has to wait there.',
    },
    {
      id: 'answer',
      on: { kind: 'client.acked', nth: 2 },
      caption: 'Store 1 has caught up. It sees that the Region has changed, and redirects the client.',
    },
  ],
});

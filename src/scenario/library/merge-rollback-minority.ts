import { atSeconds, scriptedStory, stallLane, healFault } from './scripted-story.ts';

/** The story of tikv#6584: only a majority may roll a merge back. */
export const mergeRollbackMinorityStory = scriptedStory({
  id: 'merge-rollback-minority',
  title: 'A merge rollback needs a majority',
  shows:
    'Only one store has applied a merge. Then the target Region’s replica is removed from the store with the source Region’s leader, ' +
    'so to that store, the target appears not to exist. One store’s view must not be enough to roll the merge back.',
  commands: [
    // Store 1 leads the target Region. It proposes the CommitMerge only once store 2 cannot hear it.
    stallLane(1, 'slow-1', 1, 2),
    // The target Region's replica on store 3 has the CommitMerge in its log, and does not apply it.
    stallLane(1, 'slow-3', 3, 1),
    { at: atSeconds(1.2), do: 'mergeRegion', region: 2, target: 1 },
    {
      at: atSeconds(1.4),
      do: 'fault',
      id: 'cut',
      fault: 'cut-link',
      with: { from: 'store-1', to: 'store-2' },
    },
    healFault(1.5, 'slow-1'),
    { at: atSeconds(1.8), do: 'removePeer', region: 1, store: 2 },
    // The cut outlasts the keepalive, so the CommitMerge that waits for store 2 is lost.
    healFault(3, 'cut'),
    healFault(5, 'slow-3'),
  ],
  workload: [],
  untilUs: atSeconds(12),
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'Region 2 (leader on store 2) is about to be merged into Region 1 (leader on store 1).',
    },
    {
      id: 'committed',
      on: { kind: 'region.merge-committed', nth: 1 },
      caption:
        'Store 1 has applied the merge. Store 3 has it only in its log, and store 2 is partitioned from store 1.',
    },
    {
      id: 'gone',
      on: { kind: 'region.destroyed', nth: 2 },
      caption:
        'The target’s replica is removed from store 2. The source’s leader there cannot find the target and requests a rollback, but store 3 disagrees.',
    },
    {
      id: 'complete',
      on: { kind: 'region.merge-committed', nth: 2 },
      caption:
        'Store 3 applies the merge too. The stale replica on store 2 keeps requesting a rollback, but cannot get a majority.',
    },
    {
      id: 'leftover',
      on: { kind: 'region.destroyed', nth: 4 },
      caption: 'The stale replica learns that its Region was merged, and destroys itself.',
    },
  ],
});

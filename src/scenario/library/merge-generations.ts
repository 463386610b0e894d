import { atSeconds, scriptedStory, stallLane, healFault } from './scripted-story.ts';

/** The story of tikv#6460: a merge is attempted twice, while one peer is still at the first attempt. */
export const mergeGenerationsStory = scriptedStory({
  id: 'merge-generations',
  title: 'A slow replica and a retried merge',
  shows:
    'A merge is rolled back, writes resume, and a second attempt succeeds while the replica on store 3 is still applying the first attempt. That replica must not mistake the first ' +
    'PrepareMerge for the second, or it loses the writes in between.',
  commands: [
    // The target Region's leader does not see the PrepareMerge, so the first merge attempt hangs.
    stallLane(1, 'slow-1', 1, 2),
    { at: atSeconds(1.2), do: 'mergeRegion', region: 2, target: 1 },
    stallLane(1.5, 'slow-3', 3, 2),
    { at: atSeconds(1.7), do: 'removeOperator', region: 2 },
    { at: atSeconds(1.8), do: 'splitRegion', region: 1, key: 'c' },
    healFault(2.6, 'slow-1'),
    { at: atSeconds(3.6), do: 'mergeRegion', region: 2, target: 1 },
    healFault(5, 'slow-3'),
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'There are two adjacent Regions. The right one is about to be merged into the left one.',
    },
    {
      id: 'prepared',
      on: { kind: 'region.merge-prepared', nth: 1 },
      caption:
        'In the first attempt, the source applies PrepareMerge. The target’s store is slow to apply it.',
    },
    {
      id: 'rolled-back',
      on: { kind: 'region.merge-rolled-back', nth: 1 },
      caption:
        'The target was split meanwhile, so a majority rolls the merge back and writes resume. Store 3 is still at the first attempt.',
    },
    {
      id: 'committed',
      on: { kind: 'region.merge-committed', nth: 1 },
      caption:
        'In the second attempt, the target absorbs the source. On store 3 it waits until the source replica has reached this merge.',
    },
    {
      id: 'complete',
      on: { kind: 'region.merge-committed', nth: 3 },
      caption: 'Store 3 applied everything up to the second PrepareMerge before it handed over the range.',
    },
  ],
});

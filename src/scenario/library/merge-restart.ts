import { atSeconds, scriptedStory, SCRIPTED_STORY_LOAD, stallLane, healFault } from './scripted-story.ts';

/** The story of tikv#5868: a store restarts in the middle of a merge. */
export const mergeRestartStory = scriptedStory({
  id: 'merge-restart',
  title: 'A restart in the middle of a merge',
  shows:
    'The power fails after the source Region has applied PrepareMerge, and two of its three stores restart. They must remember the merge and keep rejecting ' +
    'writes, because anything written after PrepareMerge would be lost.',
  commands: [
    stallLane(1, 'slow-1', 1, 2),
    { at: atSeconds(1.2), do: 'mergeRegion', region: 2, target: 1 },
    { at: atSeconds(1.6), do: 'kill', process: 'store-1' },
    { at: atSeconds(1.6), do: 'kill', process: 'store-2' },
    { at: atSeconds(1.6), do: 'kill', process: 'store-3' },
    { at: atSeconds(1.9), do: 'restart', process: 'store-2' },
    { at: atSeconds(1.9), do: 'restart', process: 'store-3' },
    healFault(5.9, 'slow-1'),
    { at: atSeconds(6), do: 'restart', process: 'store-1' },
  ],
  workload: [{ ...SCRIPTED_STORY_LOAD, endAtUs: atSeconds(7) }],
  untilUs: atSeconds(9),
  beats: [
    { id: 'start', on: { at: 0 }, caption: 'Region 2 is about to be merged into Region 1.' },
    {
      id: 'prepared',
      on: { kind: 'region.merge-prepared', nth: 2 },
      caption:
        'Stores 2 and 3 have applied PrepareMerge. Store 1, the target Region’s leader, is slow to apply it.',
    },
    { id: 'crash', on: { at: atSeconds(1.6) }, caption: 'The power fails, and all three stores go down.' },
    {
      id: 'back',
      on: { kind: 'raft.recovered', nth: 1, process: 'store-3' },
      caption:
        'All stores crashed, and two have restarted. The source Region is still merging, so it rejects writes.',
    },
    {
      id: 'committed',
      on: { kind: 'region.merge-committed', nth: 1 },
      caption: 'The target’s new leader commits the merge, and writes resume in the merged Region.',
    },
  ],
});

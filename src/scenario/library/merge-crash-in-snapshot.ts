import { atSeconds, scriptedStory, SCRIPTED_STORY_LOAD, stallLane, healFault } from './scripted-story.ts';
import { STORY_CONFIG } from './story.ts';

/** The story of tikv#7027: a store crashes while a merged Region's snapshot replaces the Regions that it covers. */
export const mergeCrashInSnapshotStory = scriptedStory({
  id: 'merge-crash-in-snapshot',
  title: 'A crash during the snapshot of a merged Region',
  shows:
    'Store 3 has not applied a merge when a snapshot of the merged Region arrives, and it crashes before the snapshot is on disk. The source replica must ' +
    'survive, so saving the snapshot and removing the source are one atomic write.',
  config: {
    ...STORY_CONFIG,
    raft: { ...STORY_CONFIG.raft, logGcThreshold: 8, logGcCountLimit: 24 },
  },
  commands: [
    stallLane(1, 'slow-3', 3, 1),
    { at: atSeconds(1.2), do: 'mergeRegion', region: 2, target: 1 },
    { at: atSeconds(1.8), do: 'fault', id: 'away', fault: 'partition-az', with: { az: 'az-3' } },
    { at: atSeconds(4.9), do: 'fault', id: 'disk', fault: 'stall-disk', with: { process: 'store-3' } },
    healFault(5, 'away'),
    { at: atSeconds(6.4), do: 'kill', process: 'store-3' },
    healFault(6.5, 'disk'),
    healFault(6.5, 'slow-3'),
    { at: atSeconds(6.6), do: 'restart', process: 'store-3' },
  ],
  workload: [{ ...SCRIPTED_STORY_LOAD, threads: 8, endAtUs: atSeconds(8) }],
  untilUs: atSeconds(11),
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'Region 2 is about to be merged into Region 1. Store 3 will be slow to apply.',
    },
    {
      id: 'committed',
      on: { kind: 'region.merge-committed', nth: 2 },
      caption:
        'Stores 1 and 2 have applied the merge. Store 3 has it only in its log, and is isolated before it can apply it.',
    },
    {
      id: 'snapshot',
      on: { kind: 'raft.snapshot-sent', nth: 1 },
      caption:
        'The log that store 3 needs has been compacted, so the leader sends a snapshot of the merged Region. The disk of store 3 stalls.',
    },
    {
      id: 'recovered',
      on: { kind: 'raft.recovered', nth: 1 },
      caption:
        'Store 3 crashed before the snapshot was durable. Its source replica is intact, so it applies the merge from its log.',
    },
  ],
});

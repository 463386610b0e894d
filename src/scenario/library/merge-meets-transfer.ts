import { atSeconds, scriptedStory, SCRIPTED_STORY_LOAD } from './scripted-story.ts';

/** The story of the operations that race with splits and merges in the real system. */
export const mergeMeetsTransferStory = scriptedStory({
  id: 'merge-meets-transfer',
  title: 'Splits, a merge and a transfer collide',
  shows:
    'Several operations race: two concurrent splits of one Region, requests with a stale epoch, a leader transfer just before a merge, ' +
    'and a merge while a store is down. Some are rejected or retried, but no data is lost.',
  commands: [
    // Remove each PD operator explicitly, so that the next one starts at once. PD would otherwise run them one after the other.
    { at: atSeconds(1), do: 'splitRegion', region: 1, key: 'd' },
    { at: atSeconds(1.0003), do: 'removeOperator', region: 1 },
    { at: atSeconds(1.0006), do: 'splitRegion', region: 1, key: 'h' },
    { at: atSeconds(1.5), do: 'transferLeader', region: 2, store: 1 },
    { at: atSeconds(1.5003), do: 'removeOperator', region: 2 },
    { at: atSeconds(1.5006), do: 'mergeRegion', region: 2, target: 1 },
    { at: atSeconds(4), do: 'kill', process: 'store-3' },
    { at: atSeconds(4.1), do: 'mergeRegion', region: 3, target: 1 },
    { at: atSeconds(5.5), do: 'restart', process: 'store-3' },
    { at: atSeconds(7), do: 'splitRegion', region: 1, key: 'r' },
  ],
  workload: [{ ...SCRIPTED_STORY_LOAD, endAtUs: atSeconds(8) }],
  untilUs: atSeconds(10),
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'Two Regions and a light load. Several operations are about to collide.',
    },
    {
      id: 'stale',
      on: { kind: 'client.retried', nth: 1 },
      caption:
        'A client is still using the old route. The store returns EpochNotMatch, along with the new Regions.',
    },
    {
      id: 'transfer',
      on: { kind: 'raft.transfer-started', nth: 1 },
      caption: 'A merge is requested while the Region is changing its leader. They run one after the other.',
    },
    {
      id: 'dead',
      on: { kind: 'process.crashed', nth: 1 },
      caption:
        'Store 3 is down, but the merge proceeds: its replica is so few entries behind that CommitMerge can carry them.',
    },
    {
      id: 'back',
      on: { kind: 'raft.recovered', nth: 1 },
      caption: 'Store 3 restarts, and applies the merge from the log.',
    },
  ],
});

import { ms, staleTsCacheStory } from './timestamps-setup.ts';

/** The story of tikv#12697: a merge brings in data newer than the leader's cached timestamps. */
export const mergeWithoutFlushStory = staleTsCacheStory({
  id: 'h5-merge-without-flush',
  title: 'A merge brings in data with newer timestamps',
  shows:
    'Region 1 (leader on store 1) is merged into Region 2 (leader on store 2), and store 2’s cached timestamps are older. There is no ' +
    'leader change, so the merge itself must trigger a timestamp flush (R-FLUSH-MERGE).',
  then: [
    { at: ms(3_100), do: 'mergeRegion', region: 1, target: 2 },
    { at: ms(3_600), do: 'put', key: 'a', value: 'v2' },
    { at: ms(4_500), do: 'get', key: 'a' },
  ],
  beats: [
    {
      id: 'beat-3',
      on: { kind: 'region.merge-prepared', nth: 1 },
      caption: 'Region 1 stops accepting writes. Its neighbor will absorb its key range.',
    },
    {
      id: 'beat-4',
      on: { kind: 'region.merge-committed', nth: 1 },
      caption:
        'Store 2 now serves keys that store 1 timestamped, so it flushes its TSO cache before accepting another write.',
    },
  ],
});

import { ms, staleTsCacheStory } from './timestamps-setup.ts';

/** The story of tikv#12697: a merge brings in data newer than the leader's cached timestamps. */
export const mergeWithoutFlushStory = staleTsCacheStory({
  id: 'h5-merge-without-flush',
  title: 'A merge brings in data with newer timestamps',
  shows:
    'Region 1, led by store 1, is merged into Region 2, led by store 2, whose cached timestamps are older. No leader changes, so the merge itself must ' +
    'trigger a flush (R-FLUSH-MERGE).',
  then: [
    { at: ms(3_100), do: 'mergeRegion', region: 1, target: 2 },
    { at: ms(3_600), do: 'put', key: 'a', value: 'v2' },
    { at: ms(4_500), do: 'get', key: 'a' },
  ],
  beats: [
    {
      id: 'beat-3',
      on: { kind: 'region.merge-prepared', nth: 1 },
      caption: 'Region 1 stops taking writes. Its neighbour will take over its keys.',
    },
    {
      id: 'beat-4',
      on: { kind: 'region.merge-committed', nth: 1 },
      caption:
        'Store 2 now leads keys that store 1 has stamped, so it flushes its cache before it takes another write.',
    },
  ],
});

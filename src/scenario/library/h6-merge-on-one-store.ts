import { cutFromPd, healLinkToPd, ms, timestampStory } from './timestamps-setup.ts';

/** The control case for `h5-merge-without-flush`: one store leads both Regions, so the merge needs no flush. */
export const mergeOnOneStoreStory = timestampStory({
  id: 'h6-merge-on-one-store',
  title: 'Merging two Regions with leaders on one store',
  shows:
    'This is the control case for a merge without a timestamp flush. Region 1’s leader is first transferred to store 2, which flushes its TSO ' +
    'cache at that point. The merge does not need another flush, so disabling R-FLUSH-MERGE is harmless here.',
  rules: { off: ['R-FLUSH-MERGE'] },
  commands: [
    cutFromPd(2),
    healLinkToPd(2, ms(1_500)),
    { at: ms(2_000), do: 'put', key: 'a', value: 'v1' },
    { at: ms(2_100), do: 'transferLeader', region: 1, store: 2 },
    { at: ms(3_300), do: 'mergeRegion', region: 1, target: 2 },
    { at: ms(4_200), do: 'put', key: 'a', value: 'v2' },
    { at: ms(4_500), do: 'get', key: 'a' },
  ],
  beats: [
    {
      id: 'beat-1',
      on: { at: 0 },
      caption:
        'Store 1 is the leader of Region 1. Store 2 soon loses its link to PD, so its cached timestamps become stale.',
    },
    {
      id: 'beat-2',
      on: { kind: 'ts.synced', nth: 3 },
      caption: 'Store 2 becomes leader of Region 1, and flushes its TSO cache.',
    },
    {
      id: 'beat-3',
      on: { kind: 'region.merge-committed', nth: 1 },
      caption:
        'Both leaders were on the same store, so no other store has written these keys since the flush.',
    },
  ],
});

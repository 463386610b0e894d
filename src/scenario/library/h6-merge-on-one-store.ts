import { cutFromPd, healLinkToPd, ms, timestampStory } from './timestamps-setup.ts';

/** The control case for `h5-merge-without-flush`: one store leads both Regions, so the merge needs no flush. */
export const mergeOnOneStoreStory = timestampStory({
  id: 'h6-merge-on-one-store',
  title: 'A merge of two Regions that one store leads',
  shows:
    'A control for the merge without a flush. The leadership of Region 1 first moves to store 2, which flushes then. The merge needs no flush of its own, ' +
    'so R-FLUSH-MERGE is off and nothing breaks.',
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
        'Store 1 leads Region 1. Early on, store 2 loses its link to PD, so its cached timestamps grow stale.',
    },
    {
      id: 'beat-2',
      on: { kind: 'ts.synced', nth: 3 },
      caption: 'Store 2 becomes leader of Region 1, and flushes its cache.',
    },
    {
      id: 'beat-3',
      on: { kind: 'region.merge-committed', nth: 1 },
      caption: 'Both Regions had the same leader, so no other store has stamped these keys since the flush.',
    },
  ],
});

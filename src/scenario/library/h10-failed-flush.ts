import { cutFromPd, healLinkToPd, ms, timestampStory } from './timestamps-setup.ts';

export const failedFlushStory = timestampStory({
  id: 'h10-failed-flush',
  title: 'A failed flush must still clear the cache',
  shows:
    'Store 2 becomes leader of Region 1 while it cannot reach PD, so its flush fails. It must discard its cache anyway (R-CLEAR-ON-FAILED-FLUSH). Writes to all ' +
    'its Regions then get no timestamps until PD is back, which trades availability for order.',
  untilUs: ms(8_000),
  commands: [
    cutFromPd(2, ms(2_900)),
    { at: ms(2_950), do: 'put', key: 'a', value: 'v1' },
    { at: ms(3_000), do: 'transferLeader', region: 1, store: 2 },
    { at: ms(3_500), do: 'put', key: 'x', value: 'v1' },
    { at: ms(5_600), do: 'put', key: 'x', value: 'v2' },
    healLinkToPd(2, ms(6_000)),
    { at: ms(7_500), do: 'get', key: 'x' },
  ],
  beats: [
    {
      id: 'beat-1',
      on: { at: 0 },
      caption: 'Store 2 leads Region 2, and has more than a second’s worth of timestamps cached.',
    },
    {
      id: 'beat-2',
      on: { kind: 'raft.transfer-started', nth: 1, region: 1 },
      caption: 'Store 2 is about to lead Region 1 as well, and its link to PD is cut.',
    },
    {
      id: 'beat-3',
      on: { kind: 'ts.flush-failed', nth: 1 },
      caption: 'The flush fails. Store 2 discards its cache, so writes to Region 2 get no timestamps either.',
    },
    {
      id: 'beat-4',
      on: { kind: 'fault.healed', nth: 1 },
      caption: 'The link is back. Store 2 stamps nothing until it has fresh timestamps.',
    },
  ],
});

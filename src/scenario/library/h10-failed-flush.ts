import { cutFromPd, healLinkToPd, ms, timestampStory } from './timestamps-setup.ts';

export const failedFlushStory = timestampStory({
  id: 'h10-failed-flush',
  title: 'A failed flush must still clear the cache',
  shows:
    'Store 2 becomes leader of Region 1 while it cannot reach PD, so its timestamp flush fails. It must discard its TSO cache anyway ' +
    '(R-CLEAR-ON-FAILED-FLUSH). Writes to all its Regions are then blocked until PD is reachable, which trades availability for ' +
    'correct ordering.',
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
      caption: 'Store 2 is the leader of Region 2, and has more than a second’s worth of timestamps cached.',
    },
    {
      id: 'beat-2',
      on: { kind: 'raft.transfer-started', nth: 1, region: 1 },
      caption: 'Store 2 is about to become leader of Region 1 too, and is partitioned from PD.',
    },
    {
      id: 'beat-3',
      on: { kind: 'ts.flush-failed', nth: 1 },
      caption:
        'The flush fails. Store 2 discards its cache, so writes to Region 2 cannot get timestamps either.',
    },
    {
      id: 'beat-4',
      on: { kind: 'fault.healed', nth: 1 },
      caption: 'The partition heals. Store 2 does not accept writes until it has new timestamps.',
    },
  ],
});

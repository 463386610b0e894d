import { HLC_CONFIG, cutFromPd, ms, timestampStory } from './timestamps-setup.ts';

export const hlcTransferStory = timestampStory({
  id: 'hlc-transfer',
  title: 'Hybrid logical clocks (HLC): a leader transfer',
  shows:
    'Store 2 becomes leader of Region 1 while its hybrid logical clock is far behind. It must advance the clock past the Region’s largest timestamp ' +
    '(R-RMT-LEADER), which every replica tracks for this purpose.',
  config: HLC_CONFIG,
  commands: [
    cutFromPd(2),
    { at: ms(3_000), do: 'put', key: 'a', value: 'v1' },
    { at: ms(3_050), do: 'transferLeader', region: 1, store: 2 },
    { at: ms(3_300), do: 'put', key: 'a', value: 'v2' },
    { at: ms(3_500), do: 'get', key: 'a' },
  ],
  beats: [
    {
      id: 'beat-1',
      on: { at: 0 },
      caption:
        'Each store has its own hybrid logical clock (HLC). Store 2 soon loses its link to PD, and its clock stops.',
    },
    {
      id: 'beat-2',
      on: { kind: 'client.acked', nth: 1 },
      caption: 'Store 1 timestamps the first write to key a, and acknowledges it.',
    },
    {
      id: 'beat-3',
      on: { kind: 'ts.led', nth: 3 },
      caption:
        'Store 2 is the leader now. It knows the Region’s largest timestamp, and advances its clock past it.',
    },
  ],
});

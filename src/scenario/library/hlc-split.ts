import { HLC_CONFIG, cutFromPd, ms, timestampStory } from './timestamps-setup.ts';

export const hlcSplitStory = timestampStory({
  id: 'hlc-split',
  title: 'Hybrid logical clocks (HLC): a split',
  shows:
    'Region 1 is split. Store 2, whose clock is behind, becomes leader of the new Region before anything is written to it. The new ' +
    'Region must inherit its parent’s largest timestamp (R-RMT-SPLIT).',
  config: HLC_CONFIG,
  commands: [
    cutFromPd(2),
    { at: ms(3_000), do: 'put', key: 'a', value: 'v1' },
    { at: ms(3_100), do: 'splitRegion', region: 1, key: 'g' },
    { at: ms(3_700), do: 'transferLeader', region: 3, store: 2 },
    { at: ms(4_000), do: 'put', key: 'a', value: 'v2' },
    { at: ms(4_300), do: 'get', key: 'a' },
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
      on: { kind: 'region.updated', nth: 7 },
      caption: 'Region 3 is split off. Its log is new, and does not contain the earlier writes.',
    },
    {
      id: 'beat-4',
      on: { kind: 'raft.transfer-started', nth: 1, region: 3 },
      caption: 'Its leadership is transferred to store 2.',
    },
    {
      id: 'advanced',
      on: { at: ms(3_712) },
      caption:
        'Region 3 has inherited its parent’s largest timestamp, and store 2 advances its clock past it.',
    },
  ],
});

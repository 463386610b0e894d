import { HLC_CONFIG, slowLinkFromPd, ms, timestampStory } from './timestamps-setup.ts';

export const hlcMergeStory = timestampStory({
  id: 'hlc-merge',
  title: 'Hybrid logical clocks (HLC): a merge',
  shows:
    'Region 1 (leader on store 1) is merged into Region 2 (leader on store 2), and store 2’s clock is behind. The surviving leader ' +
    'must advance its clock past the largest timestamp of both Regions (R-RMT-MERGE).',
  config: HLC_CONFIG,
  commands: [
    slowLinkFromPd(2),
    { at: ms(3_000), do: 'put', key: 'a', value: 'v1' },
    { at: ms(3_050), do: 'mergeRegion', region: 1, target: 2 },
    { at: ms(3_450), do: 'put', key: 'a', value: 'v2' },
    { at: ms(4_500), do: 'get', key: 'a' },
  ],
  beats: [
    {
      id: 'beat-1',
      on: { at: 0 },
      caption:
        'Each store has its own hybrid logical clock (HLC). Messages from PD will reach store 2 late, so its clock will lag.',
    },
    {
      id: 'beat-2',
      on: { kind: 'client.acked', nth: 1 },
      caption: 'Store 1 timestamps the first write to key a, and acknowledges it.',
    },
    {
      id: 'beat-3',
      on: { kind: 'region.merge-committed', nth: 1 },
      caption:
        'Store 2 now serves keys that store 1 timestamped. It advances its clock past the largest timestamp of both Regions.',
    },
  ],
});

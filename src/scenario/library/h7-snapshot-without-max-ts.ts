import { HLC_CONFIG, cutFromPd, ms, timestampStory } from './timestamps-setup.ts';

export const snapshotWithoutMaxTsStory = timestampStory({
  id: 'h7-snapshot-without-max-ts',
  title: 'Hybrid logical clocks (HLC): a snapshot',
  shows:
    'Store 4 gets its replica of Region 1 by snapshot, and never sees the individual writes. When it becomes leader, its clock is behind. The snapshot must ' +
    'carry the Region’s largest timestamp (R-RMT-SNAP).',
  config: HLC_CONFIG,
  cluster: { stores: [{ az: 'az-1' }, { az: 'az-2' }, { az: 'az-3' }, { az: 'az-2' }] },
  untilUs: ms(6_000),
  commands: [
    cutFromPd(4),
    { at: ms(3_000), do: 'put', key: 'a', value: 'v1' },
    { at: ms(3_100), do: 'addPeer', region: 1, store: 4 },
    { at: ms(4_500), do: 'transferLeader', region: 1, store: 4 },
    { at: ms(5_000), do: 'put', key: 'a', value: 'v2' },
    { at: ms(5_300), do: 'get', key: 'a' },
  ],
  beats: [
    {
      id: 'beat-1',
      on: { at: 0 },
      caption:
        'Each of the four stores has its own clock. Store 4 soon loses its link to PD, and its clock stops.',
    },
    {
      id: 'beat-2',
      on: { kind: 'client.acked', nth: 1 },
      caption: 'Store 1 timestamps the first write to key a, and acknowledges it.',
    },
    {
      id: 'beat-3',
      on: { kind: 'raft.snapshot-applied', nth: 1, process: 'store-4' },
      caption: 'Store 4 has received Region 1’s data in a snapshot, without any of its log entries.',
    },
    {
      id: 'beat-4',
      on: { kind: 'ts.led', nth: 3 },
      caption:
        'Store 4 is now the leader. The snapshot carried the Region’s largest timestamp, and the store advances its clock past it.',
    },
  ],
});

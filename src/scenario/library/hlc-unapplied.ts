import { HLC_CONFIG, cutFromPd, ms, timestampStory } from './timestamps-setup.ts';

export const hlcUnappliedStory = timestampStory({
  id: 'hlc-unapplied',
  title: 'Hybrid logical clocks (HLC): unapplied entries',
  shows:
    'Stores 2 and 3 have a write to key a in their logs, but have not applied it when store 1 crashes. The new leader must account for ' +
    'all timestamps in its log, not just the applied ones (R-RMT-APPENDED).',
  config: HLC_CONFIG,
  untilUs: ms(8_000),
  commands: [
    cutFromPd(2),
    cutFromPd(3),
    {
      at: ms(2_900),
      do: 'fault',
      id: 'apply-2',
      fault: 'stall-lane',
      with: { process: 'store-2', lane: 'apply', region: 1 },
    },
    {
      at: ms(2_900),
      do: 'fault',
      id: 'apply-3',
      fault: 'stall-lane',
      with: { process: 'store-3', lane: 'apply', region: 1 },
    },
    { at: ms(3_000), do: 'put', key: 'a', value: 'v1' },
    { at: ms(3_100), do: 'kill', process: 'store-1' },
    { at: ms(6_000), do: 'heal', id: 'apply-2' },
    { at: ms(6_000), do: 'heal', id: 'apply-3' },
    { at: ms(6_500), do: 'put', key: 'a', value: 'v2' },
    { at: ms(7_000), do: 'get', key: 'a' },
  ],
  beats: [
    {
      id: 'beat-1',
      on: { at: 0 },
      caption: 'Each of the three stores has its own clock. Stores 2 and 3 soon lose their links to PD.',
    },
    {
      id: 'beat-2',
      on: { kind: 'client.acked', nth: 1 },
      caption: 'Store 1 timestamps the first write to key a, and acknowledges it.',
    },
    {
      id: 'beat-3',
      on: { kind: 'process.crashed', nth: 1 },
      caption:
        'Store 1 is down. The others have the write in their logs, but their apply workers are stalled.',
    },
    {
      id: 'beat-4',
      on: { kind: 'ts.led', nth: 3 },
      caption:
        'Store 2 is elected before it has applied the write. It advances its clock past the timestamps in its log.',
    },
  ],
});

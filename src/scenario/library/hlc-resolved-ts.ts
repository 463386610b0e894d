import { CDC_CLUSTER } from './cdc-cluster.ts';
import { HLC_CONFIG, cutFromPd, healLinkToPd, ms, timestampStory } from './timestamps-setup.ts';

export const hlcResolvedTsStory = timestampStory({
  id: 'hlc-resolved-ts',
  title: 'Hybrid logical clocks (HLC): a resolved ts',
  shows:
    'Store 2 takes over Region 1 while its clock is behind the resolved ts that store 1 has published. The Region’s largest timestamp covers only writes. ' +
    'So the resolved ts must reach the new leader too (R-HLC-RESOLVED), or the changefeed misses its next write.',
  config: HLC_CONFIG,
  untilUs: ms(7_000),
  cluster: CDC_CLUSTER,
  commands: [
    cutFromPd(2),
    { at: ms(1_000), do: 'put', key: 'a', value: 'v1' },
    // The capture's link to store 2 is slowed. A write for which it is already subscribed arrives late, but is not lost.
    {
      at: ms(3_400),
      do: 'fault',
      id: 'far',
      fault: 'slow-link',
      with: { from: 'capture-a', to: 'store-2', ways: 'one', addUs: ms(500) },
    },
    { at: ms(3_500), do: 'transferLeader', region: 1, store: 2 },
    { at: ms(3_800), do: 'put', key: 'a', value: 'v2' },
    healLinkToPd(2, ms(4_000)),
    { at: ms(4_000), do: 'heal', id: 'far' },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        'Each store has its own hybrid logical clock (HLC). Early on, store 2 loses its link to PD, which sets that clock.',
    },
    {
      id: 'written',
      on: { kind: 'client.acked', nth: 1 },
      caption: 'Store 1 stamps a write of key a. No other write follows, but the resolved ts keeps rising.',
    },
    {
      id: 'transfer',
      on: { at: ms(3_500) },
      caption:
        'Store 2 takes over. Raft messages have brought it the resolved ts, and its clock has advanced past that.',
    },
    {
      id: 'again',
      on: { kind: 'client.acked', nth: 2 },
      caption:
        'Store 2 stamps the next write above the resolved ts. The capture resubscribes from there, so it will get the write.',
    },
  ],
});

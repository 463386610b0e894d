import { CDC_CLUSTER } from './cdc-cluster.ts';
import { HLC_CONFIG, cutFromPd, healLinkToPd, ms, timestampStory } from './timestamps-setup.ts';

export const hlcResolvedTsStory = timestampStory({
  id: 'hlc-resolved-ts',
  title: 'Hybrid logical clocks (HLC): a resolved ts',
  shows:
    'Store 2 becomes leader of Region 1 while its clock is behind the resolved ts that store 1 has published. The Region’s largest ' +
    'timestamp only covers writes, so the resolved ts must reach the new leader too (R-HLC-RESOLVED). Otherwise the changefeed misses ' +
    'the next write.',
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
        'Each store has its own hybrid logical clock (HLC), which PD keeps in sync. Store 2 soon loses its link to PD.',
    },
    {
      id: 'written',
      on: { kind: 'client.acked', nth: 1 },
      caption:
        'Store 1 timestamps a write to key a. There are no more writes, but the resolved ts keeps advancing.',
    },
    {
      id: 'transfer',
      on: { at: ms(3_500) },
      caption:
        'Store 2 becomes leader. It received the resolved ts in Raft messages, and has advanced its clock past it.',
    },
    {
      id: 'again',
      on: { kind: 'client.acked', nth: 2 },
      caption:
        'Store 2 gives the next write a timestamp above the resolved ts. The capture resubscribes from there, so it will receive the write.',
    },
  ],
});

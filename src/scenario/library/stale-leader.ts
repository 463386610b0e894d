import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { CONFIG_WITHOUT_SAFE_INTERVAL, CDC_CLUSTER, mixedTraffic } from './cdc-cluster.ts';
import { defineStory } from './story.ts';

/** The story of tikv#7390: a stale leader must not publish a resolved ts. */
export const staleLeaderStory = defineStory({
  id: 'stale-leader',
  title: 'A stale leader must not publish a resolved ts',
  shows:
    'Store 1 is partitioned from the other stores and the clients, but can still reach PD and its capture. The others elect a new ' +
    'leader and keep accepting writes. Store 1 gets new timestamps, but must confirm its leadership with a quorum before it publishes ' +
    'one as the resolved ts. Check-quorum is disabled, so it never steps down on its own.',
  seed: 2,
  cluster: CDC_CLUSTER,
  config: {
    ...CONFIG_WITHOUT_SAFE_INTERVAL,
    raft: { ...CONFIG_WITHOUT_SAFE_INTERVAL.raft, checkQuorum: false },
    causalTs: { ...CONFIG_WITHOUT_SAFE_INTERVAL.causalTs, allocAheadUs: 100 * US_PER_MS },
  },
  workload: [mixedTraffic({ endAtUs: 8 * US_PER_S })],
  commands: [
    {
      at: 2 * US_PER_S,
      do: 'fault',
      id: 'no-clients',
      fault: 'cut-link',
      with: { from: 'client-1', to: 'store-1' },
    },
    {
      at: 2_300 * US_PER_MS,
      do: 'fault',
      id: 'no-2',
      fault: 'cut-link',
      with: { from: 'store-1', to: 'store-2' },
    },
    {
      at: 2_300 * US_PER_MS,
      do: 'fault',
      id: 'no-3',
      fault: 'cut-link',
      with: { from: 'store-1', to: 'store-3' },
    },
    { at: 8_500 * US_PER_MS, do: 'heal', id: 'no-2' },
    { at: 8_500 * US_PER_MS, do: 'heal', id: 'no-3' },
    { at: 8_500 * US_PER_MS, do: 'heal', id: 'no-clients' },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'Store 1 is the Region’s leader, and streams its changes to a capture.',
    },
    {
      id: 'cut',
      on: { at: 2_300 * US_PER_MS },
      caption: 'Store 1 can reach PD and the capture, but neither clients nor the other stores.',
    },
    {
      id: 'elected',
      on: { kind: 'raft.role-changed', nth: 11, region: 1 },
      caption:
        'The others stop receiving heartbeats and elect a leader. Store 1 still considers itself the leader, but without a quorum it cannot publish a resolved ts.',
    },
    {
      id: 'healed',
      on: { at: 8_500 * US_PER_MS },
      caption: 'The partition heals. Once store 1 learns of the new term, it sends NotLeader to the capture.',
    },
  ],
  untilUs: 12 * US_PER_S,
  stopWhenDrained: true,
  rate: 0.3,
});

import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { CONFIG_WITHOUT_SAFE_INTERVAL, CDC_CLUSTER } from './cdc-cluster.ts';
import { defineStory } from './story.ts';

export const oneLockHoldsAllStory = defineStory({
  id: 'one-lock-holds-all',
  title: 'One write blocks the resolved ts of a whole store',
  shows:
    'A write’s memory lock blocks the resolved ts of the whole store. Store 1 proposes a write to Region 4, stops applying that ' +
    'Region’s log, and loses its leadership. The lock remains, so the resolved ts of the unrelated Region 1 stops advancing. Real TiKV ' +
    'behaves the same way.',
  seed: 12,
  cluster: { ...CDC_CLUSTER, splitKeys: ['g', 'm', 's'] },
  config: CONFIG_WITHOUT_SAFE_INTERVAL,
  commands: [
    {
      at: 2 * US_PER_S,
      do: 'fault',
      id: 'slow-apply',
      fault: 'stall-lane',
      with: { process: 'store-1', lane: 'apply', region: 4 },
    },
    { at: 2_200 * US_PER_MS, do: 'put', key: 'x', value: 'stuck' },
    { at: 2_800 * US_PER_MS, do: 'transferLeader', region: 4, store: 2 },
    { at: 4 * US_PER_S, do: 'put', key: 'b', value: 'fine' },
    { at: 8 * US_PER_S, do: 'heal', id: 'slow-apply' },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'There are four Regions. Store 1 is the leader of Regions 1 and 4.',
    },
    {
      id: 'stuck',
      on: { kind: 'raw.proposed', nth: 1 },
      caption:
        'A put to Region 4 is timestamped, locked and proposed. It commits, but store 1 does not apply it, so the lock remains.',
    },
    {
      id: 'transferred',
      on: { kind: 'raft.transfer-started', nth: 1 },
      caption:
        'Store 2 becomes leader of Region 4. The lock is still in store 1’s memory, where it is blocking Region 1.',
    },
    {
      id: 'healed',
      on: { at: 8 * US_PER_S },
      caption:
        'Store 1 applies the write and releases the lock. The resolved ts of all its Regions advances immediately.',
    },
  ],
  untilUs: 10 * US_PER_S,
  rate: 0.4,
});

import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { CONFIG_WITHOUT_SAFE_INTERVAL, CDC_CLUSTER, mixedTraffic } from './cdc-cluster.ts';
import { defineStory } from './story.ts';

/** The story of tikv#19768, which is still open: writes commit, but the resolved ts is stuck. */
export const stuckQuorumStory = defineStory({
  id: 'stuck-quorum',
  title: 'Writes commit, but the resolved ts is stuck',
  shows:
    'This scenario reproduces an open TiKV issue. Region 1 gets a fourth replica while store 2 cannot apply its log, so store 2 stays at the old epoch. ' +
    'Store 3 does not respond to CheckLeader. Writes still commit on three of four replicas, but only stores 1 and 4 confirm the ' +
    'leader, so the resolved ts is stuck. The only symptom is the lag. Transferring the leader to store 3 fixes it.',
  seed: 11,
  cluster: { ...CDC_CLUSTER, stores: [{ az: 'az-1' }, { az: 'az-2' }, { az: 'az-3' }, { az: 'az-1' }] },
  config: CONFIG_WITHOUT_SAFE_INTERVAL,
  workload: [mixedTraffic({ endAtUs: 11 * US_PER_S, thinkUs: 80 * US_PER_MS })],
  commands: [
    {
      at: 2 * US_PER_S,
      do: 'fault',
      id: 'slow-apply',
      fault: 'stall-lane',
      with: { process: 'store-2', lane: 'apply', region: 1 },
    },
    {
      at: 2 * US_PER_S,
      do: 'fault',
      id: 'deaf',
      fault: 'stall-lane',
      with: { process: 'store-3', lane: 'check-leader' },
    },
    { at: 2_200 * US_PER_MS, do: 'addPeer', region: 1, store: 4 },
    { at: 8 * US_PER_S, do: 'transferLeader', region: 1, store: 3 },
  ],
  beats: [
    { id: 'start', on: { at: 0 }, caption: 'The Region has three replicas. Store 1 is the leader.' },
    {
      id: 'stalled',
      on: { at: 2 * US_PER_S },
      caption:
        'Store 2 appends entries but does not apply them, and the CheckLeader worker of store 3 stalls.',
    },
    {
      id: 'joined',
      on: { kind: 'pd.operator-finished', nth: 1 },
      caption:
        'Store 4 joins, so a quorum is three of four. Writes reach a quorum, but CheckLeader does not: store 2 has the old epoch, and store 3 is not responding.',
    },
    {
      id: 'transferred',
      on: { at: 8 * US_PER_S },
      caption:
        'Store 3 becomes leader. Together with stores 1 and 4 it has a quorum, so the resolved ts advances again.',
    },
  ],
  untilUs: 12 * US_PER_S,
  rate: 0.4,
});

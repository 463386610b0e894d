import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { CONFIG_WITHOUT_SAFE_INTERVAL, CDC_CLUSTER, mixedTraffic } from './cdc-cluster.ts';
import { defineStory } from './story.ts';

export const lateOwnerStatusStory = defineStory({
  id: 'late-status',
  title: 'A late checkpoint from a former owner',
  shows:
    'Capture A is the owner, and its latency to etcd rises by six seconds. Its lease expires while a checkpoint is in flight, and ' +
    'capture B becomes the owner and advances the checkpoint. The delayed write is a transaction conditional on the old owner key and ' +
    'status (R-OWNER-TXN-GUARD). Both have changed, so etcd rejects it. Without the guard, the checkpoint moves backward.',
  seed: 12,
  cluster: { ...CDC_CLUSTER, captures: [{ az: 'az-1' }, { az: 'az-2' }] },
  config: CONFIG_WITHOUT_SAFE_INTERVAL,
  workload: [mixedTraffic({ endAtUs: 10 * US_PER_S, thinkUs: 80 * US_PER_MS })],
  commands: [
    {
      at: 3 * US_PER_S,
      do: 'fault',
      id: 'slow',
      fault: 'slow-link',
      with: { from: 'capture-a', to: 'etcd-1', ways: 'one', addUs: 6 * US_PER_S },
    },
    { at: 9_500 * US_PER_MS, do: 'heal', id: 'slow' },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'Capture A is the owner, and writes the checkpoint to etcd on every tick.',
    },
    {
      id: 'slow',
      on: { kind: 'fault.began', nth: 1 },
      caption: 'Messages from A to etcd now take six seconds, both its checkpoints and its keep-alives.',
    },
    {
      id: 'expired',
      on: { kind: 'etcd.lease-expired', nth: 1 },
      caption: 'After three seconds without a keep-alive, A’s lease expires and etcd deletes its keys.',
    },
    {
      id: 'elected',
      on: { kind: 'owner.elected', nth: 2 },
      caption: 'B is the owner now. It takes over the span and continues from the last checkpoint.',
    },
    {
      id: 'late',
      on: { at: 9_010 * US_PER_MS },
      caption:
        'The former owner’s last checkpoint reaches etcd, which rejects it because A’s owner key has been deleted.',
    },
  ],
  untilUs: 13 * US_PER_S,
  stopWhenDrained: true,
  rate: 0.4,
});

import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { CONFIG_WITHOUT_SAFE_INTERVAL, CDC_CLUSTER, mixedTraffic } from './cdc-cluster.ts';
import { defineStory, withProductionKeepalive } from './story.ts';

/** The story of tiflow#9440: a capture keeps writing after its lease has expired. */
export const zombieWriterStory = defineStory({
  id: 'zombie-writer',
  title: 'Fencing a zombie capture',
  shows:
    'Capture A hangs for longer than its lease, with sorted rows in memory. Its span moves to capture B, which writes newer values. ' +
    'Then A resumes and writes its old rows before it learns that its lease has expired. TiKV-CDC has no protection against this, and ' +
    'TiCDC’s owner waits longer before it reassigns a span. Here the downstream cluster rejects an outdated fencing token. Disable ' +
    'R-FENCE to see the damage, or set config.ticdc.fence to leaseWait to use the waiting approach.',
  seed: 14,
  cluster: { ...CDC_CLUSTER, captures: [{ az: 'az-1' }, { az: 'az-2' }] },
  // Resolved timestamps are rare, so many rows are sorted at once and leave in many batches. When the capture pauses, it still holds most
  // of them.
  config: withProductionKeepalive({
    ...CONFIG_WITHOUT_SAFE_INTERVAL,
    cdc: { ...CONFIG_WITHOUT_SAFE_INTERVAL.cdc, minTsIntervalUs: 800 * US_PER_MS },
  }),
  rules: { off: [], on: ['R-FENCE'] },
  workload: [mixedTraffic({ endAtUs: 8 * US_PER_S, keys: 16 })],
  commands: [
    { at: 2_415 * US_PER_MS, do: 'pause', process: 'capture-a' },
    { at: 8_500 * US_PER_MS, do: 'resume', process: 'capture-a' },
  ],
  beats: [
    { id: 'start', on: { at: 0 }, caption: 'Capture A replicates the span, and capture B is idle.' },
    {
      id: 'paused',
      on: { at: 2_415 * US_PER_MS },
      caption:
        'Capture A hangs with rows that are sorted but not sent. This is not detected yet, and the checkpoint stalls.',
    },
    {
      id: 'gone',
      on: { kind: 'etcd.lease-expired', nth: 1 },
      caption:
        'Capture A’s lease has expired. Capture B resumes from the checkpoint and writes newer values.',
    },
    {
      id: 'awake',
      on: { at: 8_500 * US_PER_MS },
      caption:
        'Capture A resumes and sends its stale rows. Only the fencing token keeps them out of the downstream cluster.',
    },
  ],
  untilUs: 14 * US_PER_S,
  stopWhenDrained: true,
  rate: 0.4,
});

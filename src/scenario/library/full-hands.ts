import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { CONFIG_WITHOUT_SAFE_INTERVAL, CDC_CLUSTER, mixedTraffic } from './cdc-cluster.ts';
import { defineStory } from './story.ts';

/** The story of a capture that dies with rows that it has received but not yet written. */
export const unsentRowsCrashStory = defineStory({
  id: 'full-hands',
  title: 'A capture dies with unsent rows',
  shows:
    'The link from capture B to the downstream cluster is slow, so changes pile up in its sink. The span’s resolved ts advances, but ' +
    'the checkpoint only covers flushed rows (R-CKPT-AFTER-FLUSH). Then B crashes. Capture A must resume from the checkpoint ' +
    '(R-REDISPATCH-FROM-CKPT), because only B had the rows between the checkpoint and the resolved ts.',
  seed: 11,
  cluster: {
    ...CDC_CLUSTER,
    captures: [{ az: 'az-1' }, { az: 'az-2' }],
    changefeeds: [{ id: 'cf-1', atUs: 0, startKey: '', endKey: '', spans: 2 }],
  },
  config: {
    ...CONFIG_WITHOUT_SAFE_INTERVAL,
    client: { ...CONFIG_WITHOUT_SAFE_INTERVAL.client, rpcTimeoutUs: 5 * US_PER_S },
  },
  // Most keys are written only once or twice, so that a later write does not hide a lost change.
  workload: [mixedTraffic({ keys: 400, endAtUs: 5 * US_PER_S })],
  commands: [
    {
      at: 2 * US_PER_S,
      do: 'fault',
      id: 'slow',
      fault: 'slow-link',
      with: { from: 'capture-b', to: 'r-store-101', ways: 'one', addUs: 2 * US_PER_S },
    },
    { at: 3_500 * US_PER_MS, do: 'kill', process: 'capture-b' },
    { at: 5 * US_PER_S, do: 'heal', id: 'slow' },
  ],
  beats: [
    { id: 'start', on: { at: 0 }, caption: 'Two captures replicate one span each.' },
    {
      id: 'slow',
      on: { kind: 'fault.began', nth: 1 },
      caption:
        'Latency from capture B to the downstream rises by two seconds. B keeps receiving rows, but the checkpoint waits until they are acknowledged.',
    },
    {
      id: 'dead',
      on: { kind: 'process.crashed', nth: 1 },
      caption: 'Capture B crashes, and loses every row that it had received but not sent.',
    },
    {
      id: 'gone',
      on: { kind: 'capture.gone', nth: 1 },
      caption:
        'Capture B’s lease has expired. Capture A takes over the span and resumes from the checkpoint. Some changes are written twice, but none are lost.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption:
        'The clusters match. If either rule is disabled, the checkpoint passes B’s unsent rows, or they are never written.',
    },
  ],
  untilUs: 10 * US_PER_S,
  stopWhenDrained: true,
  rate: 0.3,
});

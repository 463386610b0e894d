import { US_PER_S } from '../../model/time.ts';
import { CONFIG_WITHOUT_SAFE_INTERVAL, CDC_CLUSTER, mixedTraffic } from './cdc-cluster.ts';
import { defineStory } from './story.ts';

/** The story of tikv#10135: the memory quota of event feeds. */
export const slowCaptureStory = defineStory({
  id: 'slow-capture',
  title: 'A hung capture exhausts a store’s memory quota',
  shows:
    'The capture hangs for two seconds while writes continue. Its events are buffered in the stores’ memory, which has a small quota. ' +
    'When the quota is exhausted, the store ends the subscription with Congested and drops the events. The capture resubscribes and ' +
    'scans what it missed. Nothing is lost, and memory stays ' +
    'bounded.',
  seed: 10,
  cluster: CDC_CLUSTER,
  config: {
    ...CONFIG_WITHOUT_SAFE_INTERVAL,
    cdc: { ...CONFIG_WITHOUT_SAFE_INTERVAL.cdc, sinkMemoryQuotaBytes: 6_000, streamWindowBytes: 2_000 },
    net: { ...CONFIG_WITHOUT_SAFE_INTERVAL.net, keepaliveTimeoutUs: 5 * US_PER_S },
  },
  // During the capture's two-second pause, the threads write three times as much as the memory quota holds.
  workload: [mixedTraffic({ threads: 6, endAtUs: 6 * US_PER_S })],
  commands: [
    { at: 2 * US_PER_S, do: 'pause', process: 'capture-a' },
    { at: 4 * US_PER_S, do: 'resume', process: 'capture-a' },
  ],
  beats: [
    { id: 'start', on: { at: 0 }, caption: 'The capture replicates the writes.' },
    {
      id: 'paused',
      on: { at: 2 * US_PER_S },
      caption:
        'The capture hangs. Its flow-control window closes, and the store buffers what it cannot send.',
    },
    {
      id: 'congested',
      on: { kind: 'cdc.error', nth: 1 },
      caption:
        'The quota is exhausted. The store cannot reject writes that are already applied, so it ends the subscription with Congested.',
    },
    {
      id: 'back',
      on: { at: 4 * US_PER_S },
      caption: 'The capture resumes, receives the error, and resubscribes from its resolved ts.',
    },
  ],
  untilUs: 10 * US_PER_S,
  stopWhenDrained: true,
  rate: 0.3,
});

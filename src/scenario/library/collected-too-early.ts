import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { CONFIG_WITHOUT_SAFE_INTERVAL, CDC_CLUSTER, mixedTraffic } from './cdc-cluster.ts';
import { defineStory } from './story.ts';

export const gcTooEarlyStory = defineStory({
  id: 'collected-too-early',
  title: 'Garbage collection must wait for a paused changefeed',
  shows:
    'Garbage collection (GC) removes overwritten versions and delete markers after two seconds, but a changefeed is paused for longer. ' +
    'The owner keeps PD’s GC safe point below the checkpoint (R-GC-SAFEPOINT), so the scan finds every delete when the changefeed ' +
    'resumes. Without the rule, the markers are collected, and deleted keys remain downstream permanently. With config.ticdc.gcTtlUs ' +
    'set to 2s, the protection expires first, and the changefeed fails with ' +
    'ErrGCTTLExceeded.',
  seed: 21,
  cluster: CDC_CLUSTER,
  /** Real clusters keep versions for ten minutes. This story keeps them for two seconds, and every server checks twice a second. */
  config: {
    ...CONFIG_WITHOUT_SAFE_INTERVAL,
    pd: { ...CONFIG_WITHOUT_SAFE_INTERVAL.pd, gcLifeTimeUs: 2 * US_PER_S, gcRunIntervalUs: 500 * US_PER_MS },
    store: { ...CONFIG_WITHOUT_SAFE_INTERVAL.store, gcPollUs: 500 * US_PER_MS },
    ticdc: { ...CONFIG_WITHOUT_SAFE_INTERVAL.ticdc, gcUpdateUs: 500 * US_PER_MS },
  },
  workload: [mixedTraffic({ endAtUs: 5 * US_PER_S, thinkUs: 60 * US_PER_MS })],
  commands: [
    { at: 3 * US_PER_S, do: 'pauseChangefeed', changefeed: 'cf-1' },
    { at: 8_500 * US_PER_MS, do: 'resumeChangefeed', changefeed: 'cf-1' },
  ],
  beats: [
    { id: 'start', on: { at: 0 }, caption: 'Four threads put and delete 48 keys.' },
    {
      id: 'collected',
      on: { kind: 'gc.collected', nth: 1 },
      caption:
        'After two seconds, PD lets the stores collect overwritten and deleted versions, up to the changefeed’s checkpoint.',
    },
    {
      id: 'paused',
      on: { at: 3.5 * US_PER_S },
      caption:
        'The changefeed is paused. Its checkpoint stops advancing, so the GC safe point must stop too.',
    },
    {
      id: 'still',
      on: { at: 5 * US_PER_S },
      caption: 'The last writes are done. Many keys end up deleted.',
    },
    {
      id: 'resumed',
      on: { kind: 'cdc.subscribed', nth: 2 },
      caption: 'The changefeed resumes, and scans for every change since its checkpoint.',
    },
  ],
  untilUs: 12 * US_PER_S,
  stopWhenDrained: true,
  rate: 0.4,
});

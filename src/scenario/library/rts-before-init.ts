import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { CONFIG_WITHOUT_SAFE_INTERVAL, CDC_CLUSTER, mixedTraffic } from './cdc-cluster.ts';
import { defineStory } from './story.ts';

/** The story of tikv#12156: a resolved ts must not be sent before the incremental scan is complete. */
export const resolvedTsBeforeInitStory = defineStory({
  id: 'rts-before-init',
  title: 'No resolved ts before the scan is complete',
  shows:
    'A changefeed’s start ts predates the existing data, and its scan is slow. A resolved ts guarantees that no older row will follow, ' +
    'so none may be sent before INITIALIZED (R-NO-RTS-BEFORE-INIT). Otherwise the checkpoint overtakes the scan, and after a capture ' +
    'failure, the next capture skips rows that were never ' +
    'sent.',
  seed: 3,
  cluster: {
    ...CDC_CLUSTER,
    captures: [{ az: 'az-1' }, { az: 'az-2' }],
    changefeeds: [{ id: 'cf-1', atUs: 2 * US_PER_S, startKey: '', endKey: '', spans: 1 }],
  },
  config: {
    ...CONFIG_WITHOUT_SAFE_INTERVAL,
    cdc: { ...CONFIG_WITHOUT_SAFE_INTERVAL.cdc, scanBytesPerS: 1_500 },
  },
  workload: [mixedTraffic({ endAtUs: 1_500 * US_PER_MS, thinkUs: 60 * US_PER_MS })],
  commands: [{ at: 2_900 * US_PER_MS, do: 'kill', process: 'capture-a' }],
  beats: [
    { id: 'start', on: { at: 0 }, caption: 'Clients write, with no changefeed yet.' },
    {
      id: 'subscribed',
      on: { kind: 'cdc.subscribed', nth: 1 },
      caption: 'A changefeed starts from the very beginning. Its scan slowly sends the existing rows.',
    },
    {
      id: 'killed',
      on: { kind: 'process.crashed', nth: 1 },
      caption: 'The capture fails in the middle of the scan. Where will the next one start?',
    },
    {
      id: 'initialized',
      on: { kind: 'cdc.initialized', nth: 1 },
      caption: 'Capture B has rescanned everything from the beginning. Only now can the resolved ts advance.',
    },
  ],
  untilUs: 14 * US_PER_S,
  stopWhenDrained: true,
  rate: 0.3,
});

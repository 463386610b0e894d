import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { CONFIG_WITHOUT_SAFE_INTERVAL, CDC_CLUSTER, mixedTraffic } from './cdc-cluster.ts';
import { defineStory } from './story.ts';

/** The story of tikv#12262: two changefeeds subscribe to one Region, and one of them stops. */
export const twoChangefeedsStory = defineStory({
  id: 'two-feeds',
  title: 'Two changefeeds on one Region',
  shows:
    'Two changefeeds subscribe to the same Region and scan slowly. The second is paused before its scan ends, and the store must keep observing the Region ' +
    'for the first. Older TiKV versions stopped observing it for both: the first changefeed lost every later change while its resolved ts kept advancing.',
  seed: 15,
  cluster: {
    ...CDC_CLUSTER,
    changefeeds: [
      { id: 'cf-1', atUs: 1_500 * US_PER_MS, startKey: '', endKey: '', spans: 1 },
      // In a shared target, the changefeed that is behind would overwrite the other's keys with older values.
      { id: 'cf-2', atUs: 1_500 * US_PER_MS, startKey: '', endKey: '', spans: 1, sink: 'blackhole://' },
    ],
  },
  config: {
    ...CONFIG_WITHOUT_SAFE_INTERVAL,
    cdc: { ...CONFIG_WITHOUT_SAFE_INTERVAL.cdc, scanBytesPerS: 6_000 },
  },
  workload: [mixedTraffic({ endAtUs: 6 * US_PER_S })],
  commands: [{ at: 3_400 * US_PER_MS, do: 'pauseChangefeed', changefeed: 'cf-2' }],
  beats: [
    { id: 'start', on: { at: 0 }, caption: 'Clients write to one Region, with no changefeed yet.' },
    {
      id: 'both',
      on: { kind: 'cdc.subscribed', nth: 2 },
      caption: 'Two changefeeds subscribe. Their scans share the store’s speed limit.',
    },
    {
      id: 'paused',
      on: { kind: 'cdc.unsubscribed', nth: 1 },
      caption: 'The second changefeed is paused in the middle of its scan. That must not affect the first.',
    },
    {
      id: 'initialized',
      on: { kind: 'cdc.initialized', nth: 1 },
      caption: 'The first changefeed has finished its scan, and now streams changes.',
    },
  ],
  untilUs: 9 * US_PER_S,
  rate: 0.3,
});

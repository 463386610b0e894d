import { US_PER_S } from '../../model/time.ts';
import { CONFIG_WITHOUT_SAFE_INTERVAL, CDC_CLUSTER, mixedTraffic } from './cdc-cluster.ts';
import { defineStory, withProductionKeepalive } from './story.ts';

/** The story of tikv#15567: one silent store must not delay the resolved ts. */
export const silentStoreStory = defineStory({
  id: 'silent-store',
  title: 'One unresponsive store does not delay the resolved ts',
  shows:
    'Store 3 hangs and does not respond to CheckLeader. Two of three stores are a quorum, so each round ends as soon as they respond. ' +
    'Older TiKV versions waited for every store, so one unresponsive store delayed every resolved ts by the 5-second timeout.',
  seed: 6,
  cluster: CDC_CLUSTER,
  config: withProductionKeepalive({
    ...CONFIG_WITHOUT_SAFE_INTERVAL,
    cdc: { ...CONFIG_WITHOUT_SAFE_INTERVAL.cdc, checkLeaderTimeoutUs: 5 * US_PER_S },
  }),
  workload: [mixedTraffic({ endAtUs: 12 * US_PER_S })],
  commands: [{ at: 2 * US_PER_S, do: 'pause', process: 'store-3' }],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'The Region has replicas on three stores. Store 1 is the leader.',
    },
    {
      id: 'silent',
      on: { at: 2 * US_PER_S },
      caption:
        'Store 3 hangs. The other two are a quorum, so writes continue and the resolved ts keeps advancing.',
    },
    {
      id: 'later',
      on: { at: 8 * US_PER_S },
      caption: 'Six seconds later, neither the Region’s resolved ts nor the changefeed has fallen behind.',
    },
  ],
  untilUs: 13 * US_PER_S,
  rate: 0.5,
});

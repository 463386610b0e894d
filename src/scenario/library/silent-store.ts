import { US_PER_S } from '../../model/time.ts';
import { CONFIG_WITHOUT_SAFE_INTERVAL, CDC_CLUSTER, mixedTraffic } from './cdc-cluster.ts';
import { defineStory, withProductionKeepalive } from './story.ts';

/** The story of tikv#15567: one silent store must not delay the resolved ts. */
export const silentStoreStory = defineStory({
  id: 'silent-store',
  title: 'One silent store does not delay the resolved ts',
  shows:
    'Store 3 freezes and does not answer CheckLeader. Two of three stores are a quorum, so each round ends as soon as they have answered. Older TiKV ' +
    'versions waited for every store, and one dead store delayed every resolved ts by the 5-second timeout.',
  seed: 6,
  cluster: CDC_CLUSTER,
  config: withProductionKeepalive({
    ...CONFIG_WITHOUT_SAFE_INTERVAL,
    cdc: { ...CONFIG_WITHOUT_SAFE_INTERVAL.cdc, checkLeaderTimeoutUs: 5 * US_PER_S },
  }),
  workload: [mixedTraffic({ endAtUs: 12 * US_PER_S })],
  commands: [{ at: 2 * US_PER_S, do: 'pause', process: 'store-3' }],
  beats: [
    { id: 'start', on: { at: 0 }, caption: 'Three stores hold the Region; store 1 leads.' },
    {
      id: 'silent',
      on: { at: 2 * US_PER_S },
      caption: 'Store 3 freezes. The other two are a quorum, so writes and the resolved ts keep advancing.',
    },
    {
      id: 'later',
      on: { at: 8 * US_PER_S },
      caption: 'Six seconds later, the Region and the changefeed are as fresh as before.',
    },
  ],
  untilUs: 13 * US_PER_S,
  rate: 0.5,
});

import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { CONFIG_WITHOUT_SAFE_INTERVAL, CDC_CLUSTER } from './cdc-cluster.ts';
import { defineStory } from './story.ts';

/** The story of a loss that was reproduced on TiKV 8.5.5: docs/protocols/known-bugs.md#a-slow-merge-loses-changes. */
export const mergeResolvedTsStory = defineStory({
  id: 'merge-resolved-ts',
  title: 'A resolved ts for a merged-away Region',
  shows:
    'This data loss was reproduced on TiKV 8.5.5 with TiKV-CDC, by delaying two stores with a failpoint. It has no issue number. The ' +
    'leader of Region 1 commits PrepareMerge but applies it slowly, while Region 2 absorbs the range and accepts a write. With ' +
    'R-RTS-HONOUR-DISCARD disabled, as in the real code, store 1 still reaches a quorum and publishes a resolved ts above that write. ' +
    'A changefeed that ends at the old boundary then loses the row. With the rule enabled, nothing is published after PrepareMerge ' +
    'commits. A changefeed that covers both Regions is safe either way, because it resubscribes from the older of their two ' +
    'checkpoints.',
  seed: 5,
  cluster: {
    ...CDC_CLUSTER,
    splitKeys: ['m'],
    changefeeds: [{ id: 'cf-1', atUs: 0, startKey: '', endKey: 'm', spans: 1 }],
  },
  config: CONFIG_WITHOUT_SAFE_INTERVAL,
  rules: { off: [], on: ['R-RTS-HONOUR-DISCARD'] },
  commands: [
    {
      at: 2 * US_PER_S,
      do: 'fault',
      id: 'slow-1',
      fault: 'stall-lane',
      with: { process: 'store-1', lane: 'apply', region: 1 },
    },
    {
      at: 2 * US_PER_S,
      do: 'fault',
      id: 'slow-3',
      fault: 'stall-lane',
      with: { process: 'store-3', lane: 'apply', region: 1 },
    },
    { at: 2_300 * US_PER_MS, do: 'mergeRegion', region: 1, target: 2 },
    { at: 4 * US_PER_S, do: 'put', key: 'c', value: 'new' },
    { at: 6 * US_PER_S, do: 'heal', id: 'slow-1' },
    { at: 6 * US_PER_S, do: 'heal', id: 'slow-3' },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        'Region 1’s leader is on store 1, and Region 2’s is on store 2. The changefeed covers only Region 1.',
    },
    {
      id: 'stalled',
      on: { at: 2 * US_PER_S },
      caption: 'Stores 1 and 3 stop applying Region 1. Its log keeps growing on all stores.',
    },
    {
      id: 'prepared',
      on: { kind: 'region.merge-prepared', nth: 1 },
      caption:
        'PrepareMerge is committed, but only store 2 has applied it. That is enough, because store 2 is the leader of Region 2.',
    },
    {
      id: 'committed',
      on: { kind: 'region.merge-committed', nth: 1 },
      caption: 'Store 2 has absorbed Region 1’s range and flushed its TSO cache. Store 1 does not know yet.',
    },
    {
      id: 'write',
      on: { at: 4 * US_PER_S },
      caption:
        'A put to the former range of Region 1 goes to Region 2. Store 1 must not publish another resolved ts for Region 1, although store 3 would still confirm it as leader.',
    },
    {
      id: 'healed',
      on: { at: 6 * US_PER_S },
      caption:
        'Store 1 applies the merge and ends the subscription. The capture resubscribes and finds the row in Region 2.',
    },
  ],
  untilUs: 10 * US_PER_S,
  stopWhenDrained: false,
  rate: 0.3,
});

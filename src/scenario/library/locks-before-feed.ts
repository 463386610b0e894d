import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { FOUR_ZONES, defineStory, STORY_CONFIG } from './story.ts';
import {
  TWO_ACCOUNT_SPLIT_KEYS,
  RECOVERY_SITE,
  slowLinkToFirstStore,
  twoAccountWorkload,
} from './txn-parts.ts';

export const locksBeforeChangefeedStory = defineStory({
  id: 'locks-before-feed',
  title: 'Locks that are older than the changefeed',
  shows:
    'The client’s requests take almost a second to reach store 1, so its locks are long-lived and its commit timestamps are old when ' +
    'they arrive. Meanwhile, a changefeed is created. Its incremental scan reads existing locks first (R-TXN-SCAN-LOCKS), and later ' +
    'locks are tracked (R-TXN-TRACK-LOCKS). This keeps the resolved ts below them, and makes their values available when they commit.',
  seed: 9,
  untilUs: 10 * US_PER_S,
  stopWhenDrained: true,
  cluster: {
    ...RECOVERY_SITE,
    azs: FOUR_ZONES,
    splitKeys: TWO_ACCOUNT_SPLIT_KEYS,
    changefeeds: [{ id: 'cf-1', atUs: 3_800 * US_PER_MS, startKey: '', endKey: '', spans: 1 }],
  },
  config: STORY_CONFIG,
  workload: [twoAccountWorkload({ endAtUs: 6 * US_PER_S })],
  commands: [slowLinkToFirstStore(900 * US_PER_MS)],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        'Money moves between account 0 in Region 1 and account 1 in Region 2, with no changefeed yet. The client’s link to store 1 has 0.9 s of extra delay.',
    },
    {
      id: 'locked',
      on: { kind: 'txn.prewrite-proposed', nth: 2, region: 2 },
      caption:
        'A transfer locks account 1. Before it can commit there, both the prewrite and the commit of account 0 must cross the slow link.',
    },
    {
      id: 'scan',
      on: { kind: 'cdc.subscribed', nth: 1, region: 2 },
      caption:
        'The changefeed starts while the lock is held. The lock predates the subscription, so only the scan can find it. It is now blocking Region 2’s resolved ts.',
    },
    {
      id: 'committed',
      on: { kind: 'txn.commit-proposed', nth: 2, region: 2 },
      caption:
        'The commit reaches Region 2 with a timestamp that is almost a second old. The resolved ts has waited below the lock, and the scan has supplied the value.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'Each transfer was replicated atomically.',
    },
  ],
  rate: 0.1,
});

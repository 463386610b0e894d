import { US_PER_MS } from '../../model/time.ts';
import {
  churnUntilWorkloadEnds,
  EIGHT_REGION_SPLIT_KEYS,
  rawkvTestCaseStory,
  THREE_STORES,
} from './matrix.ts';

/** RawKV test case T3 with leader transfers: leadership keeps moving under load. */
export const leaderTransfersUnderLoadStory = rawkvTestCaseStory({
  id: 'rawkv-case-3-3-transfer',
  title: 'RawKV case 3.3: leader transfers under load',
  shows:
    'Leadership moves between stores while every key is written twice. A new leader must give every write a later timestamp than any write that the previous leader acknowledged.',
  cluster: { ...THREE_STORES, splitKeys: EIGHT_REGION_SPLIT_KEYS },
  churn: [churnUntilWorkloadEnds('transfer', 100 * US_PER_MS, 50 * US_PER_MS)],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'A few Regions run on three stores. Their leaders are about to be transferred, one at a time.',
    },
    {
      id: 'first-transfer',
      on: { kind: 'raft.transfer-started', nth: 1 },
      caption:
        'The old leader tells the chosen follower to campaign immediately. Meanwhile, writes are rejected and retried.',
    },
    {
      id: 'synced',
      // The first nine `ts.synced` events come from the first elections of the nine Regions, one of them downstream.
      on: { kind: 'ts.synced', nth: 10 },
      caption:
        'The new leader has flushed its TSO cache and accepts writes. Without the flush, a key’s second put could get the older timestamp.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'The clusters are compared key by key: every value must be v + 1.',
    },
  ],
});

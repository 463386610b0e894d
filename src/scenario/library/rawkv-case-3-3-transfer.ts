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
    'Leadership moves from store to store while every key is put twice. A new leader must stamp every write later than all that its predecessor acknowledged.',
  cluster: { ...THREE_STORES, splitKeys: EIGHT_REGION_SPLIT_KEYS },
  churn: [churnUntilWorkloadEnds('transfer', 100 * US_PER_MS, 50 * US_PER_MS)],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'A few Regions on three stores. Their leaders are about to move, one after the other.',
    },
    {
      id: 'first-transfer',
      on: { kind: 'raft.transfer-started', nth: 1 },
      caption:
        'The old leader tells the chosen follower to campaign at once. Meanwhile, writes are rejected and retried.',
    },
    {
      id: 'synced',
      // The first nine `ts.synced` events come from the first elections of the nine Regions, one of them downstream.
      on: { kind: 'ts.synced', nth: 10 },
      caption:
        'The new leader has fetched fresh timestamps and accepts writes. Otherwise a key’s second put could get the older timestamp.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'Both clusters are compared key by key: every key must hold v + 1.',
    },
  ],
});

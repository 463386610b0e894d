import { US_PER_MS } from '../../model/time.ts';
import {
  churnUntilWorkloadEnds,
  EIGHT_REGION_SPLIT_KEYS,
  RAWKV_CASE_WORKLOAD,
  rawkvTestCaseStory,
  THREE_STORES,
} from './matrix.ts';

/** RawKV test case T3 with merges: neighbours are merged under load, and splits keep providing new ones. */
export const mergesUnderLoadStory = rawkvTestCaseStory({
  id: 'rawkv-case-3-2-merge',
  title: 'RawKV case 3.2: merges under load',
  shows:
    'Adjacent Regions are merged while every key is written twice, and split again so that there is always something to merge. The ' +
    'surviving leader must not use stale timestamps.',
  cluster: { ...THREE_STORES, splitKeys: EIGHT_REGION_SPLIT_KEYS },
  // With more keys, the workload lasts long enough for several merges even at the small default size.
  workload: [{ ...RAWKV_CASE_WORKLOAD, keys: 40 }],
  // Keep splits and merges infrequent enough that a Region outlives the lag of its resolved ts. Otherwise every new subscription would scan
  // from the same old checkpoint.
  churn: [
    churnUntilWorkloadEnds('merge', 700 * US_PER_MS, 50 * US_PER_MS),
    churnUntilWorkloadEnds('split', 900 * US_PER_MS, 350 * US_PER_MS),
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'Many small Regions on three stores. They are about to be merged.',
    },
    {
      id: 'prepared',
      on: { kind: 'region.merge-prepared', nth: 1 },
      caption: 'The source Region stops accepting writes, and sends the target its last log position.',
    },
    {
      id: 'committed',
      on: { kind: 'region.merge-committed', nth: 1 },
      caption:
        'The target has absorbed the range. Its leader flushes its TSO cache, because the source may have used newer timestamps.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'The clusters are compared key by key: every value must be v + 1.',
    },
  ],
});

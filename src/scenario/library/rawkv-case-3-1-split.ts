import { US_PER_MS } from '../../model/time.ts';
import { churnUntilWorkloadEnds, rawkvTestCaseStory, THREE_STORES } from './matrix.ts';

/** RawKV test case T3 with splits: Regions are split under load. */
export const splitsUnderLoadStory = rawkvTestCaseStory({
  id: 'rawkv-case-3-1-split',
  title: 'RawKV case 3.1: splits under load',
  shows:
    'Regions are split repeatedly while every key is written twice. Each split ends the subscriptions to the old Region, and no change may be lost in the process.',
  cluster: THREE_STORES,
  churn: [churnUntilWorkloadEnds('split', 150 * US_PER_MS, 100 * US_PER_MS)],
  beats: [
    { id: 'start', on: { at: 0 }, caption: 'One Region on three stores is about to be split into many.' },
    {
      id: 'first-split',
      on: { kind: 'region.split-proposed', nth: 1 },
      caption: 'The first split. The store rejects writes with the old epoch.',
    },
    {
      id: 'ended',
      on: { kind: 'cdc.error', nth: 1 },
      caption:
        'Another split ends a subscription. The capture subscribes to both halves from the same timestamp.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'The clusters are compared key by key: every value must be v + 1.',
    },
  ],
});

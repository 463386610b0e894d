import { US_PER_MS } from '../../model/time.ts';
import { RAWKV_CASE_CHANGEFEED, RAWKV_CASE_WORKLOAD, rawkvTestCaseStory, SINGLE_STORE } from './matrix.ts';

/**
 * RawKV test case T2, with the changefeed starting between the first and the second put, so that changes come partly by scan and partly
 * live.
 */
export const changefeedBetweenPutsStory = rawkvTestCaseStory({
  id: 'rawkv-case-2-between',
  title: 'RawKV case 2: changefeed between the puts',
  shows:
    'The changefeed is created after every key has its first value, and before the second. Its capture subscribes during the second round, so v + 1 arrives by ' +
    'the incremental scan for some keys, and as a change for the rest.',
  cluster: {
    ...SINGLE_STORE,
    changefeeds: [{ ...RAWKV_CASE_CHANGEFEED, after: 'first-puts', atUs: 100 * US_PER_MS }],
  },
  workload: [{ ...RAWKV_CASE_WORKLOAD, pauseBetweenUs: 300 * US_PER_MS }],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'Each thread writes v to each of its keys. There is no changefeed yet.',
    },
    {
      id: 'created',
      on: { kind: 'cdc.subscribed', nth: 1 },
      caption: 'The capture subscribes and scans all keys, while the threads are still writing v + 1.',
    },
    {
      id: 'initialized',
      on: { kind: 'cdc.initialized', nth: 1 },
      caption: 'The scan is complete. Only now may the store publish a resolved ts.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'The clusters are compared key by key: every value must be v + 1.',
    },
  ],
});

import { US_PER_MS } from '../../model/time.ts';
import { RAWKV_CASE_CHANGEFEED, rawkvTestCaseStory, SINGLE_STORE } from './matrix.ts';

/** RawKV test case T2, with the changefeed starting after all writes, so that everything must come from the incremental scan. */
export const changefeedAfterPutsStory = rawkvTestCaseStory({
  id: 'rawkv-case-2-after',
  title: 'RawKV case 2: changefeed after the puts',
  shows:
    'The changefeed is created after every key has been set to v + 1. There are no later changes, so the incremental scan must find the latest version of every key.',
  cluster: {
    ...SINGLE_STORE,
    changefeeds: [{ ...RAWKV_CASE_CHANGEFEED, after: 'workload', atUs: 100 * US_PER_MS }],
  },
  beats: [
    { id: 'start', on: { at: 0 }, caption: 'Each thread writes v, then v + 1. There is no changefeed yet.' },
    {
      id: 'created',
      on: { kind: 'cdc.subscribed', nth: 1 },
      caption: 'All writes are done. The changefeed starts, and relies entirely on its incremental scan.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'The clusters are compared key by key: every value must be v + 1.',
    },
  ],
});

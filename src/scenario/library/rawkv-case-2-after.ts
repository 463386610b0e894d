import { US_PER_MS } from '../../model/time.ts';
import { RAWKV_CASE_CHANGEFEED, rawkvTestCaseStory, SINGLE_STORE } from './matrix.ts';

/** RawKV test case T2, with the changefeed starting after all writes, so that everything must come from the incremental scan. */
export const changefeedAfterPutsStory = rawkvTestCaseStory({
  id: 'rawkv-case-2-after',
  title: 'RawKV case 2: changefeed after the puts',
  shows:
    'The changefeed is created when every key already holds v + 1. No change follows, so the incremental scan must find the newest version of every key.',
  cluster: {
    ...SINGLE_STORE,
    changefeeds: [{ ...RAWKV_CASE_CHANGEFEED, after: 'workload', atUs: 100 * US_PER_MS }],
  },
  beats: [
    { id: 'start', on: { at: 0 }, caption: 'Every thread puts v, then v + 1. There is no changefeed yet.' },
    {
      id: 'created',
      on: { kind: 'cdc.subscribed', nth: 1 },
      caption: 'All writes are done. The changefeed starts, and depends on its scan alone.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'Both clusters are compared key by key: every key must hold v + 1.',
    },
  ],
});

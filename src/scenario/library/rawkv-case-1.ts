import { rawkvTestCaseStory, SINGLE_STORE } from './matrix.ts';

/** RawKV test case T1: the pipeline alone, with no faults. */
export const rawkvPipelineStory = rawkvTestCaseStory({
  id: 'rawkv-case-1',
  title: 'RawKV case 1: the pipeline',
  shows:
    'One capture replicates a single store to a single-store downstream cluster. Every key is written twice, and the downstream must end up with the second value of each.',
  cluster: SINGLE_STORE,
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        'Each thread writes v to each of its keys, then v + 1. The changefeed is running from the start.',
    },
    {
      id: 'initialized',
      on: { kind: 'cdc.initialized', nth: 1 },
      caption: 'The capture has scanned the existing data. From now on it sees each write as it is applied.',
    },
    {
      id: 'finished',
      on: { kind: 'workload.finished', nth: 1 },
      caption: 'All puts are acknowledged. The run continues until the checkpoint passes this point.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'The clusters are compared key by key, and must match.',
    },
  ],
});

import { rawkvTestCaseStory, SINGLE_STORE } from './matrix.ts';

/** RawKV test case T1: the pipeline alone, with no faults. */
export const rawkvPipelineStory = rawkvTestCaseStory({
  id: 'rawkv-case-1',
  title: 'RawKV case 1: the pipeline',
  shows:
    'One store, one capture, and a downstream cluster of one store. Every key is put twice, and in the end the downstream cluster must hold the second value of each.',
  cluster: SINGLE_STORE,
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'Every thread puts v to each of its keys, then v + 1. The changefeed exists from the start.',
    },
    {
      id: 'initialized',
      on: { kind: 'cdc.initialized', nth: 1 },
      caption: 'The capture has scanned the existing data. From now on it sees each write as it is applied.',
    },
    {
      id: 'finished',
      on: { kind: 'workload.finished', nth: 1 },
      caption: 'All puts are acknowledged. The run continues until the checkpoint has passed this moment.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'Both clusters are compared key by key: they must be equal.',
    },
  ],
});

/** The page's worker loads this when Messages is first opened. */
export { contentOf } from './content.ts';
export { flowOf, recordedUntil } from './flow.ts';
export { Recorder } from './recorder.ts';

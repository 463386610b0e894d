/** The message flow of a command. The page's worker loads this module when the Messages tool is first opened. */
export { contentOf } from './content.ts';
export { flowOf, recordedUntil } from './flow.ts';
export { Recorder } from './recorder.ts';

import type { RunEvent } from '../../events/run.ts';
import type { LogLinesFor } from './lines.ts';

export const runLogLines: LogLinesFor<RunEvent['kind']> = {
  'run.drained': () => 'All writes are done and none is in flight: both clusters must now be equal',
  'run.recovered': () => 'Every Region is available, and everything has caught up',
  'run.stuck': ({ words }) => `The run has stopped making progress: ${words}`,
  'check.violated': ({ check, words }) => `Check ${check} is violated: ${words}`,
};

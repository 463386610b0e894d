/** The drawing code that is loaded on demand for a run with read clients. */
export { paintSafeTsView } from './paint-safe-ts-view.ts';
export { paintReadPaths } from './paint-read-paths.ts';
export { readAgeAxisDepth, readLatencyAndAgePlots } from './plots.ts';
export { ReadClientRows } from './reader-rows.tsx';
export { locksHoldingSafeTs } from './safe-ts-columns.ts';

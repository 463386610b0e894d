/** The drawing code that is loaded on demand for a run with read clients. */
export { paintSafeTide } from './paint-safe-tide.ts';
export { paintReadPaths } from './paint-read-paths.ts';
export { readAgeAxisDepth, readPlots } from './plots.ts';
export { ReaderRows } from './reader-rows.tsx';
export { locksToMark } from './safe-ts-columns.ts';

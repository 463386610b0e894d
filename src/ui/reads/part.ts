/** The code that the stage loads on demand for a run with readers. */
export { paintSafeTide } from './paint-safe-tide.ts';
export { paintReadPaths } from './paint-read-paths.ts';
export { readAgeAxisDepth, readPlots } from './plots.ts';
export { ReaderRows } from './reader-rows.tsx';
export { locksToMark } from './safe-ts-columns.ts';

/** The code that the stage loads on demand for a run with readers. */
export { paintSafeTide } from './paint-safe-tide.ts';
export { paintReadPaths } from './paint-ways.ts';
export { readAgeAxisDepth, readPlots } from './plots.ts';
export { ReaderRows } from './reader-rows.tsx';
export { locksToMark } from './safe-water.ts';

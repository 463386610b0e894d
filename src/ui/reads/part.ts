/** The code that the stage loads on demand for a run with readers. */
export { paintSafeTide } from './paint-safe-tide.ts';
export { paintWays } from './paint-ways.ts';
export { depthOfReads, readPlots } from './plots.ts';
export { ReaderRows } from './reader-rows.tsx';
export { locksToMark } from './safe-water.ts';

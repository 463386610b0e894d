export { STREAM_HANDLERS } from './actions.ts';
export { addStreams, clustersOf } from './cluster.ts';
export { streamRows } from './rows.ts';
export { StreamStats } from './stats.ts';
export { streamOutlines, viewPositions, visibleVersions, type ViewPosition } from './delivery.ts';

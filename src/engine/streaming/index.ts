export { STREAM_HANDLERS } from './actions.ts';
export { addStreamingClusters, streamingClustersOf } from './cluster.ts';
export { streamRows } from './rows.ts';
export { StreamStats } from './stats.ts';
export {
  streamingClusterSummaries,
  viewPositions,
  sumOfSqlFrontendVersions,
  type ViewPosition,
} from './delivery.ts';

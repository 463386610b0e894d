import type { PdConfig, StoreConfig } from '../../model/config.ts';

/** Settings for tests in which PD must not schedule anything by itself. The `*ScheduleLimit` values are PD's defaults. */
export const PD_QUIET = {
  schedulers: ['joint-state-checker'],
  etcdTickUs: 500_000,
  etcdElectionUs: 3_000_000,
  patrolUs: 100_000,
  scheduleIntervalUs: 100_000,
  leaderScheduleLimit: 4,
  regionScheduleLimit: 2_048,
  replicaScheduleLimit: 64,
  mergeScheduleLimit: 8,
  hotRegionScheduleLimit: 4,
  freezePlacement: false,
  tolerantSizeRatio: 0,
  regionScoreFormula: 'v2',
  lowSpacePermille: 800,
  highSpacePermille: 700,
  fewReplicas: 100,
  slowStoreRecoveryUs: 9_000_000,
  storeLimitPerMinute: 150,
  storeDisconnectedUs: 2_000_000,
  maxStoreDownUs: 5_000_000,
  maxMergeRegionBytes: 1 << 20,
  maxMergeRegionKeys: 10_000,
  splitMergeIntervalUs: 1_000_000,
  crossTableMerge: true,
  maxReplicas: 0,
  hotRegionOpsPerS: 100,
  gcLifeTimeUs: 600_000_000,
  gcRunIntervalUs: 600_000_000,
} satisfies Partial<PdConfig>;

/** Store settings under which a store acts by itself only after a long time, or under more load than tests have. */
export const STORE_QUIET = {
  peerStaleCheckUs: 1_000_000,
  abnormalLeaderMissingUs: 60_000_000,
  maxLeaderMissingUs: 120_000_000,
  maxPeerDownUs: 2_000_000,
  snapshotBytesPerS: 100 << 20,
  loadSplitQps: 1_000_000,
  loadSplitWindowUs: 100_000,
  slowWriteUs: 100_000,
} satisfies Partial<StoreConfig>;

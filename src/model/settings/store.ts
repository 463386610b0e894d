import { US_PER_MS, US_PER_S } from '../time.ts';
import {
  bytesSetting,
  countSetting,
  longDurationSetting,
  MIB,
  intervalSetting,
  durationSetting,
  integerSetting,
} from './setting.ts';

/** A TiKV store: what its work costs, splits and merges, snapshots, and its reports to PD. */
export const STORE_SETTINGS = {
  /** How long the raftstore gathers a batch of messages before it handles them. TiKV: `raftstore.raft-msg-flush-interval`. */
  pollUs: durationSetting(250),
  /**
   * How long a write takes from getting its timestamp in the storage layer to reaching the raftstore. Modeled: a thread of the scheduler
   * pool (`storage.scheduler-worker-pool-size`, 4 to 8) encodes a write of 1 KiB, fills in its header and hands it to the raftstore's
   * channel.
   */
  storageUs: durationSetting(10),
  /** The mean time until a thread of the scheduler pool takes an atomic command. Modeled: threads do not wait for each other. */
  scheduleUs: durationSetting(50),
  /** What each timestamp that a write takes adds to `storageUs`. Modeled: an atomic counter under a read lock. */
  stampUs: durationSetting(1),
  /**
   * What a write's memory lock adds to `storageUs`, with `batch-tso`. Modeled: an entry is put into the table of memory locks, and taken
   * out.
   */
  guardUs: durationSetting(3),
  /** What it costs to apply a batch of entries, in addition to `applyEntryUs` per entry. Modeled: a RocksDB write batch of small values. */
  applyBatchUs: durationSetting(50),
  /** What it costs to apply each entry of a batch. Modeled: a RocksDB write of a small value. */
  applyEntryUs: durationSetting(5),
  /**
   * What each entry adds to `applyEntryUs` when its Region is captured. Modeled: the CDC observer copies the applied write for the
   * endpoint.
   */
  observeEntryUs: durationSetting(2),
  /** How often a store checks whether a merge that has begun can continue. TiKV: `raftstore.merge-check-tick-interval`. */
  mergeCheckTickUs: intervalSetting(2 * US_PER_S, 200 * US_PER_MS),
  /** Entries that the slowest replica may lag behind for its Region to begin a merge. TiKV: `raftstore.merge-max-log-gap`. */
  mergeMaxLogGap: countSetting(10),
  /**
   * How often a peer without a leader checks whether it still belongs to its Region. TiKV:
   * `raftstore.peer-stale-state-check-interval`.
   */
  peerStaleCheckUs: intervalSetting(300 * US_PER_S, 1 * US_PER_S),
  /**
   * After this long without a leader, a voter asks the other peers whether it is still a member. TiKV:
   * `raftstore.abnormal-leader-missing-duration`.
   */
  abnormalLeaderMissingUs: longDurationSetting(600 * US_PER_S, 3 * US_PER_S),
  /**
   * After this long without a leader, a voter or a learner asks PD whether it is still a member. TiKV:
   * `raftstore.max-leader-missing-duration`.
   */
  maxLeaderMissingUs: longDurationSetting(7_200 * US_PER_S, 10 * US_PER_S),
  /**
   * After this long without a response from a peer, its leader reports it to PD as down. PD replaces the replicas of a Down store only
   * after that report. TiKV: `raftstore.max-peer-down-duration`.
   */
  maxPeerDownUs: longDurationSetting(600 * US_PER_S, 2 * US_PER_S),
  /** How fast snapshots are made and sent. TiKV: `server.snap-io-max-bytes-per-sec` (tikv: src/server/config.rs). */
  snapshotBytesPerS: bytesSetting(100 * MIB),
  /**
   * Requests per second above which a Region is split by load, after ten such windows in a row (the limit
   * `split.load-windows`). TiKV: `split.qps-threshold` (tikv: components/raftstore/src/store/worker/split_config.rs).
   */
  loadSplitQps: countSetting(3_000),
  /** The length of one window in which a Region's load is sampled. */
  loadSplitWindowUs: intervalSetting(1 * US_PER_S, 100 * US_PER_MS),
  /** How often a leader reports its Region to PD. It also reports each change immediately. TiKV: `raftstore.pd-heartbeat-tick-interval`. */
  regionHeartbeatUs: intervalSetting(60 * US_PER_S, 6 * US_PER_S),
  /** How often a store reports to PD. TiKV: `raftstore.pd-store-heartbeat-tick-interval`. */
  storeHeartbeatUs: intervalSetting(10 * US_PER_S, 1 * US_PER_S),
  /** A disk write that takes longer than this raises the store's slow score. TiKV: `raftstore.inspect-interval`. */
  slowWriteUs: durationSetting(100 * US_PER_MS),
  /** The size into which a Region is split once it is 1.5 times as large; 0: no splits by size. TiKV: `coprocessor.region-split-size`. */
  regionSplitBytes: integerSetting(0, 1_099_511_627_776, 256 * MIB),
  /** How often a store asks PD for the GC safe point. TiKV: `POLL_SAFE_POINT_INTERVAL` (tikv: src/server/gc_worker/gc_manager.rs). */
  gcPollUs: intervalSetting(10 * US_PER_S),
};

import { US_PER_MS, US_PER_S } from '../time.ts';
import {
  bytesSetting,
  countSetting,
  booleanSetting,
  MIB,
  intervalSetting,
  ticksSetting,
  durationSetting,
  integerSetting,
} from './setting.ts';

/** The Raft group of each Region, in TiKV. */
export const RAFT_SETTINGS = {
  /** The length of one Raft tick, the unit of `heartbeatTicks` and `electionTicks`. TiKV: `raftstore.raft-base-tick-interval`. */
  tickUs: intervalSetting(1 * US_PER_S, 100 * US_PER_MS),
  /** Ticks between a leader's heartbeats. TiKV: `raftstore.raft-heartbeat-ticks`. */
  heartbeatTicks: ticksSetting(2),
  /**
   * The minimum number of ticks without a leader before a follower campaigns. Each timeout is drawn from this number up to, but not
   * including, twice as many. TiKV: `raftstore.raft-election-timeout-ticks`.
   */
  electionTicks: ticksSetting(10),
  /**
   * How long a leader may serve reads without confirming with a quorum. It is less than the shortest election timeout, so the lease ends
   * before any follower may campaign. TiKV: `raftstore.raft-store-max-leader-lease`.
   */
  leaderLeaseUs: durationSetting(9 * US_PER_S, 900 * US_PER_MS),
  /** Whether a peer checks that it would win an election before it increments its term. TiKV: `raftstore.prevote`. */
  preVote: booleanSetting(true),
  /** Whether a leader steps down when it has not heard from a quorum for an election timeout. Always on in TiKV. */
  checkQuorum: booleanSetting(true),
  /** The maximum number of bytes of entries in one append message. TiKV: `raftstore.raft-max-size-per-msg`. */
  maxSizePerMsgBytes: bytesSetting(1 * MIB),
  /** The maximum number of unacknowledged append messages in flight to one follower. TiKV: `raftstore.raft-max-inflight-msgs`. */
  maxInflightMsgs: countSetting(256),
  /**
   * Entries that all peers must have before the log is compacted immediately. With fewer, compaction is postponed a few times. TiKV:
   * `raftstore.raft-log-gc-threshold`.
   */
  logGcThreshold: countSetting(50),
  /** How often a leader checks whether its log can be compacted. TiKV: `raftstore.raft-log-gc-tick-interval`. */
  logGcTickUs: intervalSetting(3 * US_PER_S, 300 * US_PER_MS),
  /**
   * The maximum number of entries that are kept for a lagging peer; beyond that it needs a snapshot. TiKV:
   * `raftstore.raft-log-gc-count-limit`, three quarters of `coprocessor.region-split-size` in entries of 1 KiB.
   */
  logGcCountLimit: countSetting(196_608),
  /**
   * The maximum number of bytes of log that are kept for a lagging peer; beyond that it needs a snapshot. TiKV:
   * `raftstore.raft-log-gc-size-limit`, three quarters of `coprocessor.region-split-size`.
   */
  logGcSizeLimitBytes: bytesSetting(192 * MIB),
  /**
   * Entries that a leader may apply when a quorum has them on disk and its own disk does not yet. TiKV:
   * `raftstore.max-apply-unpersisted-log-limit`.
   */
  maxApplyUnpersisted: integerSetting(0, 1_000_000, 1_024),
  /** Entries that a follower may lag behind and still be the target of a leader transfer. TiKV: `raftstore.leader-transfer-max-log-lag`. */
  leaderTransferMaxLogLag: countSetting(128),
  /** Has no effect, as in TiKV: nothing has read `raftstore.raft-reject-transfer-leader-duration` since tikv#6539. */
  rejectTransferUs: durationSetting(3 * US_PER_S, 300 * US_PER_MS),
  /**
   * Whether idle Regions stop ticking, and followers between their leader's messages. TiKV: `raftstore.hibernate-regions`. It is off with
   * shortened timeouts, because a Region that has stopped ticking looks broken on screen.
   */
  hibernate: booleanSetting(true, false),
};

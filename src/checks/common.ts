import type { CheckSpec } from './check.ts';
import { bankSum } from './txn/bank-sum.ts';
import { causality } from './timestamps/causality.ts';
import { checkpointSoundness } from './capture/checkpoint-soundness.ts';
import { commitOrder } from './raft/commit-order.ts';
import { downstreamEquality } from './capture/downstream-equality.ts';
import { noReplicationLoop } from './capture/no-loop.ts';
import { ownerWritesCheck } from './capture/owner-writes.ts';
import { redoCoverage } from './capture/redo-coverage.ts';
import { splitKeysCheck } from './regions/split-keys.ts';
import { electionSafety } from './raft/election-safety.ts';
import { epochArithmetic } from './regions/epoch-arithmetic.ts';
import { leaderStabilityCheck } from './raft/leader-calm.ts';
import { leaderCompleteness } from './raft/leader-completeness.ts';
import { committedLogKeptCheck } from './raft/log-kept.ts';
import { logMatching } from './raft/log-matching.ts';
import { pointInTimeConsistency } from './capture/point-in-time.ts';
import { storeTimestampOrderCheck } from './timestamps/provider-order.ts';
import { mergeCompleteness } from './regions/merge-completeness.ts';
import { mergeRollbackCheck } from './regions/merge-rollback.ts';
import { rangePartition } from './regions/range-partition.ts';
import { scanSeesWrites } from './rawkv/scan-sees-writes.ts';
import { readYourWrites } from './rawkv/read-your-writes.ts';
import { leaderClockAheadCheck } from './timestamps/region-max-ts.ts';
import { resolvedTsSafety } from './capture/resolved-ts-safety.ts';
import { stampedUnderLeadership } from './timestamps/stamped-under-leadership.ts';
import { resolvedTsProgress } from './capture/resolved-ts-progress.ts';
import { resolvedTsQuorum } from './capture/resolved-ts-quorum.ts';
import { singleWriter } from './capture/single-writer.ts';
import { sinkMemoryQuotaCheck } from './capture/sink-memory.ts';
import { sinkOrder } from './capture/sink-order.ts';
import { scanStreamBoundaryCheck } from './capture/snapshot-cut.ts';
import { casChainCheck } from './rawkv/cas-chain.ts';
import { gcSafePointCheck } from './capture/gc-safe-point.ts';
import { memoryLockCheck } from './rawkv/key-guard.ts';
import { leaseDisjoint } from './raft/lease-disjoint.ts';
import { linearizability } from './rawkv/linearizability.ts';
import { staleStoreIdCheck } from './regions/store-id.ts';
import { versionUniqueness } from './rawkv/version-uniqueness.ts';
import { snapshotIsolation } from './txn/snapshot-isolation.ts';
import { stateMachineSafety } from './raft/state-machine-safety.ts';
import { txnAtomicity } from './txn/txn-atomicity.ts';
import { targetCompleteness } from './capture/target-completeness.ts';
import { targetContents } from './targets/contents.ts';
import { tsoMonotonic } from './timestamps/tso-monotonic.ts';
import { tsoSingleIssuer } from './timestamps/tso-single-issuer.ts';
import { tsoWindow } from './timestamps/tso-window.ts';
import { watermarkOrder } from './capture/watermark-order.ts';
import { writeAvailability } from './timestamps/write-availability.ts';
import { RECOVERY_CHECKS } from './recovery-demanded.ts';

/** The checks that every run has, unless it selects its own. Each tests one guarantee. */
export const COMMON_CHECKS: readonly CheckSpec[] = [
  electionSafety,
  logMatching,
  committedLogKeptCheck,
  leaderCompleteness,
  stateMachineSafety,
  commitOrder,
  leaderStabilityCheck,
  leaseDisjoint,
  rangePartition,
  epochArithmetic,
  splitKeysCheck,
  mergeCompleteness,
  mergeRollbackCheck,
  tsoMonotonic,
  tsoWindow,
  tsoSingleIssuer,
  storeTimestampOrderCheck,
  writeAvailability,
  stampedUnderLeadership,
  leaderClockAheadCheck,
  causality,
  readYourWrites,
  scanSeesWrites,
  linearizability,
  versionUniqueness,
  casChainCheck,
  memoryLockCheck,
  txnAtomicity,
  snapshotIsolation,
  bankSum,
  resolvedTsSafety,
  scanStreamBoundaryCheck,
  resolvedTsQuorum,
  resolvedTsProgress,
  sinkMemoryQuotaCheck,
  sinkOrder,
  singleWriter,
  ownerWritesCheck,
  gcSafePointCheck,
  checkpointSoundness,
  downstreamEquality,
  targetCompleteness,
  targetContents,
  pointInTimeConsistency,
  redoCoverage,
  watermarkOrder,
  staleStoreIdCheck,
  noReplicationLoop,
  ...RECOVERY_CHECKS,
];

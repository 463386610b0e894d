import type { CheckSpec } from './check.ts';
import { bankSumCheck } from './txn/bank-sum.ts';
import { causalityCheck } from './timestamps/causality.ts';
import { checkpointSoundnessCheck } from './capture/checkpoint-soundness.ts';
import { commitOrderCheck } from './raft/commit-order.ts';
import { downstreamEqualityCheck } from './capture/downstream-equality.ts';
import { noReplicationLoopCheck } from './capture/no-loop.ts';
import { ownerWritesCheck } from './capture/owner-writes.ts';
import { redoCoverageCheck } from './capture/redo-coverage.ts';
import { splitKeysCheck } from './regions/split-keys.ts';
import { electionSafetyCheck } from './raft/election-safety.ts';
import { epochArithmeticCheck } from './regions/epoch-arithmetic.ts';
import { leaderStabilityCheck } from './raft/leader-stability.ts';
import { leaderCompletenessCheck } from './raft/leader-completeness.ts';
import { committedLogKeptCheck } from './raft/log-kept.ts';
import { logMatchingCheck } from './raft/log-matching.ts';
import { pointInTimeConsistencyCheck } from './capture/point-in-time.ts';
import { storeTimestampOrderCheck } from './timestamps/store-timestamp-order.ts';
import { mergeCompletenessCheck } from './regions/merge-completeness.ts';
import { mergeRollbackCheck } from './regions/merge-rollback.ts';
import { rangePartitionCheck } from './regions/range-partition.ts';
import { scanSeesWritesCheck } from './rawkv/scan-sees-writes.ts';
import { readYourWritesCheck } from './rawkv/read-your-writes.ts';
import { leaderClockAheadCheck } from './timestamps/leader-clock-ahead.ts';
import { resolvedTsSafetyCheck } from './capture/resolved-ts-safety.ts';
import { stampedUnderLeadershipCheck } from './timestamps/stamped-under-leadership.ts';
import { resolvedTsProgressCheck } from './capture/resolved-ts-progress.ts';
import { resolvedTsQuorumCheck } from './capture/resolved-ts-quorum.ts';
import { singleWriterCheck } from './capture/single-writer.ts';
import { sinkMemoryQuotaCheck } from './capture/sink-memory.ts';
import { sinkOrderCheck } from './capture/sink-order.ts';
import { scanStreamBoundaryCheck } from './capture/scan-stream-boundary.ts';
import { casChainCheck } from './rawkv/cas-chain.ts';
import { gcSafePointCheck } from './capture/gc-safe-point.ts';
import { memoryLockCheck } from './rawkv/memory-lock.ts';
import { leaseDisjointCheck } from './raft/lease-disjoint.ts';
import { linearizabilityCheck } from './rawkv/linearizability.ts';
import { staleStoreIdCheck } from './regions/store-id.ts';
import { versionUniquenessCheck } from './rawkv/version-uniqueness.ts';
import { snapshotIsolationCheck } from './txn/snapshot-isolation.ts';
import { stateMachineSafetyCheck } from './raft/state-machine-safety.ts';
import { txnAtomicityCheck } from './txn/txn-atomicity.ts';
import { targetCompletenessCheck } from './capture/target-completeness.ts';
import { targetContentsCheck } from './targets/contents.ts';
import { tsoMonotonicCheck } from './timestamps/tso-monotonic.ts';
import { tsoSingleIssuerCheck } from './timestamps/tso-single-issuer.ts';
import { tsoWindowCheck } from './timestamps/tso-window.ts';
import { watermarkOrderCheck } from './capture/watermark-order.ts';
import { writeAvailabilityCheck } from './timestamps/write-availability.ts';
import { RECOVERY_CHECKS } from './recovery-checks.ts';

/** The checks that every run has, unless it selects its own. Each tests one guarantee. */
export const COMMON_CHECKS: readonly CheckSpec[] = [
  electionSafetyCheck,
  logMatchingCheck,
  committedLogKeptCheck,
  leaderCompletenessCheck,
  stateMachineSafetyCheck,
  commitOrderCheck,
  leaderStabilityCheck,
  leaseDisjointCheck,
  rangePartitionCheck,
  epochArithmeticCheck,
  splitKeysCheck,
  mergeCompletenessCheck,
  mergeRollbackCheck,
  tsoMonotonicCheck,
  tsoWindowCheck,
  tsoSingleIssuerCheck,
  storeTimestampOrderCheck,
  writeAvailabilityCheck,
  stampedUnderLeadershipCheck,
  leaderClockAheadCheck,
  causalityCheck,
  readYourWritesCheck,
  scanSeesWritesCheck,
  linearizabilityCheck,
  versionUniquenessCheck,
  casChainCheck,
  memoryLockCheck,
  txnAtomicityCheck,
  snapshotIsolationCheck,
  bankSumCheck,
  resolvedTsSafetyCheck,
  scanStreamBoundaryCheck,
  resolvedTsQuorumCheck,
  resolvedTsProgressCheck,
  sinkMemoryQuotaCheck,
  sinkOrderCheck,
  singleWriterCheck,
  ownerWritesCheck,
  gcSafePointCheck,
  checkpointSoundnessCheck,
  downstreamEqualityCheck,
  targetCompletenessCheck,
  targetContentsCheck,
  pointInTimeConsistencyCheck,
  redoCoverageCheck,
  watermarkOrderCheck,
  staleStoreIdCheck,
  noReplicationLoopCheck,
  ...RECOVERY_CHECKS,
];

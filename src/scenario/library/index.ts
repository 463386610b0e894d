import type { ScenarioDoc } from '../document/document.ts';
import { addressReusedStory } from './address-reused.ts';
import { bidirectionalStory } from './both-directions.ts';
import { captureJoinsStory } from './capture-joins.ts';
import { irreversibleDdlStory } from './ddl-no-way-back.ts';
import { casOrderStory } from './h9-cas-order.ts';
import { lockAfterTsStory } from './h8-lock-after-ts.ts';
import { SCHEMA_STORIES } from './schema-stories.ts';
import { threeStreamsStory } from './three-streams.ts';
import { TIMESTAMP_STORIES } from './timestamps.ts';
import { mqConsumerStory } from './mq-consumer.ts';
import { mqOrderLostStory } from './mq-order-lost.ts';
import { storageSinkStory } from './storage-sink.ts';
import { sqlSinkStory } from './sql-sink.ts';
import { targetRefusesStory } from './target-says-no.ts';
import { alertsFireStory } from './alerts-fire.ts';
import { spanHotKeyStory } from './span-hot-key.ts';
import { manyChangefeedsStory } from './many-changefeeds.ts';
import { slowSinkBackpressureStory } from './slow-sink-backpressure.ts';
import { ycsbAStory } from './ycsb-a.ts';
import { busyChangefeedStory } from './busy-feed.ts';
import { duplicateKeyBatchStory } from './one-batch-twice.ts';
import { resolvedTsBeforeInitStory } from './rts-before-init.ts';
import { formerOwnerStory } from './former-owner.ts';
import { gcTooEarlyStory } from './collected-too-early.ts';
import { lateOwnerStatusStory } from './late-status.ts';
import { mergeSubscribedTwiceStory } from './merge-subscribed-twice.ts';
import { staleLeaderStory } from './stale-leader.ts';
import { splitBehindLeaderStory } from './split-behind-leader.ts';
import { mergeResolvedTsStory } from './merge-resolved-ts.ts';
import { silentStoreStory } from './silent-store.ts';
import { resolvedTsStory } from './resolved-ts.ts';
import { scanMeetsSplitStory } from './scan-meets-split.ts';
import { mergedAwayStory } from './merged-away.ts';
import { slowCaptureStory } from './slow-capture.ts';
import { stuckQuorumStory } from './stuck-quorum.ts';
import { oneLockHoldsAllStory } from './one-lock-holds-all.ts';
import { resolvedTsLockFreeStory } from './rts-lock-free.ts';
import { unsentRowsCrashStory } from './full-hands.ts';
import { zombieWriterStory } from './zombie-writer.ts';
import { twoChangefeedsStory } from './two-feeds.ts';
import { lostLeaseStory } from './lost-lease.ts';
import { ownerSwitchStory } from './owner-switch.ts';
import { wrongRemedyStory } from './wrong-remedy.ts';
import { asyncCommitStory } from './async-commit.ts';
import { CONSENSUS_STORIES } from './consensus-stories.ts';
import { DISASTER_STORIES } from './disasters.ts';
import { FOLLOWER_REPLICATION_STORIES } from './follower-replication.ts';
import { halfCommittedStory } from './half-committed.ts';
import { READ_STORIES } from './reads.ts';
import { lateChangefeedStory } from './late-feed.ts';
import { latePrewriteStory } from './late-lock.ts';
import { locksBeforeChangefeedStory } from './locks-before-feed.ts';
import { staleObserveIdStory } from './old-observation.ts';
import { txnLargeSinkStory, txnLongOrLargeStory } from './large-txn.ts';
import {
  txnDeadlockStory,
  txnFairQueueStory,
  txnFollowStory,
  txnLockLostStory,
  txnLocksMoveStory,
} from './pessimistic.ts';
import { txnBankStory } from './txn-bank.ts';
import { stuckLockStory } from './stuck-lock.ts';
import { txnLockHoldsResolvedTsStory } from './txn-lock-holds-resolved-ts.ts';
import { healthyClusterStory } from './healthy-cluster.ts';
import { aStoreDiesStory } from './a-store-dies.ts';
import { systemTourStory } from './first-light.ts';
import { nemesisTikvStory } from './nemesis-tikv.ts';
import { rawkvPipelineStory } from './rawkv-case-1.ts';
import { changefeedAfterPutsStory } from './rawkv-case-2-after.ts';
import { changefeedBetweenPutsStory } from './rawkv-case-2-between.ts';
import { splitsUnderLoadStory } from './rawkv-case-3-1-split.ts';
import { mergesUnderLoadStory } from './rawkv-case-3-2-merge.ts';
import { thousandRegionsStory, hundredRegionsStory } from './many-regions.ts';
import { REGION_STORIES } from './region-stories.ts';
import { leaderTransfersUnderLoadStory } from './rawkv-case-3-3-transfer.ts';
import { writeWithoutPdStory } from './write-without-pd.ts';
import { STREAMING_STORIES } from './streaming.ts';
import type { Story } from './story.ts';

/** All stories, in the order of `raftide list --json`. Lists for people follow catalogue.ts. */
const STORIES: readonly Story[] = [
  systemTourStory,
  aStoreDiesStory,
  healthyClusterStory,
  resolvedTsStory,
  rawkvPipelineStory,
  changefeedBetweenPutsStory,
  changefeedAfterPutsStory,
  splitsUnderLoadStory,
  mergesUnderLoadStory,
  leaderTransfersUnderLoadStory,
  ...REGION_STORIES,
  ...TIMESTAMP_STORIES,
  lockAfterTsStory,
  casOrderStory,
  ycsbAStory,
  busyChangefeedStory,
  lateChangefeedStory,
  captureJoinsStory,
  ownerSwitchStory,
  wrongRemedyStory,
  lostLeaseStory,
  addressReusedStory,
  bidirectionalStory,
  unsentRowsCrashStory,
  twoChangefeedsStory,
  zombieWriterStory,
  oneLockHoldsAllStory,
  resolvedTsLockFreeStory,
  stuckQuorumStory,
  slowCaptureStory,
  mergedAwayStory,
  scanMeetsSplitStory,
  silentStoreStory,
  mqConsumerStory,
  mqOrderLostStory,
  storageSinkStory,
  sqlSinkStory,
  threeStreamsStory,
  targetRefusesStory,
  ...SCHEMA_STORIES,
  irreversibleDdlStory,
  manyChangefeedsStory,
  slowSinkBackpressureStory,
  spanHotKeyStory,
  alertsFireStory,
  mergeResolvedTsStory,
  splitBehindLeaderStory,
  staleLeaderStory,
  mergeSubscribedTwiceStory,
  formerOwnerStory,
  lateOwnerStatusStory,
  gcTooEarlyStory,
  resolvedTsBeforeInitStory,
  duplicateKeyBatchStory,
  nemesisTikvStory,
  txnBankStory,
  txnFollowStory,
  txnLongOrLargeStory,
  txnDeadlockStory,
  txnFairQueueStory,
  txnLocksMoveStory,
  txnLockLostStory,
  txnLargeSinkStory,
  halfCommittedStory,
  latePrewriteStory,
  txnLockHoldsResolvedTsStory,
  stuckLockStory,
  asyncCommitStory,
  locksBeforeChangefeedStory,
  staleObserveIdStory,
  ...CONSENSUS_STORIES,
  writeWithoutPdStory,
  ...FOLLOWER_REPLICATION_STORIES,
  ...READ_STORIES,
  ...DISASTER_STORIES,
  ...STREAMING_STORIES,
  hundredRegionsStory,
  thousandRegionsStory,
];

export interface LibraryEntry {
  readonly id: string;
  readonly title: string;
  readonly shows: string;
}

/** Returns the complete document of a story; null if no story has this id. */
export function libraryDoc(id: string): ScenarioDoc | null {
  return STORIES.find((entry) => entry.id === id) ?? null;
}

export function libraryList(): readonly LibraryEntry[] {
  return STORIES.map(({ id, title, shows }) => ({ id, title, shows }));
}

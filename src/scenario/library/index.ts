import type { ScenarioDoc } from '../document/document.ts';
import { addressReused } from './address-reused.ts';
import { bidirectionalStory } from './both-directions.ts';
import { captureJoins } from './capture-joins.ts';
import { irreversibleDdlStory } from './ddl-no-way-back.ts';
import { h9CasOrder } from './h9-cas-order.ts';
import { h8LockAfterTs } from './h8-lock-after-ts.ts';
import { SCHEMA_STORIES } from './schema-stories.ts';
import { threeStreams } from './three-streams.ts';
import { TIMESTAMP_STORIES } from './timestamps.ts';
import { mqConsumer } from './mq-consumer.ts';
import { mqOrderLost } from './mq-order-lost.ts';
import { storageSink } from './storage-sink.ts';
import { sqlSink } from './sql-sink.ts';
import { targetRefusesStory } from './target-says-no.ts';
import { alertsFire } from './alerts-fire.ts';
import { spanHotKey } from './span-hot-key.ts';
import { manyChangefeeds } from './many-changefeeds.ts';
import { slowSinkBackpressure } from './slow-sink-backpressure.ts';
import { ycsbA } from './ycsb-a.ts';
import { busyChangefeed } from './busy-feed.ts';
import { duplicateKeyBatchStory } from './one-batch-twice.ts';
import { rtsBeforeInit } from './rts-before-init.ts';
import { formerOwner } from './former-owner.ts';
import { gcTooEarlyStory } from './collected-too-early.ts';
import { lateOwnerStatusStory } from './late-status.ts';
import { mergeSubscribedTwice } from './merge-subscribed-twice.ts';
import { staleLeader } from './stale-leader.ts';
import { splitBehindLeader } from './split-behind-leader.ts';
import { mergeResolvedTs } from './merge-resolved-ts.ts';
import { silentStore } from './silent-store.ts';
import { resolvedTs } from './resolved-ts.ts';
import { scanMeetsSplit } from './scan-meets-split.ts';
import { mergedAway } from './merged-away.ts';
import { slowCapture } from './slow-capture.ts';
import { stuckQuorum } from './stuck-quorum.ts';
import { oneLockHoldsAll } from './one-lock-holds-all.ts';
import { rtsLockFree } from './rts-lock-free.ts';
import { unsentRowsCrashStory } from './full-hands.ts';
import { zombieWriter } from './zombie-writer.ts';
import { twoChangefeeds } from './two-feeds.ts';
import { lostLease } from './lost-lease.ts';
import { ownerSwitch } from './owner-switch.ts';
import { asyncCommit } from './async-commit.ts';
import { CONSENSUS_STORIES } from './consensus-stories.ts';
import { DISASTER_STORIES } from './disasters.ts';
import { FOLLOWER_REPLICATION_STORIES } from './follower-replication.ts';
import { halfCommitted } from './half-committed.ts';
import { READ_STORIES } from './reads.ts';
import { lateChangefeed } from './late-feed.ts';
import { latePrewriteStory } from './late-lock.ts';
import { locksBeforeChangefeed } from './locks-before-feed.ts';
import { staleObserveIdStory } from './old-observation.ts';
import { txnLargeSink, txnLongOrLarge } from './large-txn.ts';
import { txnDeadlock, txnFollow, txnLockLost, txnLocksMove } from './pessimistic.ts';
import { txnBank } from './txn-bank.ts';
import { stuckLock } from './stuck-lock.ts';
import { txnLockHoldsResolvedTs } from './txn-lock-holds-resolved-ts.ts';
import { aStoreDies } from './a-store-dies.ts';
import { systemTourStory } from './first-light.ts';
import { nemesisTikv } from './nemesis-tikv.ts';
import { rawkvCase1 } from './rawkv-case-1.ts';
import { rawkvCase2After } from './rawkv-case-2-after.ts';
import { rawkvCase2Between } from './rawkv-case-2-between.ts';
import { rawkvCase31Split } from './rawkv-case-3-1-split.ts';
import { rawkvCase32Merge } from './rawkv-case-3-2-merge.ts';
import { thousandRegionsStory, hundredRegionsStory } from './many-regions.ts';
import { REGION_STORIES } from './region-stories.ts';
import { rawkvCase33Transfer } from './rawkv-case-3-3-transfer.ts';
import { writeWithoutPd } from './write-without-pd.ts';
import { STREAMING_STORIES } from './streaming.ts';
import type { Story } from './story.ts';

/** All stories, in the order of `raftide list --json`. Lists for people follow catalogue.ts. */
const STORIES: readonly Story[] = [
  systemTourStory,
  aStoreDies,
  resolvedTs,
  rawkvCase1,
  rawkvCase2Between,
  rawkvCase2After,
  rawkvCase31Split,
  rawkvCase32Merge,
  rawkvCase33Transfer,
  ...REGION_STORIES,
  ...TIMESTAMP_STORIES,
  h8LockAfterTs,
  h9CasOrder,
  ycsbA,
  busyChangefeed,
  lateChangefeed,
  captureJoins,
  ownerSwitch,
  lostLease,
  addressReused,
  bidirectionalStory,
  unsentRowsCrashStory,
  twoChangefeeds,
  zombieWriter,
  oneLockHoldsAll,
  rtsLockFree,
  stuckQuorum,
  slowCapture,
  mergedAway,
  scanMeetsSplit,
  silentStore,
  mqConsumer,
  mqOrderLost,
  storageSink,
  sqlSink,
  threeStreams,
  targetRefusesStory,
  ...SCHEMA_STORIES,
  irreversibleDdlStory,
  manyChangefeeds,
  slowSinkBackpressure,
  spanHotKey,
  alertsFire,
  mergeResolvedTs,
  splitBehindLeader,
  staleLeader,
  mergeSubscribedTwice,
  formerOwner,
  lateOwnerStatusStory,
  gcTooEarlyStory,
  rtsBeforeInit,
  duplicateKeyBatchStory,
  nemesisTikv,
  txnBank,
  txnFollow,
  txnLongOrLarge,
  txnDeadlock,
  txnLocksMove,
  txnLockLost,
  txnLargeSink,
  halfCommitted,
  latePrewriteStory,
  txnLockHoldsResolvedTs,
  stuckLock,
  asyncCommit,
  locksBeforeChangefeed,
  staleObserveIdStory,
  ...CONSENSUS_STORIES,
  writeWithoutPd,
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

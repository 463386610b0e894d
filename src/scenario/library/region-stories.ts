import { zoneMoveStory } from './az-move.ts';
import { scaleOutBalanceStory } from './balance.ts';
import { casSentTwiceStory } from './cas-sent-twice.ts';
import { forgottenLeaseStory } from './forgotten-lease.ts';
import { hotRegionStory } from './hot-region.ts';
import { isolatedLeaderStory } from './deaf-leader.ts';
import { lateHeartbeatStory } from './late-heartbeat.ts';
import { leaseInMergeStory } from './lease-in-merge.ts';
import { preVoteStory } from './lonely-candidate.ts';
import { mergeCrashInSnapshotStory } from './merge-crash-in-snapshot.ts';
import { mergeGenerationsStory } from './merge-generations.ts';
import { mergeRestartStory } from './merge-restart.ts';
import { mergeRollbackMinorityStory } from './merge-rollback-minority.ts';
import { readAcrossSplitStory } from './read-across-split.ts';
import { mergeMeetsTransferStory } from './merge-meets-transfer.ts';
import { readBeforeOwnTermStory } from './read-before-own-term.ts';
import { majorityLostStory } from './majority-lost.ts';
import { slowDiskEvictedStory } from './slow-disk-evicted.ts';
import { storeLostStory } from './store-lost.ts';
import { storeReplacedStory } from './store-replaced.ts';
import type { Story } from './story.ts';

/** The scripted stories about Regions: how PD schedules them, and merges that go wrong. */
export const REGION_STORIES: readonly Story[] = [
  storeLostStory,
  storeReplacedStory,
  slowDiskEvictedStory,
  majorityLostStory,
  scaleOutBalanceStory,
  hotRegionStory,
  zoneMoveStory,
  mergeGenerationsStory,
  mergeRollbackMinorityStory,
  mergeRestartStory,
  mergeCrashInSnapshotStory,
  isolatedLeaderStory,
  leaseInMergeStory,
  forgottenLeaseStory,
  preVoteStory,
  readAcrossSplitStory,
  readBeforeOwnTermStory,
  lateHeartbeatStory,
  casSentTwiceStory,
  mergeMeetsTransferStory,
];

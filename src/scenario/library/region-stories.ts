import { zoneMove } from './az-move.ts';
import { scaleOutBalanceStory } from './balance.ts';
import { casSentTwice } from './cas-sent-twice.ts';
import { forgottenLease } from './forgotten-lease.ts';
import { hotRegion } from './hot-region.ts';
import { isolatedLeaderStory } from './deaf-leader.ts';
import { lateHeartbeat } from './late-heartbeat.ts';
import { leaseInMerge } from './lease-in-merge.ts';
import { preVoteStory } from './lonely-candidate.ts';
import { mergeCrashInSnapshot } from './merge-crash-in-snapshot.ts';
import { mergeGenerations } from './merge-generations.ts';
import { mergeRestart } from './merge-restart.ts';
import { mergeRollbackMinority } from './merge-rollback-minority.ts';
import { readAcrossSplit } from './read-across-split.ts';
import { mergeMeetsTransfer } from './merge-meets-transfer.ts';
import { readBeforeOwnTerm } from './read-before-own-term.ts';
import { majorityLost } from './majority-lost.ts';
import { slowDiskEvicted } from './slow-disk-evicted.ts';
import { storeLost } from './store-lost.ts';
import { storeReplaced } from './store-replaced.ts';
import type { Story } from './story.ts';

/** The scripted stories about Regions: how PD schedules them, and merges that go wrong. */
export const REGION_STORIES: readonly Story[] = [
  storeLost,
  storeReplaced,
  slowDiskEvicted,
  majorityLost,
  scaleOutBalanceStory,
  hotRegion,
  zoneMove,
  mergeGenerations,
  mergeRollbackMinority,
  mergeRestart,
  mergeCrashInSnapshot,
  isolatedLeaderStory,
  leaseInMerge,
  forgottenLease,
  preVoteStory,
  readAcrossSplit,
  readBeforeOwnTerm,
  lateHeartbeat,
  casSentTwice,
  mergeMeetsTransfer,
];

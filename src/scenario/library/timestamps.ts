import { transferWithoutFlushStory } from './h1-transfer-without-flush.ts';
import { failedFlushStory } from './h10-failed-flush.ts';
import { pdFallsBackStory } from './h11-pd-falls-back.ts';
import { clearAfterInsertStory } from './h12-clear-after-insert.ts';
import { flushTooLateStory } from './h2-flush-too-late.ts';
import { flushTooEarlyStory } from './h3-flush-too-early.ts';
import { stampedBeforeElectedStory } from './h4a-stamped-before-elected.ts';
import { stampedThenDeposedStory } from './h4b-stamped-then-deposed.ts';
import { mergeWithoutFlushStory } from './h5-merge-without-flush.ts';
import { mergeOnOneStoreStory } from './h6-merge-on-one-store.ts';
import { snapshotWithoutMaxTsStory } from './h7-snapshot-without-max-ts.ts';
import { hlcMergeStory } from './hlc-merge.ts';
import { hlcResolvedTsStory } from './hlc-resolved-ts.ts';
import { hlcSplitStory } from './hlc-split.ts';
import { hlcTransferStory } from './hlc-transfer.ts';
import { hlcUnappliedStory } from './hlc-unapplied.ts';
import { pdFailoverAndBackStory } from './pd-failover-and-back.ts';
import { pdLateSaveStory } from './pd-late-save.ts';
import { pdLeaderPausedStory } from './pd-leader-paused.ts';
import type { Story } from './story.ts';

/** The library's stories about timestamps. */
export const TIMESTAMP_STORIES: readonly Story[] = [
  transferWithoutFlushStory,
  flushTooLateStory,
  flushTooEarlyStory,
  stampedBeforeElectedStory,
  stampedThenDeposedStory,
  mergeWithoutFlushStory,
  mergeOnOneStoreStory,
  hlcTransferStory,
  hlcSplitStory,
  hlcMergeStory,
  snapshotWithoutMaxTsStory,
  hlcUnappliedStory,
  hlcResolvedTsStory,
  failedFlushStory,
  pdFallsBackStory,
  clearAfterInsertStory,
  pdFailoverAndBackStory,
  pdLeaderPausedStory,
  pdLateSaveStory,
];

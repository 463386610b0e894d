import type { CheckSpec } from '../check.ts';
import { barrierAlignmentCheck } from './alignment.ts';
import { viewQueryResultCheck } from './query-result.ts';
import { viewContentCheck } from './content.ts';
import { newViewReadsCommittedCheck } from './new-view-reads.ts';
import { streamEpochOrderCheck } from './epoch-order.ts';
import { failureIsolationCheck } from './isolation.ts';
import { viewLogKeptCheck } from './log-kept.ts';
import { restoreFromOneEpochCheck } from './one-epoch.ts';
import { upstreamViewCommitsFirstCheck } from './upstream-first.ts';

export const STREAM_CHECKS: readonly CheckSpec[] = [
  viewContentCheck,
  streamEpochOrderCheck,
  upstreamViewCommitsFirstCheck,
  barrierAlignmentCheck,
  restoreFromOneEpochCheck,
  viewLogKeptCheck,
  failureIsolationCheck,
  newViewReadsCommittedCheck,
  viewQueryResultCheck,
];

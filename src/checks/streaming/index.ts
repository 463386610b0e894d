import type { CheckSpec } from '../check.ts';
import { streamAlignment } from './alignment.ts';
import { streamAnswer } from './answer.ts';
import { streamContent } from './content.ts';
import { streamCreatedBelow } from './created-below.ts';
import { streamEpochOrder } from './epoch-order.ts';
import { streamIsolation } from './isolation.ts';
import { streamLogKept } from './log-kept.ts';
import { streamOneEpoch } from './one-epoch.ts';
import { streamUpstreamFirst } from './upstream-first.ts';

export const STREAM_CHECKS: readonly CheckSpec[] = [
  streamContent,
  streamEpochOrder,
  streamUpstreamFirst,
  streamAlignment,
  streamOneEpoch,
  streamLogKept,
  streamIsolation,
  streamCreatedBelow,
  streamAnswer,
];

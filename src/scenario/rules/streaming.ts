import { defineRule } from './rule.ts';
import type { RuleSpec } from './rule.ts';

const CHECKPOINTS = 'risingwave: docs/dev/src/design/checkpoint.md';
const PARTIAL_CHECKPOINT_ISSUE = 'risingwave#14041';

export const STREAM_RULES: readonly RuleSpec[] = [
  defineRule(
    'R-STREAM-WATERMARK',
    'A table consumes a row from the topic only after the watermark of every partition has reached it.',
    ['stream-content'],
    'tiflow: cdc/owner/ddl_sink.go',
    'ckpt-whole-way',
  ),
  defineRule(
    'R-STREAM-ALIGN',
    'Once a barrier arrives on one input, a join stops reading that input until the barrier arrives on the other.',
    ['stream-alignment'],
    CHECKPOINTS,
    'ckpt-slow-view',
  ),
  defineRule(
    'R-STREAM-CURSOR',
    'A streaming source table commits its changefeed offset atomically with its rows.',
    ['stream-one-epoch'],
    CHECKPOINTS,
    'ckpt-upload-fails',
  ),
  defineRule(
    'R-STREAM-DRAIN',
    'The meta node waits for an in-progress checkpoint commit to finish before it restarts the views involved.',
    ['stream-epoch-order'],
    'risingwave: src/meta/src/barrier/worker.rs',
    'ckpt-view-fails',
  ),
  defineRule(
    'R-STREAM-UPSTREAM-FIRST',
    'A view that reads the log of another view in its database gets a barrier only after its upstream views have committed that epoch.',
    ['stream-upstream-first', 'stream-created-below'],
    PARTIAL_CHECKPOINT_ISSUE,
    'ckpt-query-epoch',
  ),
  defineRule(
    'R-STREAM-PIN-LOG',
    'The meta node retains each epoch of a view’s change log until all of its downstream views in the same database have committed that epoch.',
    ['stream-log-kept'],
    PARTIAL_CHECKPOINT_ISSUE,
    'ckpt-backfill',
  ),
];

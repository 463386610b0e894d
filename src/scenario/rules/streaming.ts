import { rule } from './rule.ts';
import type { RuleSpec } from './rule.ts';

const CHECKPOINTS = 'risingwave: docs/dev/src/design/checkpoint.md';
const PARTIAL = 'risingwave#14041';

export const STREAM_RULES: readonly RuleSpec[] = [
  rule(
    'R-STREAM-WATERMARK',
    'A table takes a row from the topic only when a watermark of every partition covers it.',
    ['stream-content'],
    'tiflow: cdc/owner/ddl_sink.go',
    'ckpt-whole-way',
  ),
  rule(
    'R-STREAM-ALIGN',
    'A join takes nothing from an input that has delivered a barrier, until the other input has too.',
    ['stream-alignment'],
    CHECKPOINTS,
    'ckpt-slow-view',
  ),
  rule(
    'R-STREAM-CURSOR',
    'A table commits its position in the changefeed together with its rows.',
    ['stream-one-epoch'],
    CHECKPOINTS,
    'ckpt-upload-fails',
  ),
  rule(
    'R-STREAM-DRAIN',
    'Meta lets a running commit end before it opens the views in it again.',
    ['stream-epoch-order'],
    'risingwave: src/meta/src/barrier/worker.rs',
    'ckpt-view-fails',
  ),
  rule(
    'R-STREAM-UPSTREAM-FIRST',
    'A view that reads a log of its database gets a barrier only when its upstream views have committed that epoch.',
    ['stream-upstream-first', 'stream-created-below'],
    PARTIAL,
    'ckpt-query-epoch',
  ),
  rule(
    'R-STREAM-PIN-LOG',
    'Meta keeps the log of a view until every reader in its database has committed it.',
    ['stream-log-kept'],
    PARTIAL,
    'ckpt-backfill',
  ),
];

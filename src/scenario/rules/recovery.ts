import { US_PER_S } from '../../model/time.ts';
import type { RuleSpec } from './rule.ts';
import { needing, provoked, rule } from './rule.ts';

const POINT = 'point-in-time';
const COVERAGE = 'redo-coverage';

/** What syncpoints and the redo log rest on. docs/protocols/recovery.md says what happens without each. */
export const RECOVERY_RULES: readonly RuleSpec[] = [
  ...needing(
    'syncpoints',
    rule(
      'R-SYNCPOINT-KEEP',
      'An owner that comes to a syncpoint again leaves its row as it is (INSERT IGNORE).',
      [POINT],
      'tiflow: cdc/syncpointstore/mysql_syncpoint_store.go',
      'dr-syncpoint-race',
    ),
  ),
  ...needing(
    'redo',
    provoked(
      [
        { at: 5 * US_PER_S, do: 'disaster' },
        { at: 8 * US_PER_S, do: 'recover', way: 'redo' },
      ],
      'R-REDO-FIRST',
      'No change goes downstream before the meta file of the redo log covers it.',
      [COVERAGE],
      'tiflow: cdc/scheduler/internal/v3/replication/replication_manager.go',
      'dr-store-outage',
    ),
    rule(
      'R-REDO-ALL-SPANS',
      'The redo log reaches as far as its slowest span, also one that no capture writes just now.',
      [COVERAGE],
      'tiflow#5587',
    ),
    rule(
      'R-REDO-MONOTONE',
      'The resolved ts of the redo log stays where it is when a span that has moved reports an older one.',
      ['watermark-order'],
      'tiflow#7884; tiflow#8601',
    ),
    rule(
      'R-REDO-KEEP',
      'A file of the redo log is deleted only when the checkpoint has passed all of its rows.',
      [COVERAGE],
      'tiflow: cdc/redo/meta_manager.go',
    ),
    rule(
      'R-REDO-PATIENCE',
      'A capture waits minutes for the store of the redo log before it makes the changefeed start over.',
      [],
      'tiflow#8089',
    ),
    rule(
      'R-REDO-APPLY-ALL',
      'Redo apply reads every file that reaches beyond the checkpoint, also one that reaches beyond the resolved ts.',
      [POINT],
      'tiflow#8318',
    ),
    rule(
      'R-REDO-SAFE-MODE',
      'Redo apply replaces a row that upstream inserted: it may be downstream already.',
      [],
      'tiflow#7526; ticdc#2167',
    ),
    rule(
      'R-REDO-APPLY-QUOTA',
      'Redo apply writes in batches that fit its memory quota, however long the log is.',
      ['sink-memory'],
      'tiflow#8085',
    ),
  ),
];

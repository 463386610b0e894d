import { US_PER_S } from '../../model/time.ts';
import type { RuleSpec } from './rule.ts';
import { rulesNeedingFeature, ruleWithCommands, defineRule } from './rule.ts';

const POINT = 'point-in-time';
const COVERAGE = 'redo-coverage';

/** The protocol rules of syncpoints and the redo log. docs/protocols/recovery.md says what happens without each. */
export const RECOVERY_RULES: readonly RuleSpec[] = [
  ...rulesNeedingFeature(
    'syncpoints',
    defineRule(
      'R-SYNCPOINT-KEEP',
      'If an owner reaches the same syncpoint twice, it keeps the existing syncpoint record (INSERT IGNORE).',
      [POINT],
      'tiflow: cdc/syncpointstore/mysql_syncpoint_store.go',
      'dr-syncpoint-race',
    ),
  ),
  ...rulesNeedingFeature(
    'redo',
    ruleWithCommands(
      [
        { at: 5 * US_PER_S, do: 'disaster' },
        { at: 8 * US_PER_S, do: 'recover', way: 'redo' },
      ],
      'R-REDO-FIRST',
      'No change is written downstream until the redo log’s meta file covers it.',
      [COVERAGE],
      'tiflow: cdc/scheduler/internal/v3/replication/replication_manager.go',
      'dr-store-outage',
    ),
    defineRule(
      'R-REDO-ALL-SPANS',
      'The redo log’s resolved ts is the minimum over all spans, including those that no capture is replicating.',
      [COVERAGE],
      'tiflow#5587',
    ),
    defineRule(
      'R-REDO-MONOTONE',
      'The redo log’s resolved ts does not regress when a span that has moved reports an older one.',
      ['watermark-order'],
      'tiflow#7884; tiflow#8601',
    ),
    defineRule(
      'R-REDO-KEEP',
      'A redo log file is deleted only after the checkpoint has passed all of its rows.',
      [COVERAGE],
      'tiflow: cdc/redo/meta_manager.go',
    ),
    defineRule(
      'R-REDO-PATIENCE',
      'If the redo log’s storage is unavailable, a capture retries for minutes before it restarts the changefeed.',
      [],
      'tiflow#8089',
    ),
    defineRule(
      'R-REDO-APPLY-ALL',
      'Redo apply reads every file with rows after the checkpoint, even if some of those rows are after the resolved ts.',
      [POINT],
      'tiflow#8318',
    ),
    defineRule(
      'R-REDO-SAFE-MODE',
      'Redo apply writes an inserted row with REPLACE, because the row may already exist downstream.',
      [],
      'tiflow#7526; ticdc#2167',
    ),
    defineRule(
      'R-REDO-APPLY-QUOTA',
      'Redo apply writes in batches that fit its memory quota, however long the log is.',
      ['sink-memory'],
      'tiflow#8085',
    ),
  ),
];

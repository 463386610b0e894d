import { needing, rule } from './rule.ts';
import type { RuleSpec } from './rule.ts';

/** What a changefeed must do when schemas change. docs/protocols/schema-changes.md says what happens without each. */
export const SCHEMA_RULES: readonly RuleSpec[] = [
  rule(
    'R-DDL-BARRIER',
    'No row of a table goes downstream before an earlier schema change of that table.',
    ['ddl-order'],
    'tiflow: cdc/owner/ddl_manager.go',
    'ddl-index-stops-checkpoint',
  ),
  rule(
    'R-DDL-BARRIER-MIN',
    'The barrier of a table is the earliest of its pending schema changes.',
    ['ddl-order'],
    'tiflow#10668',
    'ddl-index-stops-checkpoint',
  ),
  rule(
    'R-DDL-RESUME',
    'A new owner whose checkpoint is at the stored barrier executes the schema change there, since it may not have been executed.',
    ['ddl-complete'],
    'tiflow#1260',
    'ddl-lost-alter',
  ),
  rule(
    'R-DDL-ONCE',
    'A new owner does not execute the schema change at its checkpoint when the stored barrier is beyond it: later rows may have gone out.',
    ['ddl-once'],
    'tiflow#6927',
    'ddl-truncated-twice',
  ),
  rule(
    'R-DDL-WAIT-INDEX',
    'A schema change is not sent to TiDB while TiDB builds an index of its table.',
    ['ddl-once'],
    'tiflow#10682',
    'ddl-behind-index',
  ),
  rule(
    'R-DDL-FORGET',
    'A changefeed that starts again forgets the schema change and the list of tables that it had in hand.',
    ['tables-covered'],
    'tiflow#7682',
    'ddl-paused-midway',
  ),
  rule(
    'R-DDL-BY-TS',
    'Schema changes are ordered by their commit ts alone, whatever their schema versions.',
    ['ddl-complete', 'ddl-order'],
    'tiflow#11714',
    'ddl-column-first',
  ),
  rule(
    'R-FILTER-RENAME',
    'A changefeed fails when a table is renamed into its filter, since the target has neither that table nor its rows.',
    ['tables-covered', 'target-completeness'],
    'tiflow#3607',
    'ddl-by-name',
  ),
  rule(
    'R-MOUNT-AT-COMMIT',
    'A row is decoded with the schema of its commit ts, not with the newest one.',
    ['target-contents', 'target-completeness'],
    'tiflow: cdc/entry/mounter.go',
    'ddl-column-first',
  ),
  rule(
    'R-MOUNT-DEFAULT',
    'A column that a row lacks has the default with which it was added.',
    ['target-contents'],
    'tiflow#3929; tiflow#4048',
    'ddl-column-first',
  ),
  ...needing(
    'redo',
    rule(
      'R-REDO-DDL',
      'The redo log reaches no further than a schema change that makes a table, until a span pulls that table.',
      ['tables-covered'],
      'tiflow#8963',
      'ddl-no-way-back',
    ),
  ),
];

import { rulesNeedingFeature, defineRule } from './rule.ts';
import type { RuleSpec } from './rule.ts';

/** The protocol rules for schema changes in a changefeed. docs/protocols/schema-changes.md says what happens without each. */
export const SCHEMA_RULES: readonly RuleSpec[] = [
  defineRule(
    'R-DDL-BARRIER',
    'A row is not written downstream until all earlier schema changes to its table have been executed there.',
    ['ddl-order'],
    'tiflow: cdc/owner/ddl_manager.go',
    'ddl-index-stops-checkpoint',
  ),
  defineRule(
    'R-DDL-BARRIER-MIN',
    'A table’s barrier is the commit ts of its earliest pending schema change.',
    ['ddl-order'],
    'tiflow#10668',
    'ddl-index-stops-checkpoint',
  ),
  defineRule(
    'R-DDL-RESUME',
    'If the checkpoint equals the saved barrier, a new owner executes the schema change at that timestamp, because it may not have run yet.',
    ['ddl-complete'],
    'tiflow#1260',
    'ddl-lost-alter',
  ),
  defineRule(
    'R-DDL-ONCE',
    'If the saved barrier is past the checkpoint, a new owner skips the schema change at the checkpoint, because later rows may already be downstream.',
    ['ddl-once'],
    'tiflow#6927',
    'ddl-truncated-twice',
  ),
  defineRule(
    'R-DDL-WAIT-INDEX',
    'A schema change is not sent to TiDB while TiDB is building an index on the same table.',
    ['ddl-once'],
    'tiflow#10682',
    'ddl-behind-index',
  ),
  defineRule(
    'R-DDL-FORGET',
    'A changefeed that restarts discards its in-progress schema change and its cached list of tables.',
    ['tables-covered'],
    'tiflow#7682',
    'ddl-paused-midway',
  ),
  defineRule(
    'R-DDL-BY-TS',
    'Schema changes are ordered by commit ts only, regardless of their schema versions.',
    ['ddl-complete', 'ddl-order'],
    'tiflow#11714',
    'ddl-column-first',
  ),
  defineRule(
    'R-FILTER-RENAME',
    'A changefeed fails if a rename makes a table match its filter, because the downstream has neither that table nor its rows.',
    ['tables-covered', 'target-completeness'],
    'tiflow#3607',
    'ddl-by-name',
  ),
  defineRule(
    'R-MOUNT-AT-COMMIT',
    'A row is decoded with the schema as of its commit ts, not with the latest schema.',
    ['target-contents', 'target-completeness'],
    'tiflow: cdc/entry/mounter.go',
    'ddl-column-first',
  ),
  defineRule(
    'R-MOUNT-DEFAULT',
    'A column that is missing from a row gets the default value that it had when it was added.',
    ['target-contents'],
    'tiflow#3929; tiflow#4048',
    'ddl-column-first',
  ),
  ...rulesNeedingFeature(
    'redo',
    defineRule(
      'R-REDO-DDL',
      'The redo log’s resolved ts does not pass a schema change that creates a table until a span is replicating that table.',
      ['tables-covered'],
      'tiflow#8963',
      'ddl-no-way-back',
    ),
  ),
];

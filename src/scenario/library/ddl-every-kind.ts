import { US_PER_S } from '../../model/time.ts';
import { defineStory, STORY_CONFIG } from './story.ts';
import { bankAndJournal, ddlAt, tablesClusterWithSink } from './table-parts.ts';

/** The scenario with every kind of schema change once. In a sweep over seeds, the random fault injector (nemesis) adds more. */
export const everyDdlStory = defineStory({
  id: 'ddl-every-kind',
  title: 'Every kind of schema change',
  shows:
    'Rows are inserted, updated and deleted while columns, an index and tables are added and dropped. Each DDL pauses its table at a ' +
    'barrier, so MySQL executes DDL and row changes in the same order as the upstream.',
  seed: 4,
  untilUs: 40 * US_PER_S,
  stopWhenDrained: true,
  cluster: tablesClusterWithSink('mysql://root@mysql-1:3306/'),
  config: STORY_CONFIG,
  workload: bankAndJournal(9),
  commands: [
    { ...ddlAt(1_500), op: 'addColumn', table: 'journal', column: 'fee', default: 7 },
    { ...ddlAt(2_500), op: 'addIndex', table: 'journal', column: 'amount' },
    { ...ddlAt(3_500), op: 'createTable', table: 'audit' },
    { ...ddlAt(4_500), op: 'truncateTable', table: 'journal' },
    { ...ddlAt(5_500), op: 'dropColumn', table: 'journal', column: 'note' },
    { ...ddlAt(6_500), op: 'renameTable', table: 'journal', to: 'ledger' },
    { ...ddlAt(8_000), op: 'dropTable', table: 'audit' },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        'Money moves between accounts, and journal rows are inserted and deleted. Each table has its own span.',
    },
    {
      id: 'column',
      on: { kind: 'ddl.pulled', nth: 1 },
      caption:
        'A column is added. Later journal rows wait until MySQL has the column, while the accounts keep replicating.',
    },
    {
      id: 'create',
      on: { kind: 'ddl.pulled', nth: 3 },
      caption: 'CREATE TABLE blocks every table. The owner then assigns the new table to a capture.',
    },
    {
      id: 'truncate',
      on: { kind: 'ddl.pulled', nth: 4 },
      caption:
        'TRUNCATE does not emit row deletions. The journal gets a new table ID, and therefore a new span.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption:
        'MySQL has the same tables, columns and rows as upstream. Click mysql-1 to read the statements.',
    },
  ],
});

import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { defineStory, STORY_CONFIG } from './story.ts';
import { bankAndJournal, ddlAt, tablesClusterWithSink } from './table-parts.ts';

const KAFKA_SINK_URI =
  'kafka://kafka-1:9092/bank?protocol=canal-json&enable-tidb-extension=true&partition-num=3&partition=index-value';

export const ddlColumnFirstStory = defineStory({
  id: 'ddl-column-first',
  title: 'A new column arrives before its DDL',
  shows:
    'Canal-JSON sends DDL events only to partition 0. A consumer of the other partitions can see a new column before it sees the DDL, so it must handle that case. In rows written before the column was added, the column reads as its default value.',
  seed: 4,
  untilUs: 20 * US_PER_S,
  stopWhenDrained: true,
  cluster: tablesClusterWithSink(KAFKA_SINK_URI),
  config: STORY_CONFIG,
  workload: bankAndJournal(6, 40),
  commands: [
    { ...ddlAt(2_000), op: 'addColumn', table: 'journal', column: 'fee', default: 7 },
    // The consumer is stopped to build a backlog, since one that keeps up always gets the schema change before the rows.
    { at: 2_500 * US_PER_MS, do: 'kill', process: 'consumer-bank' },
    { at: 3_800 * US_PER_MS, do: 'restart', process: 'consumer-bank' },
    // Schema changes of one table queue up, so the last one here commits before jobs with a smaller version.
    { ...ddlAt(4_000), op: 'addColumn', table: 'journal', column: 'tax' },
    { ...ddlAt(4_000), op: 'addIndex', table: 'journal', column: 'tax' },
    { ...ddlAt(4_000), op: 'addIndex', table: 'journal', column: 'fee' },
    { ...ddlAt(4_000), op: 'dropColumn', table: 'journal', column: 'note' },
    { ...ddlAt(4_000), op: 'addColumn', table: 'accounts', column: 'fee', default: 1 },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'Rows are dispatched to three partitions by primary key.',
    },
    {
      id: 'column',
      on: { kind: 'ddl.applied', nth: 1 },
      caption:
        'ADD COLUMN goes to partition 0 only. In the other two, rows with the column follow rows without it.',
    },
    {
      id: 'backlog',
      on: { at: 3_800 * US_PER_MS },
      caption:
        'The consumer was offline, and reads its backlog one partition at a time. It sees the new column before the DDL that adds it.',
    },
    {
      id: 'several',
      on: { kind: 'ddl.pulled', nth: 2 },
      caption:
        'Five DDLs run concurrently. They are sent one at a time in commit ts order, which differs from their schema version order.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'Each message has the columns that its table had at its commit ts.',
    },
  ],
});

import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { TRANSFER_WORKLOAD } from './queue-parts.ts';
import { defineStory, STORY_CONFIG, OPTIMISTIC_JOURNAL } from './story.ts';
import { ddlAt, tablesClusterWithSink } from './table-parts.ts';

const MYSQL_SINK_URI = 'mysql://root@mysql-1:3306/';
const endAtUs = 10 * US_PER_S;
const JOURNAL_WORKLOAD = { ...OPTIMISTIC_JOURNAL, kind: 'journal', threads: 1, rows: 12, endAtUs } as const;

export const ddlFilterByNameStory = defineStory({
  id: 'ddl-by-name',
  title: 'A table is renamed to match the filter',
  shows:
    'A changefeed filters tables by name: every bank table except drafts. It keeps replicating the journal after a TRUNCATE. Then drafts is renamed to match the filter, and the changefeed fails because that table does not exist in MySQL.',
  seed: 4,
  untilUs: 30 * US_PER_S,
  stopWhenDrained: true,
  cluster: {
    ...tablesClusterWithSink(MYSQL_SINK_URI),
    splitKeys: ['t3_r0', 't4_r0', 't998_r0'],
    tables: [{ name: 'journal' }, { name: 'drafts' }],
    changefeeds: [
      {
        id: 'cf-1',
        atUs: 0,
        startKey: 't1_r0',
        endKey: '',
        spans: 1,
        filter: ['bank.*', '!bank.drafts'],
        sink: MYSQL_SINK_URI,
      },
    ],
  },
  config: STORY_CONFIG,
  workload: [
    { ...TRANSFER_WORKLOAD, threads: 2, thinkUs: 80 * US_PER_MS, sumPercent: 5, endAtUs },
    { ...JOURNAL_WORKLOAD, id: 'journal', tables: ['bank.journal'], thinkUs: 80 * US_PER_MS },
    // The table `drafts` is empty until it is renamed, so fixing the filter afterwards misses no row.
    { ...JOURNAL_WORKLOAD, id: 'orders', tables: ['bank.orders'], thinkUs: 160 * US_PER_MS },
  ],
  commands: [
    { ...ddlAt(2_000), op: 'truncateTable', table: 'journal' },
    { ...ddlAt(4_500), op: 'renameTable', table: 'drafts', to: 'orders' },
    { at: 7 * US_PER_S, do: 'pauseChangefeed', changefeed: 'cf-1' },
    { at: 7_500 * US_PER_MS, do: 'updateChangefeed', changefeed: 'cf-1', filter: 'bank.*' },
    { at: 8 * US_PER_S, do: 'resumeChangefeed', changefeed: 'cf-1' },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        'The filter is bank.*, !bank.drafts. The accounts and journal tables get spans, but drafts does not.',
    },
    {
      id: 'truncate',
      on: { kind: 'ddl.pulled', nth: 1 },
      caption:
        'TRUNCATE gives the journal a new table ID. Its name is unchanged, so the changefeed keeps replicating it.',
    },
    {
      id: 'renamed',
      on: { kind: 'ddl.done', nth: 2 },
      caption:
        'The drafts table is renamed to orders, which matches the filter. MySQL has no such table to rename, so the changefeed fails.',
    },
    {
      id: 'cure',
      on: { at: 7_500 * US_PER_MS },
      caption:
        'The operator creates drafts in MySQL, adds that old name to the filter, and resumes the changefeed.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'MySQL has executed the RENAME, and has every order.',
    },
  ],
});

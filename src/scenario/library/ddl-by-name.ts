import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { TRANSFER_WORKLOAD } from './queue-parts.ts';
import { defineStory, STORY_CONFIG, OPTIMISTIC_JOURNAL } from './story.ts';
import { ddlAt, tablesClusterWithSink } from './table-parts.ts';

const MYSQL_SINK_URI = 'mysql://root@mysql-1:3306/';
const endAtUs = 10 * US_PER_S;
const JOURNAL_WORKLOAD = { ...OPTIMISTIC_JOURNAL, kind: 'journal', threads: 1, rows: 12, endAtUs } as const;

export const ddlFilterByNameStory = defineStory({
  id: 'ddl-by-name',
  title: 'A table is renamed into the filter',
  shows:
    'A changefeed chooses its tables by name: all of the bank but the drafts. It follows the journal through a TRUNCATE. Then the drafts get a name that the filter accepts, and the changefeed fails, since MySQL has never heard of that table.',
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
        'The filter is bank.*, !bank.drafts. The accounts and the journal get spans, and the drafts do not.',
    },
    {
      id: 'truncate',
      on: { kind: 'ddl.pulled', nth: 1 },
      caption: 'TRUNCATE gives the journal a new table id. Its name stays, so the changefeed follows it.',
    },
    {
      id: 'renamed',
      on: { kind: 'ddl.done', nth: 2 },
      caption:
        'The drafts are renamed to orders, which the filter accepts. MySQL has no table to rename, so the changefeed fails.',
    },
    {
      id: 'cure',
      on: { at: 7_500 * US_PER_MS },
      caption: 'The operator creates the drafts in MySQL, adds their old name to the filter, and resumes.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'MySQL has executed the RENAME, and has every order.',
    },
  ],
});

import { US_PER_S } from '../../model/time.ts';
import { defineStory, STORY_CONFIG } from './story.ts';
import { bankAndJournal, ddlAt, tablesClusterWithSink } from './table-parts.ts';

export const ddlBehindIndexStory = defineStory({
  id: 'ddl-behind-index',
  title: 'A DDL waits behind ADD INDEX',
  shows:
    'TiDB takes 26 s to build an index, but the changefeed stops waiting for it after 10 s. The table’s next DDL is held back until the index is built. Otherwise, that DDL would time out in TiDB’s DDL queue and be queued again on every retry.',
  seed: 4,
  untilUs: 50 * US_PER_S,
  stopWhenDrained: true,
  // With `write-timeout=1s` plus the 5 s that TiCDC adds, a statement times out after 6 s instead of 125 s.
  cluster: tablesClusterWithSink('mysql://root@tidb-1:4000/?write-timeout=1s', 2_600_000),
  config: STORY_CONFIG,
  workload: bankAndJournal(20, 300),
  commands: [
    { ...ddlAt(1_000), op: 'addIndex', table: 'journal', column: 'amount' },
    { ...ddlAt(13_000), op: 'truncateTable', table: 'journal' },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'Two tables are replicated to TiDB: the accounts and a journal with 2.6 million rows.',
    },
    {
      id: 'index',
      on: { kind: 'ddl.sent', nth: 1 },
      caption: 'TiDB starts building an index on the journal, which blocks the checkpoint.',
    },
    {
      id: 'alone',
      on: { kind: 'ddl.finished', nth: 1 },
      caption:
        'After 10 s, the changefeed continues. TiDB has persisted the DDL job, and will finish it even after a restart.',
    },
    {
      id: 'waits',
      on: { kind: 'ddl.postponed', nth: 1 },
      caption:
        'TRUNCATE would queue behind the index build. The owner delays it, and polls TiDB every 5 s until the index is built.',
    },
    {
      id: 'sent',
      on: { kind: 'ddl.sent', nth: 2 },
      caption: 'The index is built. Only now does the owner send TRUNCATE.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'TiDB has executed TRUNCATE once. The changefeed lagged, but never reported an error.',
    },
  ],
});

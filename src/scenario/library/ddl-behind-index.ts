import { US_PER_S } from '../../model/time.ts';
import { defineStory, STORY_CONFIG } from './story.ts';
import { bankAndJournal, ddlAt, tablesClusterWithSink } from './table-parts.ts';

export const ddlBehindIndexStory = defineStory({
  id: 'ddl-behind-index',
  title: 'Waiting behind an index',
  shows:
    'TiDB needs 26 s for an index, and the changefeed goes on after 10 s. The next change of that table waits until the index is built. Sent at once, it would time out in TiDB’s queue, and be queued again with every try.',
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
      caption: 'Two tables flow into TiDB: the accounts and a journal of 2.6 million rows.',
    },
    {
      id: 'index',
      on: { kind: 'ddl.sent', nth: 1 },
      caption: 'TiDB begins to build an index on the journal, and the checkpoint waits.',
    },
    {
      id: 'alone',
      on: { kind: 'ddl.finished', nth: 1 },
      caption:
        'After 10 s the changefeed goes on. TiDB has stored the job, and will finish it even across a restart.',
    },
    {
      id: 'waits',
      on: { kind: 'ddl.postponed', nth: 1 },
      caption:
        'TRUNCATE would queue behind the index. The owner holds it back, and asks TiDB every 5 s whether the index is built.',
    },
    {
      id: 'sent',
      on: { kind: 'ddl.sent', nth: 2 },
      caption: 'The index is built. Only now does the owner send TRUNCATE.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'TiDB has executed TRUNCATE once. The changefeed was behind, but never in error.',
    },
  ],
});

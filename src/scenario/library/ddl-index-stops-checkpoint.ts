import { US_PER_S } from '../../model/time.ts';
import { defineStory, STORY_CONFIG } from './story.ts';
import { bankAndJournal, ddlAt, tablesClusterWithSink } from './table-parts.ts';

export const indexStopsCheckpointStory = defineStory({
  id: 'ddl-index-stops-checkpoint',
  title: 'ADD INDEX blocks the checkpoint',
  shows:
    'MySQL takes 14 s to build an index on the journal. The journal’s rows and the checkpoint are blocked the whole time, while the accounts keep replicating. With a TiDB downstream, the changefeed would wait 10 s and then continue while the index is built.',
  seed: 4,
  untilUs: 40 * US_PER_S,
  stopWhenDrained: true,
  cluster: tablesClusterWithSink('mysql://root@mysql-1:3306/', 1_400_000),
  config: STORY_CONFIG,
  workload: bankAndJournal(18, 200),
  commands: [
    { ...ddlAt(2_000), op: 'addIndex', table: 'journal', column: 'amount' },
    { ...ddlAt(8_000), op: 'addColumn', table: 'journal', column: 'fee', default: 0 },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'Two tables are replicated to MySQL: the accounts and a journal with 1.4 million rows.',
    },
    {
      id: 'index',
      on: { kind: 'ddl.sent', nth: 1 },
      caption:
        'The checkpoint has reached ADD INDEX, and MySQL is building the index. Later journal rows have to wait.',
    },
    {
      id: 'flows',
      on: { at: 5 * US_PER_S },
      caption:
        'The accounts still replicate without delay, but the checkpoint is stuck at ADD INDEX and the lag is growing.',
    },
    {
      id: 'second',
      on: { kind: 'ddl.pulled', nth: 2 },
      caption:
        'A second DDL on the journal queues behind the first. The table’s barrier stays at the earlier one.',
    },
    {
      id: 'built',
      on: { kind: 'ddl.finished', nth: 1 },
      caption: 'The index is built. The backlog of rows is written, up to the next barrier.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption:
        'The checkpoint has caught up. Nothing was lost, but for 14 s a failover would have resumed from ADD INDEX.',
    },
  ],
});

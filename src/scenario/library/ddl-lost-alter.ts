import { US_PER_S } from '../../model/time.ts';
import { defineStory, STORY_CONFIG } from './story.ts';
import { bankAndJournal, ddlAt, OWNER_WITHOUT_SPANS, tablesClusterWithSink } from './table-parts.ts';

export const lostAlterStory = defineStory({
  id: 'ddl-lost-alter',
  title: 'A lost ALTER TABLE',
  shows:
    'The owner saves the checkpoint at a DDL, then crashes before the DDL reaches MySQL. The next owner cannot tell whether it was executed, so it executes it. An owner that resumed after the checkpoint would skip the DDL permanently.',
  seed: 4,
  untilUs: 30 * US_PER_S,
  stopWhenDrained: true,
  cluster: tablesClusterWithSink('mysql://root@mysql-1:3306/'),
  config: STORY_CONFIG,
  workload: bankAndJournal(8),
  commands: [
    ...OWNER_WITHOUT_SPANS,
    {
      at: 3 * US_PER_S,
      do: 'fault',
      id: 'cut',
      fault: 'cut-link',
      with: { from: 'capture-a', to: 'mysql-1' },
    },
    { ...ddlAt(3_200), op: 'addColumn', table: 'journal', column: 'fee', default: 0 },
    { at: 6 * US_PER_S, do: 'kill', process: 'capture-a' },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'capture-a is the owner and executes schema changes. capture-b writes the rows.',
    },
    {
      id: 'sent',
      on: { kind: 'ddl.sent', nth: 1 },
      caption:
        'The checkpoint in etcd has reached ADD COLUMN, and the owner sends the DDL. Its link to MySQL is down.',
    },
    {
      id: 'dies',
      on: { at: 6 * US_PER_S },
      caption:
        'The owner crashes. The checkpoint shows that all earlier rows were replicated, but not whether the DDL was executed.',
    },
    {
      id: 'again',
      on: { kind: 'ddl.sent', nth: 2 },
      caption: 'The new owner sees that the saved barrier equals the checkpoint, so it resends the DDL.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'MySQL has the column, and the rows that use it.',
    },
  ],
});

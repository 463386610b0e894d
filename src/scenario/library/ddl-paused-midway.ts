import { US_PER_S } from '../../model/time.ts';
import { defineStory, STORY_CONFIG } from './story.ts';
import { bankAndJournal, ddlAt, OWNER_WITHOUT_SPANS, tablesClusterWithSink } from './table-parts.ts';

export const pausedDuringDdlStory = defineStory({
  id: 'ddl-paused-midway',
  title: 'Paused in the middle of a TRUNCATE',
  shows:
    'A changefeed is paused while its owner is processing a TRUNCATE. When it resumes, the owner must reload its state from etcd. With the old table list, it would never replicate the new table that TRUNCATE created.',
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
    { ...ddlAt(3_200), op: 'truncateTable', table: 'journal' },
    { at: 6 * US_PER_S, do: 'pauseChangefeed', changefeed: 'cf-1' },
    { at: 6 * US_PER_S, do: 'heal', id: 'cut' },
    { at: 7 * US_PER_S, do: 'resumeChangefeed', changefeed: 'cf-1' },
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
        'TRUNCATE has given the journal a new table ID. The owner sends the DDL, but its link to MySQL is down.',
    },
    {
      id: 'paused',
      on: { at: 6 * US_PER_S },
      caption: 'An operator pauses the changefeed, and resumes it a second later.',
    },
    {
      id: 'again',
      on: { kind: 'ddl.finished', nth: 1 },
      caption: 'The owner has pulled the TRUNCATE again and executed it. Now the new table gets a span.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'MySQL has every row that was written since the TRUNCATE.',
    },
  ],
});

import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { defineStory, STORY_CONFIG } from './story.ts';
import { bankAndJournal, ddlAt, OWNER_WITHOUT_SPANS, tablesClusterWithSink } from './table-parts.ts';

export const truncatedTwiceStory = defineStory({
  id: 'ddl-truncated-twice',
  title: 'Truncated twice',
  shows:
    'New rows have reached MySQL after a TRUNCATE, but the checkpoint is still at that DDL when the owner resigns. The saved barrier shows the next owner that the TRUNCATE has finished. Executing it again would delete the new rows.',
  seed: 4,
  untilUs: 30 * US_PER_S,
  stopWhenDrained: true,
  cluster: tablesClusterWithSink('mysql://root@mysql-1:3306/'),
  config: STORY_CONFIG,
  workload: bankAndJournal(9),
  commands: [
    ...OWNER_WITHOUT_SPANS,
    // Delay capture-b's reports to the owner, so that the checkpoint stays at the TRUNCATE while later rows are written downstream.
    {
      at: 3 * US_PER_S,
      do: 'fault',
      id: 'slow',
      fault: 'slow-link',
      with: { from: 'capture-b', to: 'capture-a', ways: 'one', addUs: 1_500 * US_PER_MS },
    },
    { ...ddlAt(3_200), op: 'truncateTable', table: 'journal' },
    { at: 8_700 * US_PER_MS, do: 'resignOwner' },
    { at: 8_700 * US_PER_MS, do: 'heal', id: 'slow' },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        'capture-a is the owner and executes schema changes. capture-b writes the rows, and its progress reports will be delayed.',
    },
    {
      id: 'truncated',
      on: { kind: 'ddl.finished', nth: 1 },
      caption:
        'MySQL has executed TRUNCATE. The owner saves a later barrier before it releases any later rows.',
    },
    {
      id: 'resigns',
      on: { kind: 'owner.elected', nth: 3 },
      caption:
        'New rows are in MySQL, and the checkpoint is still at TRUNCATE. The new owner reads the barrier, and does not repeat it.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'The journal was truncated only once, and contains every row written since.',
    },
  ],
});

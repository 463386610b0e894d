import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { defineStory, STORY_CONFIG } from './story.ts';
import { bankAndJournal, ddlAt, tablesClusterWithSink } from './table-parts.ts';

export const ddlJobLockStory = defineStory({
  id: 'ddl-job-lock',
  title: 'A DDL job lock blocks every table',
  shows:
    'A TiDB server loses its connection while committing a schema change and leaves a lock in the DDL job table. No table can advance past that lock, because a DDL could commit there. Every table stalls, even though no DDL is running downstream.',
  seed: 4,
  untilUs: 30 * US_PER_S,
  stopWhenDrained: true,
  cluster: tablesClusterWithSink('mysql://root@mysql-1:3306/'),
  config: STORY_CONFIG,
  workload: bankAndJournal(10),
  commands: [
    // Store 3 leads the Region of the DDL job table. The link is cut between the job's lock and its commit.
    {
      at: 1_900 * US_PER_MS,
      do: 'fault',
      id: 'slow',
      fault: 'slow-link',
      with: { from: 'client-1', to: 'store-3', ways: 'one', addUs: 400 * US_PER_MS },
    },
    { ...ddlAt(2_000), op: 'addColumn', table: 'journal', column: 'fee', default: 0 },
    {
      at: 3_050 * US_PER_MS,
      do: 'fault',
      id: 'cut',
      fault: 'cut-link',
      with: { from: 'client-1', to: 'store-3' },
    },
    { at: 8 * US_PER_S, do: 'heal', id: 'slow' },
    { at: 8 * US_PER_S, do: 'heal', id: 'cut' },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        'In addition to its tables, every capture subscribes to the DDL job table. Rows cannot be sent past that table’s resolved ts.',
    },
    {
      id: 'cut',
      on: { kind: 'fault.began', nth: 2 },
      caption:
        'The server running a schema change has locked the job’s row, and can no longer reach its store.',
    },
    {
      id: 'waits',
      on: { at: 4_500 * US_PER_MS },
      caption:
        'Both tables’ resolved ts are advancing, yet both are blocked. The owner has not seen a DDL, but the lock means one may commit.',
    },
    {
      id: 'resolved',
      on: { kind: 'puller.lock-resolved', nth: 1 },
      caption: 'The lock’s TTL has expired, and a capture rolls it back. All tables resume replicating.',
    },
    {
      id: 'again',
      on: { kind: 'ddl.done', nth: 1 },
      caption: 'The link is back, and the server finishes the job, at a later commit ts.',
    },
  ],
});

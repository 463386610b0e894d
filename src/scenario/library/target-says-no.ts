import { US_PER_S } from '../../model/time.ts';
import { defineStory, STORY_CONFIG } from './story.ts';
import { bankAndJournal, ddlAt, tablesClusterWithSink } from './table-parts.ts';

const at = (seconds: number) => ({ at: seconds * US_PER_S });
const targetErrorFault = (id: string, given: Readonly<Record<string, string | number>>) =>
  ({ do: 'fault', id, fault: 'target-error', with: { process: 'mysql-1', ...given } }) as const;

export const targetRefusesStory = defineStory({
  id: 'target-says-no',
  title: 'The downstream database returns errors',
  shows:
    'Deadlocks are retried transparently. A DDL that fails for lack of a privilege puts the changefeed in the warning state, and eventually fails it. An operator grants the privilege and resumes the changefeed, with no data loss.',
  seed: 4,
  untilUs: 40 * US_PER_S,
  stopWhenDrained: true,
  cluster: tablesClusterWithSink('mysql://root@mysql-1:3306/'),
  config: {
    ...STORY_CONFIG,
    ticdc: { ...STORY_CONFIG.ticdc, changefeedErrorStuckUs: 8 * US_PER_S },
  },
  workload: bankAndJournal(20, 250),
  commands: [
    { ...at(2), ...targetErrorFault('deadlocks', { error: 'deadlock', percent: 20 }) },
    { ...at(5), do: 'heal', id: 'deadlocks' },
    { ...at(7), ...targetErrorFault('no-alter', { error: 'access-denied', on: 'schema-changes' }) },
    { ...ddlAt(7_000), op: 'addColumn', table: 'journal', column: 'fee', default: 0 },
    { ...at(18), do: 'heal', id: 'no-alter' },
    { ...at(21), do: 'resumeChangefeed', changefeed: 'cf-1' },
  ],
  beats: [
    { id: 'start', on: { at: 0 }, caption: 'Two tables are replicated to MySQL.' },
    {
      id: 'deadlock',
      on: { kind: 'target.refused', nth: 1 },
      caption:
        'MySQL rolls back a transaction because of a deadlock. The sink retries after a random backoff, and the changefeed stays normal.',
    },
    {
      id: 'denied',
      on: { kind: 'ddl.failed', nth: 1 },
      caption:
        'MySQL denies ADD COLUMN. The changefeed enters the warning state while the owner retries. The journal is blocked, but the accounts keep replicating.',
    },
    {
      id: 'failed',
      on: { kind: 'changefeed.state-changed', nth: 3 },
      caption:
        'The checkpoint has been stuck for too long, so the changefeed fails. That takes 8 s here, and 30 minutes in production.',
    },
    {
      id: 'granted',
      on: at(18),
      caption: 'The privilege is granted, but a failed changefeed does not retry automatically.',
    },
    {
      id: 'resumed',
      on: at(21),
      caption:
        'An operator resumes it from its checkpoint. Resuming from a later timestamp would skip ADD COLUMN.',
    },
    { id: 'drained', on: { kind: 'run.drained', nth: 1 }, caption: 'MySQL has the column and every row.' },
  ],
});

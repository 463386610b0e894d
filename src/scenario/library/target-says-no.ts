import { US_PER_S } from '../../model/time.ts';
import { defineStory, STORY_CONFIG } from './story.ts';
import { bankAndJournal, ddlAt, tablesClusterWithSink } from './table-parts.ts';

const at = (seconds: number) => ({ at: seconds * US_PER_S });
const targetErrorFault = (id: string, given: Readonly<Record<string, string | number>>) =>
  ({ do: 'fault', id, fault: 'target-error', with: { process: 'mysql-1', ...given } }) as const;

export const targetRefusesStory = defineStory({
  id: 'target-says-no',
  title: 'The database says no',
  shows:
    'Deadlocks are tried again, and nobody notices. A schema change without the privilege for it puts the changefeed into warning, and then fails it. After the grant an operator resumes it, and nothing is lost.',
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
    { id: 'start', on: { at: 0 }, caption: 'Two tables flow into MySQL.' },
    {
      id: 'deadlock',
      on: { kind: 'target.refused', nth: 1 },
      caption:
        'MySQL rolls a transaction back with a deadlock. The sink sends it again after a random wait, and the changefeed stays normal.',
    },
    {
      id: 'denied',
      on: { kind: 'ddl.failed', nth: 1 },
      caption:
        'MySQL denies ADD COLUMN. The changefeed warns, and the owner tries again and again. The journal waits; the accounts flow on.',
    },
    {
      id: 'failed',
      on: { kind: 'changefeed.state-changed', nth: 3 },
      caption:
        'The checkpoint has stood still for too long, and the changefeed fails. That takes 8 s here, and 30 minutes in production.',
    },
    {
      id: 'granted',
      on: at(18),
      caption: 'The privilege is granted. A failed changefeed does not try again by itself.',
    },
    {
      id: 'resumed',
      on: at(21),
      caption:
        'An operator resumes it from its checkpoint. From a later one, MySQL would never get the column.',
    },
    { id: 'drained', on: { kind: 'run.drained', nth: 1 }, caption: 'MySQL has the column and every row.' },
  ],
});

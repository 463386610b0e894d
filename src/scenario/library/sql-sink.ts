import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { bankInto, QUEUE_CONFIG, TRANSFERS } from './queue-parts.ts';
import { story } from './story.ts';

export const sqlSink = story({
  id: 'sql-sink',
  title: 'A bank in an SQL database',
  shows:
    'Every transfer of a bank arrives in an SQL database, each as one transaction, so the sum of all balances is right there, too. Then the capture that writes ' +
    'is killed. The next one begins at the checkpoint and writes older balances over newer ones: until it has passed what its predecessor had written, the sum is off.',
  seed: 9,
  untilUs: 30 * US_PER_S,
  stopWhenDrained: true,
  cluster: bankInto('mysql://root@mysql-1:3306/?transaction-atomicity=table'),
  config: QUEUE_CONFIG,
  workload: [{ ...TRANSFERS, accounts: 40, endAtUs: 11 * US_PER_S }],
  commands: [
    { at: 3 * US_PER_S, do: 'drainCapture', process: 'capture-b' },
    {
      ...{ at: 4 * US_PER_S, do: 'fault', id: 'slow', fault: 'slow-disk' },
      with: { process: 'mysql-1', addUs: 250 * US_PER_MS },
    },
    // By now the slow database is well ahead of the checkpoint, so the next capture has much to write again.
    { at: 6 * US_PER_S, do: 'kill', process: 'capture-a' },
    { at: 10 * US_PER_S, do: 'restart', process: 'capture-a' },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        'Forty accounts, four threads that move money. Each transfer arrives whole in the database; click it to read the statements, and the rows that they led to.',
    },
    {
      id: 'slow',
      on: { at: 4 * US_PER_S },
      caption:
        'The database’s disk becomes slow. It writes on sixteen connections, and transfers with an account in common wait for each other.',
    },
    {
      id: 'killed',
      on: { at: 6 * US_PER_S },
      caption:
        'The capture that writes is killed. The database stands at a moment that the checkpoint has yet to reach.',
    },
    {
      id: 'again',
      on: { kind: 'owner.elected', nth: 2 },
      caption:
        'The dead capture’s lease has expired, and the other capture begins at the checkpoint. It writes old balances over new ones, account by account: look at the sum.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption:
        'Everything from before the restart has been passed: the sum is right, and stays right. A reader cannot tell that the data was inconsistent.',
    },
  ],
});

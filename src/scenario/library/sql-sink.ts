import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { MOVE_SPAN_TO_CAPTURE_A, bankClusterWithSink, TRANSFER_WORKLOAD } from './queue-parts.ts';
import { defineStory, STORY_CONFIG } from './story.ts';

export const sqlSinkStory = defineStory({
  id: 'sql-sink',
  title: 'MySQL sink: a wrong sum during replay',
  shows:
    'Each bank transfer reaches a SQL database as one transaction, so the total balance is correct there too. Then the writing capture ' +
    'is killed. The next one resumes from the checkpoint and overwrites newer balances with older ones. The total is wrong until the ' +
    'replay passes the previous capture’s last ' +
    'write.',
  seed: 5,
  untilUs: 30 * US_PER_S,
  stopWhenDrained: true,
  cluster: bankClusterWithSink('mysql://root@mysql-1:3306/?transaction-atomicity=table'),
  config: STORY_CONFIG,
  workload: [{ ...TRANSFER_WORKLOAD, accounts: 40, endAtUs: 11 * US_PER_S }],
  commands: [
    MOVE_SPAN_TO_CAPTURE_A,
    {
      at: 4 * US_PER_S,
      do: 'fault',
      id: 'slow',
      fault: 'slow-disk',
      with: { process: 'mysql-1', addUs: 250 * US_PER_MS },
    },
    // By now the slow database is well ahead of the checkpoint, so the next capture has much to write again.
    { at: 6_500 * US_PER_MS, do: 'kill', process: 'capture-a' },
    { at: 10 * US_PER_S, do: 'restart', process: 'capture-a' },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        'Four threads move money between 40 accounts. Each transfer reaches the database as one transaction; click mysql-1 to read the statements.',
    },
    {
      id: 'slow',
      on: { at: 4 * US_PER_S },
      caption:
        'The database’s disk becomes slow. The sink uses sixteen connections, and transfers that share an account wait for each other.',
    },
    {
      id: 'killed',
      on: { at: 6_500 * US_PER_MS },
      caption: 'The writing capture is killed. The database is already ahead of the checkpoint.',
    },
    {
      id: 'again',
      on: { kind: 'owner.elected', nth: 2 },
      caption:
        'The killed capture’s lease has expired, and the other one resumes from the checkpoint. It overwrites new balances with old ones: watch the sum.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption:
        'The replay has caught up, so the sum is correct again. A reader cannot tell that the data was inconsistent.',
    },
  ],
});

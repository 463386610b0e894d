import { US_PER_S } from '../../model/time.ts';
import { bankInto, QUEUE_CONFIG, TRANSFERS } from './queue-parts.ts';
import { story } from './story.ts';

export const mqConsumer = story({
  id: 'mq-consumer',
  title: 'Kafka sink: duplicates after a crash',
  shows:
    'Every transfer of a bank goes into a topic of three partitions, spread by primary key, and a reader rebuilds the accounts from it. Then the capture that ' +
    'writes is killed. The next one begins at the checkpoint, so the topic gets some messages twice: at least once is what a changefeed promises. ' +
    'The reader drops what a watermark has covered.',
  seed: 5,
  untilUs: 20 * US_PER_S,
  stopWhenDrained: true,
  cluster: bankInto(
    'kafka://kafka-1:9092/bank?protocol=canal-json&enable-tidb-extension=true&partition-num=3&partition=index-value',
  ),
  config: QUEUE_CONFIG,
  workload: [TRANSFERS],
  commands: [
    { at: 3 * US_PER_S, do: 'drainCapture', process: 'capture-b' },
    { at: 4 * US_PER_S, do: 'kill', process: 'capture-a' },
    { at: 7 * US_PER_S, do: 'restart', process: 'capture-a' },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        'Ten accounts, four threads that move money. The changefeed writes each change as a message in Canal-JSON; click the queue to read them.',
    },
    {
      id: 'watermark',
      on: { kind: 'queue.watermark', nth: 1 },
      caption:
        'A watermark in every partition: all changes up to its timestamp have been sent at least once. A reader may rely on that.',
    },
    {
      id: 'killed',
      on: { at: 4 * US_PER_S },
      caption:
        'The capture that writes is killed. What it had sent since the last checkpoint is in the topic already.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption:
        'The other capture began at the checkpoint and sent those changes again. The reader has each account in its newest version.',
    },
  ],
});

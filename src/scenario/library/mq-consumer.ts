import { US_PER_S } from '../../model/time.ts';
import { MOVE_SPAN_TO_CAPTURE_A, bankClusterWithSink, TRANSFER_WORKLOAD } from './queue-parts.ts';
import { defineStory, STORY_CONFIG } from './story.ts';

export const mqConsumerStory = defineStory({
  id: 'mq-consumer',
  title: 'Kafka sink: duplicates after a crash',
  shows:
    'A changefeed writes a bank’s transfers to a Kafka topic with three partitions, dispatched by primary key, and a consumer rebuilds the accounts. Then ' +
    'the writing capture is killed. The next one resumes from the checkpoint, so some messages arrive twice: delivery is at least once. The consumer ' +
    'recognizes duplicates by key and commit timestamp.',
  seed: 5,
  untilUs: 20 * US_PER_S,
  stopWhenDrained: true,
  cluster: bankClusterWithSink(
    'kafka://kafka-1:9092/bank?protocol=canal-json&enable-tidb-extension=true&partition-num=3&partition=index-value',
  ),
  config: STORY_CONFIG,
  workload: [TRANSFER_WORKLOAD],
  commands: [
    MOVE_SPAN_TO_CAPTURE_A,
    { at: 4 * US_PER_S, do: 'kill', process: 'capture-a' },
    { at: 7 * US_PER_S, do: 'restart', process: 'capture-a' },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        'Four threads move money between ten accounts. The changefeed writes each change to Kafka as Canal-JSON; click kafka-1 to read the messages.',
    },
    {
      id: 'watermark',
      on: { kind: 'queue.watermark', nth: 1 },
      caption:
        'Each partition gets a watermark: every change up to its timestamp has been sent at least once.',
    },
    {
      id: 'killed',
      on: { at: 4 * US_PER_S },
      caption:
        'The writing capture is killed. The messages that it sent after the last checkpoint are already in the topic.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption:
        'The other capture resumed from the checkpoint and sent those changes again. The consumer skips the duplicates.',
    },
  ],
});

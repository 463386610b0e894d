import { US_PER_S } from '../../model/time.ts';
import { bankClusterWithSink, TRANSFER_WORKLOAD } from './queue-parts.ts';
import { defineStory, STORY_CONFIG } from './story.ts';

export const mqOrderLostStory = defineStory({
  id: 'mq-order-lost',
  title: 'Kafka sink: no order across partitions',
  shows:
    'This changefeed dispatches by commit timestamp. That fills all partitions evenly, but scatters each account’s changes across ' +
    'them. Kafka only orders messages within a partition, so a consumer that applies them as it reads overwrites newer balances with ' +
    'older ones. Dispatching by primary key (partition=index-value) prevents this.',
  seed: 5,
  untilUs: 20 * US_PER_S,
  stopWhenDrained: true,
  cluster: bankClusterWithSink(
    'kafka://kafka-1:9092/bank?protocol=canal-json&enable-tidb-extension=true&partition-num=3&partition=ts',
  ),
  config: STORY_CONFIG,
  workload: [TRANSFER_WORKLOAD],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        'Changes are dispatched to three partitions by commit timestamp, and a consumer rebuilds the accounts.',
    },
    {
      id: 'appended',
      on: { kind: 'queue.appended', nth: 4 },
      caption:
        'The consumer reads one partition at a time. The next one may contain an older version than the one it just applied.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption:
        'Nothing was lost, but the consumer often regressed to an older version. The magenta tiles are the changes to one account.',
    },
  ],
});

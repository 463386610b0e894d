import { US_PER_S } from '../../model/time.ts';
import { bankClusterWithSink, TRANSFER_WORKLOAD } from './queue-parts.ts';
import { defineStory, STORY_CONFIG } from './story.ts';

const changefeed = (id: string, sink: string) => ({
  id,
  atUs: 0,
  startKey: '',
  endKey: '',
  spans: 1,
  sink,
});

export const manyChangefeedsStory = defineStory({
  id: 'many-changefeeds',
  title: 'Replicating to Kafka, S3 and MySQL',
  shows:
    'Three changefeeds replicate the same bank data to a message queue, to files and to a SQL database. The database goes down for six ' +
    'seconds. Its changefeed stalls while the other two continue, and PD retains the old versions that the slowest one still needs.',
  seed: 6,
  untilUs: 40 * US_PER_S,
  stopWhenDrained: true,
  cluster: {
    ...bankClusterWithSink('blackhole://'),
    changefeeds: [
      changefeed(
        'cf-queue',
        'kafka://kafka-1:9092/bank?protocol=canal-json&enable-tidb-extension=true&partition=index-value',
      ),
      changefeed('cf-files', 's3://backup/bank?protocol=csv&flush-interval=2s'),
      changefeed('cf-sql', 'mysql://root@mysql-1:3306/?transaction-atomicity=table'),
    ],
  },
  config: STORY_CONFIG,
  workload: [{ ...TRANSFER_WORKLOAD, endAtUs: 12 * US_PER_S }],
  commands: [
    { at: 4 * US_PER_S, do: 'kill', process: 'mysql-1' },
    { at: 10 * US_PER_S, do: 'restart', process: 'mysql-1' },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'Three changefeeds subscribe to the same Regions, each with its own stream.',
    },
    {
      id: 'away',
      on: { at: 4 * US_PER_S },
      caption: 'The database is down. Only its own changefeed stops; the other two continue.',
    },
    {
      id: 'back',
      on: { at: 10 * US_PER_S },
      caption:
        'The database is back. Its changefeed has been retrying with backoff, and resumes from its checkpoint.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'All three downstream systems have caught up.',
    },
  ],
});

import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { MOVE_SPAN_TO_CAPTURE_A, bankClusterWithSink, TRANSFER_WORKLOAD } from './queue-parts.ts';
import { defineStory, STORY_CONFIG } from './story.ts';

/** When the capture is killed: after the second file is written at 5.35 s, and before the checkpoint follows at 5.6 s. */
const KILL_AT_US = 5_450 * US_PER_MS;

export const storageSinkStory = defineStory({
  id: 'storage-sink',
  title: 'S3 sink: files in object storage',
  shows:
    'A changefeed writes bank data to object storage: a data file every two seconds, the table’s schema, an index that points to the ' +
    'latest file, and the checkpoint. The writing capture is killed just after a flush. The next one reads the index and continues ' +
    'with the next file number, so no file is ' +
    'overwritten.',
  seed: 9,
  untilUs: 30 * US_PER_S,
  stopWhenDrained: true,
  cluster: bankClusterWithSink('s3://backup/prod?protocol=csv&flush-interval=2s'),
  config: STORY_CONFIG,
  workload: [{ ...TRANSFER_WORKLOAD, endAtUs: 10 * US_PER_S }],
  commands: [
    MOVE_SPAN_TO_CAPTURE_A,
    { at: KILL_AT_US, do: 'kill', process: 'capture-a' },
    { at: 9 * US_PER_S, do: 'restart', process: 'capture-a' },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        'The sink buffers changes for two seconds, then writes them as one CSV file. The checkpoint cannot pass a change that is not in a file yet.',
    },
    {
      id: 'file',
      on: { kind: 'storage.put', nth: 4 },
      caption: 'The sink writes the schema, then the index, then the data. Click s3 to read the files.',
    },
    {
      id: 'killed',
      on: { at: KILL_AT_US },
      caption: 'The writing capture is killed just after writing a file, before the checkpoint has advanced.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption:
        'The other capture read the index and continued with the next file. Some changes are in two files: consumers must skip the duplicates.',
    },
  ],
});

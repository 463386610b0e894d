import { US_PER_S } from '../../model/time.ts';
import { bankInto, QUEUE_CONFIG, TRANSFERS } from './queue-parts.ts';
import { story } from './story.ts';

export const storageSink = story({
  id: 'storage-sink',
  title: 'Files in object storage',
  shows:
    'A changefeed writes a bank into object storage: a file every two seconds, beside it the table’s definition, an index with the newest file’s name, and how far ' +
    'everything is written. The capture that writes is killed. The next one reads the index and goes on with the next number, so that no file is overwritten.',
  seed: 9,
  untilUs: 30 * US_PER_S,
  stopWhenDrained: true,
  cluster: bankInto('s3://backup/prod?protocol=csv&flush-interval=2s'),
  config: QUEUE_CONFIG,
  workload: [{ ...TRANSFERS, endAtUs: 10 * US_PER_S }],
  commands: [
    { at: 3 * US_PER_S, do: 'drainCapture', process: 'capture-b' },
    { at: 6 * US_PER_S, do: 'kill', process: 'capture-a' },
    { at: 9 * US_PER_S, do: 'restart', process: 'capture-a' },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        'Changes wait in the sink for two seconds and become one file of CSV. The checkpoint waits with them: it stands before the first change that is in no file.',
    },
    {
      id: 'file',
      on: { kind: 'storage.put', nth: 4 },
      caption:
        'The sink writes the schema, then the index, then the data. Click the object store to read them.',
    },
    {
      id: 'killed',
      on: { at: 6 * US_PER_S },
      caption: 'The capture that writes is killed.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption:
        'The other capture asked the index for the newest file and wrote the next ones. Some changes are in two files: consumers must skip the duplicates.',
    },
  ],
});

import { parseSinkUri } from '../../model/sink-uri.ts';

type SinkField = readonly [name: string, value: number | boolean, meaning: string];

/** Returns the parameters of a sink's URI that a trade-off offers to vary, each with the value in effect. */
export function variableSinkUriParams(uri: string): SinkField[] {
  const parsed = parseSinkUri(uri);
  if (!parsed.ok) return [];
  const sink = parsed.value;
  switch (sink.kind) {
    case 'mysql':
      return [
        [
          'worker-count',
          sink.workers,
          'The number of workers that write to the SQL database concurrently, each on its own connection.',
        ],
        ['max-txn-row', sink.txnRowsMax, 'The number of rows at which a worker commits its batch.'],
        ['max-multi-update-row', sink.multiUpdateRowsMax, 'The maximum number of rows in one UPDATE.'],
        [
          'max-multi-update-row-size',
          sink.multiUpdateBytesMax,
          'Rows larger than this many bytes each get their own UPDATE.',
        ],
        ['safe-mode', sink.safeMode, 'Whether the sink writes only with REPLACE and DELETE.'],
        ['batch-dml-enable', sink.batch, 'Whether several rows of a transaction become one statement.'],
        ['write-timeout', sink.writeTimeoutUs, 'How long the statements of a transaction may run.'],
        ['read-timeout', sink.readTimeoutUs, 'How long a worker waits for a response from the SQL database.'],
        ['timeout', sink.dialTimeoutUs, 'How long a worker waits for a new connection to the SQL database.'],
      ];
    case 'kafka':
      return [
        ['partition-num', sink.partitions, 'The number of partitions of the Kafka topic.'],
        ['max-message-bytes', sink.messageBytesMax, 'The maximum size of a Kafka message.'],
        ['max-batch-size', sink.batchMax, 'The maximum number of events in one Open Protocol message.'],
      ];
    case 's3':
      return [
        [
          'flush-interval',
          sink.flushIntervalUs,
          'How often files are written to the object store: 2 s to 10 min.',
        ],
        [
          'file-size',
          sink.fileBytesMax,
          'A file is written early once it has this many bytes: 1 to 512 MiB.',
        ],
      ];
    case 'tikv':
    case 'blackhole':
      return [];
  }
}

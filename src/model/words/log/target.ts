import type { TargetEvent } from '../../events/target.ts';
import { formatTs } from '../../ts.ts';
import type { LogLinesFor } from './lines.ts';

export const targetLogLines: LogLinesFor<TargetEvent['kind']> = {
  'queue.appended': ({ process, topic, partition, offset, messages, keys }) =>
    `${process} appends ${messages === 1 ? 'one message' : `${messages} messages`} with ${keys.length === 1 ? 'one change' : `${keys.length} changes`} to ${topic}, partition ${partition}, at offset ${offset}`,
  'queue.watermark': ({ changefeed, topic, partition, ts }) =>
    `Changefeed ${changefeed}: everything up to ${formatTs(ts)} is in ${topic}, says a watermark in partition ${partition}`,
  'sql.committed': ({ process, changefeed, statements, keys }) =>
    `${process} commits ${statements === 1 ? 'one statement' : `${statements} statements`} of ${changefeed} with ${keys.length === 1 ? 'one change' : `${keys.length} changes`}`,
  'target.refused': ({ process, changefeed, write, error }) =>
    `${process} refuses ${write === 'schema-changes' ? 'a schema change' : write} of ${changefeed}: ${error}`,
  'storage.deleted': ({ process, path }) => `${process} deletes ${path}`,
  'storage.put': ({ process, path, bytes, keys }) =>
    `${process} holds ${path}: ${bytes} bytes${keys.length === 0 ? '' : `, ${keys.length === 1 ? 'one change' : `${keys.length} changes`}`}`,
};

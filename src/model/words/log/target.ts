import type { TargetEvent } from '../../events/target.ts';
import type { LogLinesFor } from './lines.ts';

export const targetLogLines: LogLinesFor<TargetEvent['kind']> = {
  'queue.appended': ({ process, topic, partition, offset, messages, keys }, n) =>
    `${n.process(process)} appends ${messages === 1 ? 'one message' : `${messages} messages`} with ${keys.length === 1 ? 'one change' : `${keys.length} changes`} to ${topic}, partition ${partition}, at offset ${offset}`,
  'queue.watermark': ({ changefeed, topic, partition, ts }, n) =>
    `Changefeed ${changefeed}: a watermark in partition ${partition} confirms that all changes up to ${n.ts(ts)} are in ${topic}`,
  'sql.committed': ({ process, changefeed, statements, keys }, n) =>
    `${n.process(process)} commits ${statements === 1 ? 'one statement' : `${statements} statements`} from ${changefeed} with ${keys.length === 1 ? 'one change' : `${keys.length} changes`}`,
  'target.refused': ({ process, changefeed, write, error }, n) =>
    `${n.process(process)} rejects ${write === 'schema-changes' ? 'a schema change' : write} from ${changefeed}: ${error}`,
  'storage.deleted': ({ process, path }, n) => `${n.process(process)} deletes ${path}`,
  'storage.put': ({ process, path, bytes, keys }, n) =>
    `${n.process(process)} stores ${path}: ${bytes} bytes${keys.length === 0 ? '' : `, ${keys.length === 1 ? 'one change' : `${keys.length} changes`}`}`,
};

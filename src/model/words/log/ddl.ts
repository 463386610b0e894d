import type { DdlEvent } from '../../events/ddl.ts';
import { formatTs } from '../../ts.ts';
import type { LogLinesFor } from './lines.ts';

export const ddlLogLines: LogLinesFor<DdlEvent['kind']> = {
  'ddl.submitted': ({ version, sql }) => `Schema change ${version} is submitted: ${sql}`,
  'ddl.done': ({ verb, table, ts }) => `${verb} on ${table} is done upstream at ${formatTs(ts)}`,
  'ddl.followed': ({ changefeed, filter }) =>
    `Changefeed ${changefeed} follows the schema changes of its tables${filter === undefined ? '' : `: ${filter.join(', ')}`}`,
  'ddl.pulled': ({ changefeed, verb, table, ts, global }) =>
    `Changefeed ${changefeed}: ${verb} on ${table} holds ${global ? 'all tables' : 'its table'} at ${formatTs(ts)}`,
  'ddl.sent': ({ changefeed, process, verb, table }) =>
    `Changefeed ${changefeed}: the checkpoint has reached ${verb} on ${table}, and ${process} sends it downstream`,
  'ddl.postponed': ({ changefeed, process, verb, table }) =>
    `Changefeed ${changefeed}: ${process} holds ${verb} on ${table} back while TiDB builds an index of that table`,
  'ddl.queued': ({ process, verb, table }) => `${process} queues ${verb} on ${table} behind an index`,
  'ddl.failed': ({ changefeed, verb, table, error }) =>
    `Changefeed ${changefeed} will send ${verb} on ${table} again: ${error}`,
  'ddl.applied': ({ changefeed, process, verb, table, error }) =>
    error === null
      ? `${process} has ${verb} on ${table}, from ${changefeed}`
      : `${process} answers ${verb} on ${table} with ${error}, which ${changefeed} takes for success`,
  'ddl.finished': ({ changefeed, verb, table, waited }) =>
    `Changefeed ${changefeed} ${waited ? 'is done with' : 'waits no longer for'} ${verb} on ${table}`,
};

import type { DdlEvent } from '../../events/ddl.ts';
import type { LogLinesFor } from './lines.ts';

export const ddlLogLines: LogLinesFor<DdlEvent['kind']> = {
  'ddl.submitted': ({ version, sql }) => `Schema change ${version} is submitted: ${sql}`,
  'ddl.done': ({ verb, table, ts }, n) => `${verb} on ${table} is done upstream at ${n.ts(ts)}`,
  'ddl.followed': ({ changefeed, filter }) =>
    `Changefeed ${changefeed} tracks the schema changes of its tables${filter === undefined ? '' : `: ${filter.join(', ')}`}`,
  'ddl.pulled': ({ changefeed, verb, table, ts, global }, n) =>
    `Changefeed ${changefeed}: ${verb} on ${table} blocks ${global ? 'all tables' : 'its table'} at ${n.ts(ts)}`,
  'ddl.sent': ({ changefeed, process, verb, table }, n) =>
    `Changefeed ${changefeed}: the checkpoint has reached ${verb} on ${table}, and ${n.process(process)} sends it downstream`,
  'ddl.postponed': ({ changefeed, process, verb, table }, n) =>
    `Changefeed ${changefeed}: ${n.process(process)} postpones ${verb} on ${table} while TiDB builds an index on that table`,
  'ddl.queued': ({ process, verb, table }, n) =>
    `${n.process(process)} queues ${verb} on ${table} behind an index build`,
  'ddl.failed': ({ changefeed, verb, table, error }) =>
    `Changefeed ${changefeed} will retry ${verb} on ${table}: ${error}`,
  'ddl.applied': ({ changefeed, process, verb, table, error }, n) =>
    error === null
      ? `${n.process(process)} has applied ${verb} on ${table}, from ${changefeed}`
      : `${n.process(process)} responds to ${verb} on ${table} with ${error}, which ${changefeed} treats as success`,
  'ddl.finished': ({ changefeed, verb, table, waited }) =>
    `Changefeed ${changefeed} ${waited ? 'has finished' : 'stops waiting for'} ${verb} on ${table}`,
};

import type { ChangefeedId, ProcessId } from '../ids.ts';
import type { Ts } from '../ts.ts';
import type { SinkError } from '../words/servers.ts';

/** Identifies a schema change, such as `ADD INDEX` on `bank.journal`. */
type Job = { version: number; verb: string; table: string };

/** A schema change on its way through a changefeed; `ts` is its commit ts upstream. */
export type ChangefeedDdlFields = Job & { changefeed: ChangefeedId; ts: Ts };

/** Trace events of schema changes, from their submission to the target of a changefeed. */
export type DdlEvent =
  | ({ kind: 'ddl.submitted'; sql: string } & Job)
  /** The schema change was committed upstream. `ts` is its commit ts, or a later ts if the answer to the commit was lost. */
  | ({ kind: 'ddl.done'; ts: Ts } & Job)
  /** In a scenario with tables, a changefeed replicates the tables in this range of user keys that its filter selects. */
  | {
      kind: 'ddl.followed';
      changefeed: ChangefeedId;
      startKey: string;
      endKey: string;
      filter?: readonly string[];
    }
  /** The owner pulled the schema change, which is now a barrier for its table, or for all tables if `global`. */
  | ({ kind: 'ddl.pulled'; global: boolean } & ChangefeedDdlFields)
  /** The checkpoint reached the schema change, and the owner sent it downstream. */
  | ({ kind: 'ddl.sent'; process: ProcessId } & ChangefeedDdlFields)
  /** The owner postponed the schema change, because TiDB is still building an index on its table. */
  | ({ kind: 'ddl.postponed'; process: ProcessId } & ChangefeedDdlFields)
  /** The target database `process` queued the schema change behind an index build on its table. */
  | ({ kind: 'ddl.queued'; process: ProcessId } & ChangefeedDdlFields)
  /** The schema change failed downstream. The owner rebuilds its DDL sink and sends the change again. */
  | ({ kind: 'ddl.failed'; error: SinkError } & ChangefeedDdlFields)
  /** The schema change reached the target `process`. If `error` is set, it had no effect there, for a reason that a sink ignores. */
  | ({ kind: 'ddl.applied'; process: ProcessId; error: string | null } & ChangefeedDdlFields)
  /** The owner has finished with the schema change. `waited` is false if the target is still building the index. */
  | ({ kind: 'ddl.finished'; waited: boolean } & ChangefeedDdlFields);

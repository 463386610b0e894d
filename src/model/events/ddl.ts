import type { ChangefeedId, ProcessId } from '../ids.ts';
import type { Ts } from '../ts.ts';
import type { SinkError } from '../words/servers.ts';

/** Which schema change it is: `ADD INDEX` on `bank.journal`. */
type Job = { version: number; verb: string; table: string };

/** A schema change on its way through a changefeed; `ts` is its commit ts upstream. */
export type CarriedJob = Job & { changefeed: ChangefeedId; ts: Ts };

/** Schema changes, from their submission to the target of a changefeed. */
export type DdlEvent =
  | ({ kind: 'ddl.submitted'; sql: string } & Job)
  /** `ts`: its commit ts, or a later one where the answer to its commit was lost. */
  | ({ kind: 'ddl.done'; ts: Ts } & Job)
  /** In a document with tables, a changefeed carries those in this range of user keys that its filter chooses. */
  | {
      kind: 'ddl.followed';
      changefeed: ChangefeedId;
      startKey: string;
      endKey: string;
      filter?: readonly string[];
    }
  /** The owner has pulled it: it is a barrier from now on, for its table or for all. */
  | ({ kind: 'ddl.pulled'; global: boolean } & CarriedJob)
  /** The checkpoint has reached it, and the owner sends it downstream. */
  | ({ kind: 'ddl.sent'; process: ProcessId } & CarriedJob)
  /** The owner holds it back, since TiDB is building an index of its table. */
  | ({ kind: 'ddl.postponed'; process: ProcessId } & CarriedJob)
  /** The database `process` has put it in line behind an index of its table. */
  | ({ kind: 'ddl.queued'; process: ProcessId } & CarriedJob)
  /** The owner rebuilds its DDL sink, and will send it again. */
  | ({ kind: 'ddl.failed'; error: SinkError } & CarriedJob)
  /** It has reached the target `process`. `error`: it had no effect there, for a reason that a sink ignores. */
  | ({ kind: 'ddl.applied'; process: ProcessId; error: string | null } & CarriedJob)
  /** The owner is done with it. `waited` false: the target is still building the index. */
  | ({ kind: 'ddl.finished'; waited: boolean } & CarriedJob);

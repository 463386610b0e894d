import type { SqlStatement } from '../../formats/sql.ts';
import type { CommittedDdlJob } from '../../model/catalogue.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import type { TargetError } from '../../model/target-errors.ts';
import type { Ts } from '../../model/ts.ts';
import type { Message } from '../../sim/actor.ts';

/** Messages to and from an SQL database. */

interface Request extends Message {
  readonly id: number;
  /** What the sender takes the server for, where that matters. */
  readonly tidb?: boolean;
}

interface InTxn extends Request {
  /** The sender's number for the transaction. Unlike `id`, it is the same in every try. */
  readonly txn: number;
}

/** BEGIN, TiDB's `SET SESSION tidb_cdc_write_source`, COMMIT, or ROLLBACK, which gets no answer. */
export interface TxnControl extends InTxn {
  readonly kind: 'sql.begin' | 'sql.set-write-source' | 'sql.commit' | 'sql.rollback';
}

/** All statements of an open transaction, as one multi-statement query. */
export interface ExecuteTxn extends InTxn {
  readonly kind: 'sql.execute';
  readonly changefeed: ChangefeedId;
  readonly statements: readonly SqlStatement[];
  /** What is in them, for the trace. */
  readonly changes: readonly { readonly key: string; readonly ts: Ts }[];
}

/** A schema change, on a connection of its own. */
export interface ExecuteDdl extends Request {
  readonly kind: 'sql.ddl';
  readonly changefeed: ChangefeedId;
  readonly job: CommittedDdlJob;
}

/** ADMIN SHOW DDL JOBS: is an index of one of these tables being built, or waiting to be? */
export interface ShowDdlJobs extends Request {
  readonly kind: 'sql.show-ddl-jobs';
  readonly tables: readonly string[];
}

/** MySQL's and TiDB's errors, but for the duplicate entry, which goes by the name that the capture gives it. */
export type SqlError =
  | TargetError<'sql-server'>
  | 'ErrMySQLDuplicateEntry'
  | '1050 (table exists)'
  | '1051 (unknown table)'
  | '1054 (unknown column)'
  | '1060 (duplicate column)'
  | '1061 (duplicate index)'
  | '1072 (no such key column)'
  | '1091 (cannot drop)'
  | '1146 (no such table)'
  | '2013 (lost connection)'
  | '9007 (write conflict)';

const IGNORABLE: readonly SqlError[] = [
  '1050 (table exists)',
  '1051 (unknown table)',
  '1054 (unknown column)',
  '1060 (duplicate column)',
  '1061 (duplicate index)',
  '1091 (cannot drop)',
];

/** What a schema change meets that was executed before. A sink takes these for success (tiflow: pkg/errorutil/util.go). */
export function isIgnorable(error: SqlError): boolean {
  return IGNORABLE.includes(error);
}

export interface ExecuteTxnResponse extends Message {
  readonly kind: 'sql.execute-response';
  readonly id: number;
  /** Null: it succeeded. */
  readonly error: SqlError | null;
  /** Nothing was executed, since the sender took the server for the other kind. It stands for a sink's `select tidb_version()`. */
  readonly tidb?: boolean;
  /** The answer to {@link ShowDdlJobs}. */
  readonly building?: boolean;
}

export type TxnRequest = TxnControl | ExecuteTxn;

export type SqlRequest = TxnRequest | ExecuteDdl | ShowDdlJobs;

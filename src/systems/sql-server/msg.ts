import type { SqlStatement } from '../../formats/sql.ts';
import type { CommittedDdlJob } from '../../model/catalogue.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import type { TargetError } from '../../model/target-errors.ts';
import type { Ts } from '../../model/ts.ts';
import type { Message } from '../../sim/actor.ts';

/** Messages to and from an SQL database. */

interface Request extends Message {
  readonly id: number;
  /** True if the client assumes that the server is TiDB, false if MySQL. Absent if that does not matter. */
  readonly tidb?: boolean;
}

interface InTxn extends Request {
  /** The client's number for the transaction. Unlike `id`, it is the same in every attempt. */
  readonly txn: number;
}

/** BEGIN, TiDB's `SET SESSION tidb_cdc_write_source`, COMMIT or ROLLBACK. Only ROLLBACK gets no response. */
export interface TxnControl extends InTxn {
  readonly kind: 'sql.begin' | 'sql.set-write-source' | 'sql.commit' | 'sql.rollback';
}

/** All statements of an open transaction, as one multi-statement query. */
export interface ExecuteTxn extends InTxn {
  readonly kind: 'sql.execute';
  readonly changefeed: ChangefeedId;
  readonly statements: readonly SqlStatement[];
  /** The key and commit ts of each change in the statements, for the trace. */
  readonly changes: readonly { readonly key: string; readonly ts: Ts }[];
}

/** A schema change, on a connection of its own. */
export interface ExecuteDdl extends Request {
  readonly kind: 'sql.ddl';
  readonly changefeed: ChangefeedId;
  readonly job: CommittedDdlJob;
}

/** ADMIN SHOW DDL JOBS, which asks whether an ADD INDEX on one of `tables` is running or queued. */
export interface ShowDdlJobs extends Request {
  readonly kind: 'sql.show-ddl-jobs';
  readonly tables: readonly string[];
}

/** The handshake with which a new sink checks that it can reach the database. */
export interface Connect extends Request {
  readonly kind: 'sql.connect';
}

/** The errors of MySQL and TiDB, named by their error codes. Only the duplicate-entry error has TiCDC's name instead of a code. */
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

const IGNORABLE_ERRORS: readonly SqlError[] = [
  '1050 (table exists)',
  '1051 (unknown table)',
  '1054 (unknown column)',
  '1060 (duplicate column)',
  '1061 (duplicate index)',
  '1091 (cannot drop)',
];

/** True for the errors of a schema change that was already executed. A sink treats them as success (tiflow: pkg/errorutil/util.go). */
export function isIgnorable(error: SqlError): boolean {
  return IGNORABLE_ERRORS.includes(error);
}

export interface ExecuteTxnResponse extends Message {
  readonly kind: 'sql.execute-response';
  readonly id: number;
  /** The error, or null on success. */
  readonly error: SqlError | null;
  /**
   * The server's actual kind: true for TiDB, false for MySQL. Set only if the client assumed the other kind, and nothing was executed. It
   * models a sink's `select tidb_version()`.
   */
  readonly tidb?: boolean;
  /** In response to {@link ShowDdlJobs}, true if an ADD INDEX is running or queued. */
  readonly building?: boolean;
}

export type TxnRequest = TxnControl | ExecuteTxn;

export type SqlRequest = TxnRequest | ExecuteDdl | ShowDdlJobs | Connect;

import type { Database as Sqlite, SqlJsStatic, SqlValue } from 'sql.js';
import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import { createSchemaStatements } from '../formats/ddl.ts';
import { SQL_HISTORY_START } from '../model/sql-history.ts';
import type { SqlHistory, SqlHistoryPosition } from '../model/sql-history.ts';
import type { Table } from '../model/table-row.ts';

/** The most rows that a query returns, so that a query without LIMIT does not fill the page. */
const ROWS_MAX = 200;

/**
 * Matches statements that only read. `query_only` protects the rows but not the connection: BEGIN, DETACH or a PRAGMA would break all that
 * follows. So after any other statement, the mirror is rebuilt from scratch.
 */
const READ_STATEMENT = /^\s*(SELECT|WITH|VALUES)\b/i;

export interface QueryResult {
  readonly columns: readonly string[];
  /** The result's rows, at most {@link ROWS_MAX}. */
  readonly rows: readonly (readonly (string | number | null)[])[];
  readonly more: boolean;
}

/** A SQLite database that mirrors a simulated SQL database by replaying its transactions. */
export class SqliteMirror {
  private sqlite: Sqlite;
  private position: SqlHistoryPosition = SQL_HISTORY_START;

  constructor(private readonly sql: SqlJsStatic) {
    this.sqlite = this.fresh();
  }

  /** How far this SQLite copy has replayed the simulated database's transactions. */
  get followed(): SqlHistoryPosition {
    return this.position;
  }

  /** Replays the given transactions. If they start at 0, SQLite is reset first. */
  follow({ from, tables, txns, length, digest }: SqlHistory): void {
    if (from === 0) this.startOver(tables);
    this.sqlite.run('PRAGMA query_only = OFF');
    for (const statements of txns)
      this.sqlite.run(['BEGIN', ...statements.map(translated), 'COMMIT'].join(';\n'));
    this.position = { length, digest };
  }

  /** Runs the first statement of `text`, read-only. */
  query(text: string): Result<QueryResult> {
    this.sqlite.run('PRAGMA query_only = ON');
    try {
      const statement = this.sqlite.prepare(text);
      try {
        const rows: (readonly (string | number | null)[])[] = [];
        while (rows.length <= ROWS_MAX && statement.step()) rows.push(statement.get().map(shown));
        const columns = statement.getColumnNames();
        return ok({ columns, rows: rows.slice(0, ROWS_MAX), more: rows.length > ROWS_MAX });
      } finally {
        statement.free();
      }
    } catch (error) {
      return fail(error instanceof Error ? error.message : String(error));
    } finally {
      if (!READ_STATEMENT.test(text)) this.startOver();
    }
  }

  private startOver(tables?: readonly Table[]): void {
    this.sqlite.close();
    this.sqlite = this.fresh(tables);
    this.position = SQL_HISTORY_START;
  }

  private fresh(tables?: readonly Table[]): Sqlite {
    const sqlite = new this.sql.Database();
    for (const statement of createSchemaStatements(tables)) sqlite.run(created(statement));
    return sqlite;
  }
}

/** Translates CREATE DATABASE to ATTACH: a MySQL database corresponds to a SQLite file, here in memory. */
function created(statement: string): string {
  return statement.replace(/^CREATE DATABASE IF NOT EXISTS (.*)$/, "ATTACH ':memory:' AS $1");
}

/** Translates a MySQL statement for SQLite. ADD INDEX is skipped: an index changes no result, and SQLite cannot drop an indexed column. */
function translated(statement: string): string {
  return statement
    .replace(/ LIMIT 1$/, '')
    .replace(/^TRUNCATE TABLE /, 'DELETE FROM ')
    .replace(/^RENAME TABLE (\S+) TO \S+\.(\S+)$/, 'ALTER TABLE $1 RENAME TO $2')
    .replace(/^ALTER TABLE \S+ ADD INDEX .*$/, '');
}

function shown(value: SqlValue): string | number | null {
  return value instanceof Uint8Array ? `${value.length} bytes` : value;
}

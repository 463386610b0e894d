import type { SqlTarget } from '../model/sql-target.ts';
import type { Ts } from '../model/ts.ts';
import type { ColumnInfo, RowChange } from './row-change.ts';

/** A SQL statement as TiCDC writes it, with its effect in structured form, so that a simulated server need not parse SQL. */
export interface SqlStatement {
  readonly text: string;
  readonly does: 'insert' | 'replace' | 'update' | 'delete';
  /** The table's qualified name, such as `bank.accounts`. */
  readonly table: string;
  /** The column names for the cells of each row. */
  readonly columns: readonly string[];
  readonly rows: readonly SqlRow[];
}

export interface SqlRow {
  /** The primary key. */
  readonly id: string;
  /** One value for each column, including the primary key. */
  readonly cells: readonly (string | null)[];
}

/** The changes that one transaction made to one table. */
export interface SqlTxn {
  readonly commitTs: Ts;
  readonly changes: readonly RowChange[];
}

type Options = Pick<
  SqlTarget,
  'tidb' | 'safeMode' | 'batch' | 'txnRowsMax' | 'multiUpdateRowsMax' | 'multiUpdateBytesMax'
>;

/**
 * Returns the statements of one downstream transaction, which carries several upstream ones (tiflow: cdc/sink/dmlsink/txn/mysql/mysql.go):
 *
 *     one row       INSERT …                UPDATE … LIMIT 1     DELETE … LIMIT 1
 *     several       DELETE … OR … ; UPDATE … LIMIT 1 ; … ; INSERT …, …
 *
 * Rows committed after `replicatingTs` are new to the target. Older ones may be there already, so they are deleted and replaced.
 */
export function sqlStatementsForTxns(
  txns: readonly SqlTxn[],
  options: Options,
  replicatingTs: Ts,
): readonly SqlStatement[] {
  const statements: SqlStatement[] = [];
  let usesPlainInsert = !options.safeMode;
  for (const { commitTs, changes } of txns) {
    // Once one upstream transaction needs REPLACE, all later ones in the same downstream transaction use it too.
    usesPlainInsert &&= commitTs > replicatingTs;
    const rows = changes.flatMap((change) => divided(change, options.safeMode || commitTs < replicatingTs));
    if (options.batch && rows.length > 1) statements.push(...batched(rows, usesPlainInsert, options));
    else statements.push(...rows.map((row) => single(row, usesPlainInsert)));
  }
  return statements;
}

/**
 * If `apart` is true, splits an UPDATE into a DELETE and an INSERT. That works even if the row is missing downstream, or does not have its
 * old values there.
 */
function divided(change: RowChange, apart: boolean): readonly RowChange[] {
  if (change.type !== 'UPDATE' || !apart) return [change];
  return [
    { ...change, type: 'DELETE', data: change.old ?? change.data, old: null },
    { ...change, type: 'INSERT', old: null },
  ];
}

/** Returns one row change as a single statement that can be executed again right away without harm: an insert becomes REPLACE. */
export function idempotentStatement(row: RowChange): string {
  return single(row, false).text;
}

function single(row: RowChange, insert: boolean): SqlStatement {
  switch (row.type) {
    case 'INSERT':
      return inserted([row], insert);
    case 'UPDATE': {
      const setClauses = row.columns.map(
        (column, i) => `${quoteIdentifier(column.name)} = ${literal(column, row.data[i])}`,
      );
      return {
        ...effect('update', [row]),
        text: `UPDATE ${tableOf(row)} SET ${setClauses.join(', ')} WHERE ${whereOf(row)} LIMIT 1`,
      };
    }
    case 'DELETE':
      return {
        ...effect('delete', [row]),
        text: `DELETE FROM ${tableOf(row)} WHERE ${whereOf(row)} LIMIT 1`,
      };
  }
}

/** Combines row changes into multi-row statements: deletes, then updates, then inserts (tiflow: pkg/sqlmodel/multirow.go). */
function batched(rows: readonly RowChange[], insert: boolean, options: Options): readonly SqlStatement[] {
  const rowsOfType = (type: RowChange['type']) => rows.filter((row) => row.type === type);
  return [
    ...pieces(rowsOfType('DELETE'), options.txnRowsMax).map((part) => ({
      ...effect('delete', part),
      text: `DELETE FROM ${tableOf(part[0])} WHERE (${part.map((row) => whereOf(row)).join(') OR (')})`,
    })),
    ...pieces(rowsOfType('UPDATE'), options.multiUpdateRowsMax).flatMap((part) => updated(part, options)),
    ...pieces(rowsOfType('INSERT'), options.txnRowsMax).map((part) => inserted(part, insert)),
  ];
}

function updated(rows: readonly RowChange[], options: Options): readonly SqlStatement[] {
  const bytes = rows.reduce((sum, { data }) => sum + data.join('').length, 0);
  if (options.tidb && bytes < options.multiUpdateBytesMax * rows.length) {
    const setClauses = (rows[0]?.columns ?? []).map((column, i) => {
      const cases = rows.map((row) => ` WHEN ${whereOf(row)} THEN ${literal(column, row.data[i])}`);
      return `${quoteIdentifier(column.name)}=CASE${cases.join('')} END`;
    });
    const where = rows.map((row) => whereOf(row)).join(') OR (');
    return [
      {
        ...effect('update', rows),
        text: `UPDATE ${tableOf(rows[0])} SET ${setClauses.join(', ')} WHERE (${where})`,
      },
    ];
  }
  return rows.map((row) => single(row, false));
}

function inserted(rows: readonly RowChange[], insert: boolean): SqlStatement {
  const names = (rows[0]?.columns ?? []).map(({ name }) => quoteIdentifier(name));
  const values = rows.map(
    ({ columns, data }) => `(${columns.map((column, i) => literal(column, data[i])).join(',')})`,
  );
  return {
    ...effect(insert ? 'insert' : 'replace', rows),
    text: `${insert ? 'INSERT' : 'REPLACE'} INTO ${tableOf(rows[0])} (${names.join(',')}) VALUES ${values.join(',')}`,
  };
}

function effect(does: SqlStatement['does'], rows: readonly RowChange[]): Omit<SqlStatement, 'text'> {
  const [first] = rows;
  return {
    does,
    table: `${first?.schema}.${first?.table}`,
    columns: (first?.columns ?? []).map(({ name }) => name),
    rows: rows.map(({ columns, data }) => ({
      id: data[columns.findIndex(({ key }) => key)] ?? '',
      cells: data,
    })),
  };
}

function pieces<T>(all: readonly T[], size: number): readonly (readonly T[])[] {
  const chunks: (readonly T[])[] = [];
  for (let index = 0; index < all.length; index += size) chunks.push(all.slice(index, index + size));
  return chunks;
}

function whereOf({ columns, data }: RowChange): string {
  return columns
    .flatMap((column, i) =>
      column.key ? [`${quoteIdentifier(column.name)} = ${literal(column, data[i])}`] : [],
    )
    .join(' AND ');
}

function tableOf(row: RowChange | undefined): string {
  return quoteIdentifier(row?.schema ?? '', row?.table ?? '');
}

export function quoteIdentifier(...names: readonly string[]): string {
  return names.map((name) => `\`${name.replaceAll('`', '``')}\``).join('.');
}

const ESCAPES: Readonly<Record<string, string>> = {
  '\0': '\\0',
  '\n': '\\n',
  '\r': '\\r',
  '\u001a': '\\Z',
  "'": "\\'",
  '"': '\\"',
  '\\': '\\\\',
};

/** Formats a value as a SQL literal, as Go's driver does (go-sql-driver/mysql: escapeStringBackslash). */
function literal({ type }: ColumnInfo, value: string | null | undefined): string {
  if (value === null || value === undefined) return 'NULL';
  if (type === 'int') return value;
  // Only control characters, quotes and the backslash can need an escape.
  return `'${value.replaceAll(/[\p{Cc}'"\\]/gu, (letter) => ESCAPES[letter] ?? letter)}'`;
}

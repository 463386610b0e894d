import { must } from '../../base/assert.ts';
import { fail, ok } from '../../base/result.ts';
import type { Result } from '../../base/result.ts';
import { columnsOf } from '../../formats/row-change.ts';
import type { ColumnInfo } from '../../formats/row-change.ts';
import type { SqlRow, SqlStatement } from '../../formats/sql.ts';
import type { DdlJob } from '../../model/catalogue.ts';
import type { Table } from '../../model/table-row.ts';
import type { SqlError } from './msg.ts';

export interface SqlTable {
  readonly columns: readonly ColumnInfo[];
  readonly indexes: readonly string[];
  /** The rows by primary key. */
  readonly rows: ReadonlyMap<string, SqlRow['cells']>;
  /**
   * The number of rows that the table is assumed to have besides `rows`. They are not stored, and only make building an index take longer.
   */
  readonly otherRows: number;
}

/** The tables by name. Immutable: a statement produces new tables. */
export type SqlTables = ReadonlyMap<string, SqlTable>;

export function emptyTable(table: Table): SqlTable {
  return {
    columns: columnsOf(table),
    indexes: table.indexes ?? [],
    rows: new Map(),
    otherRows: table.rows ?? 0,
  };
}

/** Returns the tables after the statements, or the first error. If one statement fails, none takes effect. */
export function afterStatements(
  tables: SqlTables,
  statements: readonly SqlStatement[],
): Result<SqlTables, SqlError> {
  const tablesAfter = new Map<string, SqlTable & { readonly rows: Map<string, SqlRow['cells']> }>();
  for (const { does, table: name, columns: givenColumns, rows } of statements) {
    const tableBefore = tables.get(name);
    if (tableBefore === undefined) return fail('1146 (no such table)');
    const table = tablesAfter.get(name) ?? { ...tableBefore, rows: new Map(tableBefore.rows) };
    tablesAfter.set(name, table);
    const columnIndexes = table.columns.map((column) => givenColumns.indexOf(column.name));
    if (does !== 'delete' && columnIndexes.filter((place) => place >= 0).length < givenColumns.length)
      return fail('1054 (unknown column)');
    for (const { id, cells } of rows) {
      const existingCells = table.rows.get(id);
      if (does === 'insert' && existingCells !== undefined) return fail('ErrMySQLDuplicateEntry');
      const fallbackCells = does === 'update' ? existingCells : table.columns.map(defaultOf);
      if (does === 'delete') table.rows.delete(id);
      // An UPDATE of a missing row changes nothing.
      else if (fallbackCells !== undefined)
        table.rows.set(
          id,
          columnIndexes.map((place, i) => (place < 0 ? fallbackCells[i] : cells[place]) ?? null),
        );
    }
  }
  return ok(new Map([...tables, ...tablesAfter]));
}

/** Returns the error that the statements would cause, or null. It copies only the rows that they name. */
export function errorOfStatements(tables: SqlTables, statements: readonly SqlStatement[]): SqlError | null {
  const tablesByName = new Map<string, SqlTable & { readonly rows: Map<string, SqlRow['cells']> }>();
  for (const { table: name, rows } of statements) {
    const fullTable = tables.get(name);
    if (fullTable === undefined) continue;
    const partialTable = tablesByName.get(name) ?? { ...fullTable, rows: new Map<string, SqlRow['cells']>() };
    tablesByName.set(name, partialTable);
    for (const { id } of rows) {
      const cells = fullTable.rows.get(id);
      if (cells !== undefined) partialTable.rows.set(id, cells);
    }
  }
  const after = afterStatements(tablesByName, statements);
  return after.ok ? null : after.error;
}

/** Returns the tables after a schema change, or its error. Tables are identified by name alone, as in the SQL statement. */
export function afterDdl(tables: SqlTables, job: DdlJob): Result<SqlTables, SqlError> {
  const { op, before, after } = job;
  const next = new Map(tables);
  if ((op === 'createTable' || op === 'renameTable') && tables.has(after?.name ?? ''))
    return fail('1050 (table exists)');
  if (before === null)
    return ok(next.set(must(after, 'created table').name, emptyTable(must(after, 'created table'))));
  const table = tables.get(before.name);
  if (table === undefined) return fail(op === 'dropTable' ? '1051 (unknown table)' : '1146 (no such table)');
  const alteredTable = altered(table, job);
  if (!alteredTable.ok) return alteredTable;
  if (before.name !== after?.name) next.delete(before.name);
  return ok(after === null ? next : next.set(after.name, alteredTable.value));
}

function altered(table: SqlTable, { op, column: name = '', after }: DdlJob): Result<SqlTable, SqlError> {
  const { columns, indexes } = table;
  const columnIndex = columns.findIndex((column) => column.name === name);
  const rows = (change: (cells: SqlRow['cells']) => SqlRow['cells']) =>
    new Map([...table.rows].map(([id, cells]) => [id, change(cells)]));
  switch (op) {
    case 'addColumn': {
      if (columnIndex >= 0) return fail('1060 (duplicate column)');
      const column = must(columnsOf(must(after, 'altered table')).at(-1), 'added column');
      return ok({
        ...table,
        columns: [...columns, column],
        rows: rows((cells) => [...cells, defaultOf(column)]),
      });
    }
    case 'dropColumn':
      if (columnIndex < 0) return fail('1091 (cannot drop)');
      return ok({
        ...table,
        columns: columns.toSpliced(columnIndex, 1),
        rows: rows((cells) => cells.toSpliced(columnIndex, 1)),
        indexes: indexes.filter((column) => column !== name),
      });
    case 'addIndex':
      if (columnIndex < 0) return fail('1072 (no such key column)');
      return indexes.includes(name)
        ? fail('1061 (duplicate index)')
        : ok({ ...table, indexes: [...indexes, name] });
    case 'truncateTable':
      return ok({ ...table, rows: new Map(), otherRows: 0 });
    case 'createTable':
    case 'renameTable':
    case 'dropTable':
      return ok(table);
  }
}

function defaultOf(column: ColumnInfo): string | null {
  return column.default === undefined ? null : String(column.default);
}

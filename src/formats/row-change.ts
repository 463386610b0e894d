import { jobThatEndedTable, tableAt } from '../model/catalogue.ts';
import type { Catalogue } from '../model/catalogue.ts';
import { parseRecordKey, tableOfKey } from '../model/record-key.ts';
import type { Cell, Column, Table } from '../model/table-row.ts';
import { decodeRow, isEncodedRow } from '../model/table-row.ts';
import type { Ts } from '../model/ts.ts';
import { expandPadding } from '../model/value.ts';

/** A table's name and columns, as the sink formats need them. */
export interface TableInfo {
  readonly schema: string;
  readonly table: string;
  readonly tableId: number;
  /** The commit ts of the schema change that gave the table these columns. */
  readonly tableVersion: Ts;
  readonly columns: readonly ColumnInfo[];
}

/** A change of one table row, as the sink formats write it: all values are text or null. */
export interface RowChange extends TableInfo {
  readonly type: 'INSERT' | 'UPDATE' | 'DELETE';
  /** The row's values after the change; for a delete, the values before it. */
  readonly data: readonly (string | null)[];
  /** The row's values before an update; null for an insert or a delete. */
  readonly old: readonly (string | null)[] | null;
  readonly commitTs: Ts;
}

export interface ColumnInfo {
  readonly name: string;
  readonly type: Column['type'];
  /** True if the column is the primary key. */
  readonly key: boolean;
  readonly default?: number;
}

/** A changed key-value pair as a capture holds it: the input of the sink formats. */
export interface KeyValueChange {
  readonly key: string;
  readonly value: string | null;
  readonly ts: Ts;
  readonly oldValue?: string | null;
  readonly expireS?: number;
  /** The table definition that TiCDC's mounter chose for the row; absent for a raw key. */
  readonly table?: Table;
}

/** The version of a table that has not changed since the run began. */
const FIRST_VERSION = 1 as Ts;

/** The primary key column. It is the row's handle, so it is stored in the record's key and not in its value. */
const HANDLE_COLUMN: ColumnInfo = { name: 'id', type: 'int', key: true };

/**
 * Attaches to a row the definition that its table had at `ts`, by default just before the commit. Returns null for a late row whose table
 * was gone by then.
 */
export function withTableDefinition<Row extends KeyValueChange>(
  row: Row,
  catalogue: Catalogue,
  ts = row.ts - 1,
): Row | null {
  const id = tableOfKey(row.key);
  if (id === 0) return row;
  const table = tableAt(catalogue, id, ts);
  if (table !== null) return { ...row, table };
  return jobThatEndedTable(catalogue, id) === undefined ? row : null;
}

/**
 * Decodes a key-value change into a row change. Returns null if it is not a table's row, has no table definition attached, or has no
 * encoded row as its new or old value.
 */
export function rowChangeOf({ key, value, oldValue = null, ts, table }: KeyValueChange): RowChange | null {
  const handle = parseRecordKey(key)?.handle;
  if (table === undefined || handle === undefined) return null;
  const [after = null, before = null] = [value, oldValue].map((row) =>
    row !== null && isEncodedRow(row) ? textsOf(handle, decodeRow(table, row)) : null,
  );
  const rowCells = after ?? before;
  if (rowCells === null) return null;
  const writeType = before === null ? 'INSERT' : 'UPDATE';
  return {
    type: after === null ? 'DELETE' : writeType,
    ...tableInfoOf(table),
    data: rowCells,
    old: after === null ? null : before,
    commitTs: ts,
  };
}

export function tableInfoOf(definition: Table): TableInfo {
  const [schema = '', table = ''] = definition.name.split('.');
  const { id: tableId, changedTs: tableVersion = FIRST_VERSION } = definition;
  return { schema, table, tableId, tableVersion, columns: columnsOf(definition) };
}

export function columnsOf(table: Table): readonly ColumnInfo[] {
  return [HANDLE_COLUMN, ...table.columns.map((column) => ({ ...column, key: false }))];
}

function textsOf(handle: number, cells: readonly Cell[]): readonly (string | null)[] {
  return [String(handle), ...cells.map((cell) => (cell === null ? null : expandPadding(String(cell))))];
}

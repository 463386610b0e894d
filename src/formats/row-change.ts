import { endOfTable, tableAt } from '../model/catalogue.ts';
import type { Catalogue } from '../model/catalogue.ts';
import { parseRecordKey, tableOfKey } from '../model/record-key.ts';
import type { Cell, Column, Table } from '../model/table-row.ts';
import { decodeRow, isRow } from '../model/table-row.ts';
import type { Ts } from '../model/ts.ts';
import { writtenOut } from '../model/value.ts';

/** A table as formats describe it. */
export interface TableInfo {
  readonly schema: string;
  readonly table: string;
  readonly tableId: number;
  /** The commit ts of the schema change that gave it these columns. */
  readonly tableVersion: Ts;
  readonly columns: readonly ColumnInfo[];
}

/** A change of one record, as formats write it: all values are text or null. */
export interface RowChange extends TableInfo {
  readonly type: 'INSERT' | 'UPDATE' | 'DELETE';
  /** After the change; of a delete what was there. */
  readonly data: readonly (string | null)[];
  /** Before an update. */
  readonly old: readonly (string | null)[] | null;
  readonly commitTs: Ts;
}

export interface ColumnInfo {
  readonly name: string;
  readonly type: Column['type'];
  /** It identifies the record. */
  readonly key: boolean;
  readonly default?: number;
}

/** What formats are made from: a row as a capture has it. */
export interface ChangedRow {
  readonly key: string;
  readonly value: string | null;
  readonly ts: Ts;
  readonly oldValue?: string | null;
  readonly expireS?: number;
  /** The definition that the mounter chose; absent for a raw key. */
  readonly table?: Table;
}

/** Of the tables that are as old as the run. */
const FIRST_VERSION = 1 as Ts;

/** The primary key is the handle: it stands in the record's key and not in the row. */
const HANDLE: ColumnInfo = { name: 'id', type: 'int', key: true };

/** A row with the definition that its table had just before its commit. Null for a late row of a table that was gone by then. */
export function mounted<Row extends ChangedRow>(row: Row, catalogue: Catalogue, ts = row.ts - 1): Row | null {
  const id = tableOfKey(row.key);
  if (id === 0) return row;
  const table = tableAt(catalogue, id, ts);
  if (table !== null) return { ...row, table };
  return endOfTable(catalogue, id) === undefined ? row : null;
}

/** Null for what is no record of a table. */
export function rowChangeOf({ key, value, oldValue = null, ts, table }: ChangedRow): RowChange | null {
  const handle = parseRecordKey(key)?.handle;
  if (table === undefined || handle === undefined) return null;
  const [after = null, before = null] = [value, oldValue].map((row) =>
    row !== null && isRow(row) ? textsOf(handle, decodeRow(table, row)) : null,
  );
  const data = after ?? before;
  if (data === null) return null;
  const written = before === null ? 'INSERT' : 'UPDATE';
  return {
    type: after === null ? 'DELETE' : written,
    ...describedTable(table),
    data,
    old: after === null ? null : before,
    commitTs: ts,
  };
}

export function describedTable(definition: Table): TableInfo {
  const [schema = '', table = ''] = definition.name.split('.');
  const { id: tableId, changedTs: tableVersion = FIRST_VERSION } = definition;
  return { schema, table, tableId, tableVersion, columns: columnsOf(definition) };
}

export function columnsOf(table: Table): readonly ColumnInfo[] {
  return [HANDLE, ...table.columns.map((column) => ({ ...column, key: false }))];
}

function textsOf(handle: number, cells: readonly Cell[]): readonly (string | null)[] {
  return [String(handle), ...cells.map((cell) => (cell === null ? null : writtenOut(String(cell))))];
}

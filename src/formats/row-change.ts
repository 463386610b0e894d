import type { Cell, Column, Table } from '../model/table-row.ts';
import { mountRow } from '../model/table-row.ts';
import type { Ts } from '../model/ts.ts';
import { writtenOut } from '../model/value.ts';

/** A change of one record, as formats write it: all values are text or null. */
export interface RowChange {
  readonly type: 'INSERT' | 'UPDATE' | 'DELETE';
  readonly schema: string;
  readonly table: string;
  readonly tableId: number;
  readonly columns: readonly ColumnInfo[];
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
}

/** What formats are made from: a row as a capture has it. */
export interface ChangedRow {
  readonly key: string;
  readonly value: string | null;
  readonly ts: Ts;
  readonly oldValue?: string | null;
  readonly expireS?: number;
}

/** The primary key is the handle: it stands in the record's key and not in the row. */
const HANDLE: ColumnInfo = { name: 'id', type: 'int', key: true };

/** Null for what is no record of a table. */
export function rowChangeOf({ key, value, oldValue = null, ts }: ChangedRow): RowChange | null {
  const after = value === null ? null : mountRow(key, value);
  const before = oldValue === null ? null : mountRow(key, oldValue);
  const row = after ?? before;
  if (row === null) return null;
  const [schema = '', table = ''] = row.table.name.split('.');
  return {
    type: after === null ? 'DELETE' : before === null ? 'INSERT' : 'UPDATE',
    ...{ schema, table, tableId: row.table.id, columns: columnsOf(row.table) },
    data: textsOf(row.handle, row.cells),
    old: after === null || before === null ? null : textsOf(before.handle, before.cells),
    commitTs: ts,
  };
}

export function columnsOf(table: Table): readonly ColumnInfo[] {
  return [HANDLE, ...table.columns.map(({ name, type }) => ({ name, type, key: false }))];
}

function textsOf(handle: number, cells: readonly Cell[]): readonly (string | null)[] {
  return [String(handle), ...cells.map((cell) => (cell === null ? null : writtenOut(String(cell))))];
}

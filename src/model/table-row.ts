import { assert } from '../base/assert.ts';
import { tableOfKey } from './record-key.ts';
import type { Ts } from './ts.ts';

/**
 * Rows of tables in TiDB's row format v2 (TiDB, util/rowcodec; small rows): one byte 128, one byte of flags, the number of
 * columns that are not null and that are null (two bytes each, little-endian), their ids in ascending order, the end of
 * each value (two bytes), the values.
 */

const ROW_FORMAT_VERSION = 128;

export interface Column {
  readonly id: number;
  readonly name: string;
  readonly type: 'int' | 'text';
  /** The value of an added column in rows that are older than the column; NULL if absent. */
  readonly default?: number;
}

export interface Table {
  readonly id: number;
  readonly name: string;
  /** The columns, ascending by id. The handle is the primary key, and is not stored in the row. */
  readonly columns: readonly Column[];
  /** The largest column id that the table ever had, since a dropped column's id is not reused. If absent, the id of its last column. */
  readonly columnIdMax?: number;
  /** The columns that have an index. */
  readonly indexes?: readonly string[];
  /** The number of rows that building an index has to process. These rows cannot be read. */
  readonly rows?: number;
  /** The commit ts of the schema change that gave the table this definition; absent for an initial definition. */
  readonly changedTs?: Ts;
}

/** The table of the bank workload. */
export const ACCOUNTS_TABLE: Table = {
  id: 1,
  name: 'bank.accounts',
  columns: [
    { id: 2, name: 'balance', type: 'int' },
    { id: 3, name: 'note', type: 'text' },
  ],
};

/** The initial columns of every table except the accounts. Columns that are added later hold integers. */
export const INITIAL_COLUMNS: readonly Column[] = [
  { id: 2, name: 'amount', type: 'int' },
  { id: 3, name: 'note', type: 'text' },
];

export type Cell = number | string | null;

/** Encodes a row in TiDB's row format v2, from one cell for each column of the table. */
export function encodeRow(table: Table, cells: readonly Cell[]): string {
  assert(cells.length === table.columns.length, `${table.name} has ${table.columns.length} columns`);
  let ids = '';
  let nullIds = '';
  let encodedEndOffsets = '';
  let values = '';
  table.columns.forEach((column, i) => {
    const cell = cells[i] ?? null;
    if (cell === null) {
      nullIds += String.fromCharCode(column.id);
      return;
    }
    values += typeof cell === 'number' ? encodeNumber(cell) : cell;
    ids += String.fromCharCode(column.id);
    encodedEndOffsets += u16(values.length);
  });
  return (
    String.fromCharCode(ROW_FORMAT_VERSION, 0) +
    u16(ids.length) +
    u16(nullIds.length) +
    ids +
    nullIds +
    encodedEndOffsets +
    values
  );
}

export function isEncodedRow(value: string): boolean {
  return value.charCodeAt(0) === ROW_FORMAT_VERSION;
}

/** Decodes a row into one cell for each column of the table. A column added after the row was written gets its default. */
export function decodeRow(table: Table, value: string): readonly Cell[] {
  const valuesByColumnId = storedColumns(value);
  return table.columns.map((column) => {
    const bytes = valuesByColumnId.get(column.id);
    return bytes === undefined ? (column.default ?? null) : cellOf(column.type, bytes);
  });
}

/** The bytes of each column that a row has, by id; null for NULL. */
export function storedColumns(value: string): ReadonlyMap<number, string | null> {
  const count = readU16(value, 2);
  const nullCount = readU16(value, 4);
  const endsAt = 6 + count + nullCount;
  const start = endsAt + 2 * count;
  const valuesByColumnId = new Map<number, string | null>();
  for (let i = 0, from = 0; i < count; i++) {
    const to = readU16(value, endsAt + 2 * i);
    valuesByColumnId.set(value.charCodeAt(6 + i), value.slice(start + from, start + to));
    from = to;
  }
  for (let i = 0; i < nullCount; i++) valuesByColumnId.set(value.charCodeAt(6 + count + i), null);
  return valuesByColumnId;
}

/**
 * Formats a value for display: a record as its columns that are not NULL (`balance=97 note=…`), any other value unchanged. Stores know no
 * schema, so an added column is shown by its id: `c4=7`.
 */
export function readableValue(userKey: string, value: string | null): string | null {
  const table = value !== null && isEncodedRow(value) ? tableOfKey(userKey) : 0;
  if (value === null || table === 0) return value;
  const first = table === ACCOUNTS_TABLE.id ? ACCOUNTS_TABLE.columns : INITIAL_COLUMNS;
  const words: string[] = [];
  for (const [id, bytes] of storedColumns(value)) {
    const { name = `c${id}`, type = 'int' } = first.find((column) => column.id === id) ?? {};
    if (bytes !== null) words.push(`${name}=${cellOf(type, bytes)}`);
  }
  return words.join(' ');
}

function cellOf(type: Column['type'], bytes: string | null): Cell {
  return bytes === null || type === 'text' ? bytes : decodeNumber(bytes);
}

/** Integers take one, two, four or eight bytes, little-endian, in two's complement. */
function encodeNumber(value: number): string {
  const size = sizeOfNumber(value);
  let out = '';
  let rest = value;
  for (let i = 0; i < size; i++) {
    const byte = ((rest % 256) + 256) % 256;
    out += String.fromCharCode(byte);
    rest = (rest - byte) / 256;
  }
  return out;
}

function sizeOfNumber(value: number): number {
  if (value >= -128 && value < 128) return 1;
  if (value >= -32_768 && value < 32_768) return 2;
  return value >= -2_147_483_648 && value < 2_147_483_648 ? 4 : 8;
}

function decodeNumber(bytes: string): number {
  const last = bytes.length - 1;
  let value = bytes.charCodeAt(last);
  if (value >= 128) value -= 256;
  for (let i = last - 1; i >= 0; i--) value = value * 256 + bytes.charCodeAt(i);
  return value;
}

function u16(value: number): string {
  return String.fromCharCode(value % 256, Math.floor(value / 256));
}

function readU16(bytes: string, offset: number): number {
  return bytes.charCodeAt(offset) + 256 * bytes.charCodeAt(offset + 1);
}

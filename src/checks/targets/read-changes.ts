import { decodeText } from '../../base/text.ts';
import { must } from '../../base/assert.ts';
import { recordKey } from '../../model/record-key.ts';
import { ACCOUNTS_TABLE } from '../../model/table-row.ts';
import type { Table } from '../../model/table-row.ts';
import type { Ts } from '../../model/ts.ts';
import { abbreviatePadding } from '../../model/value.ts';
import { parseRealTso, toUnixMs } from '../../model/wire-time.ts';

/**
 * Reads messages and files as a consumer would, from the published formats. Nothing here comes from `src/formats`, which writes them.
 * Every reader throws on what it cannot read.
 */

export type ChangeType = 'INSERT' | 'UPDATE' | 'DELETE' | 'PUT';

/** A change as decoded from a message or file. A row's value is written as in the trace: `balance=97 note=…`. */
export interface DecodedChange {
  readonly type: ChangeType;
  readonly key: string;
  /** The value that was written; null for a delete. */
  readonly value: string | null;
  /** The row's old value; null if there was no row. Absent if the format does not include it. */
  readonly old?: string | null;
  /** The commit ts; absent if the format does not include it. */
  readonly ts?: Ts;
  readonly expireS?: number;
}

/** A row's cells by the names of their columns. */
export type RowCells = Readonly<Record<string, string | number | null | undefined>>;

/** Returns the table that had a name such as `bank.accounts` when the changes were made. Throws for any other name. */
export type TableLookup = (name: string) => Table;

export const lookUpAccountsTable: TableLookup = (name) =>
  must(name === ACCOUNTS_TABLE.name ? ACCOUNTS_TABLE : null, 'table');

/**
 * Converts a row's cells to the key and value as the trace writes them. A cell of a column that the table lacks is appended, so that the
 * row then differs from upstream's.
 */
export function toTraceRow(table: Table, cells: RowCells): { readonly key: string; readonly value: string } {
  const names = new Set([...table.columns.map(({ name }) => name), ...Object.keys(cells)]);
  names.delete('id');
  const columns = [...names].flatMap((column) => {
    const cell = cells[column] ?? null;
    return cell === null ? [] : [`${column}=${abbreviatePadding(String(cell))}`];
  });
  return { key: recordKey(table.id, Number(cells['id'])), value: columns.join(' ') };
}

/** Decodes the changes in a queue message: as Open Protocol if the message has a key, and otherwise as Canal-JSON. */
export function decodeQueueMessage(
  key: string,
  value: string,
  named = lookUpAccountsTable,
): readonly DecodedChange[] {
  if (key === '') return readCanalJson(value, named);
  const values = framed(value);
  // The first eight bytes hold the protocol's version number.
  return framed(key.slice(8)).flatMap((each, i) => readOpenEvent(each, values[i] ?? '', named));
}

export function decodeSinkFile(
  path: string,
  body: string,
  named = lookUpAccountsTable,
): readonly DecodedChange[] {
  const lines = body.split('\r\n').filter((line) => line !== '');
  return lines.flatMap((line) => (path.endsWith('.csv') ? readCsv : readCanalJson)(line, named));
}

function readCanalJson(text: string, named: TableLookup): readonly DecodedChange[] {
  const { database, table, type, data, old, _tidb } = parsed(text) as {
    database: string;
    table: string;
    type: ChangeType | 'TIDB_WATERMARK';
    data: readonly RowCells[];
    old: readonly RowCells[] | null;
    _tidb?: { commitTs: string };
  };
  if (type === 'TIDB_WATERMARK') return [];
  return data.map((cells, i) => {
    const oldCells = type === 'DELETE' ? cells : old?.[i];
    return rowChange(type, named(`${database}.${table}`), cells, oldCells ?? null, _tidb?.commitTs);
  });
}

/** Decodes a CSV line: `I`, `U` or `D`, table, schema, an optional commit ts, and the columns. An update has no old row. */
function readCsv(line: string, named: TableLookup): readonly DecodedChange[] {
  const [letter, table, schema, ...rest] = [...line.matchAll(/"([^"]*(?:""[^"]*)*)"|[^,]+/g)].map(
    ([plain, quoted]) => quoted?.replaceAll('""', '"') ?? (plain === '\\N' ? null : plain),
  );
  const definition = named(`${schema}.${table}`);
  const columns = ['id', ...definition.columns.map((column) => column.name)];
  const ts = rest.length > columns.length ? rest.shift() : null;
  const cells = Object.fromEntries(columns.map((column, i) => [column, rest[i]]));
  const type = must(
    (['INSERT', 'UPDATE', 'DELETE'] as const).find((each) => each[0] === letter),
    'type',
  );
  return [rowChange(type, definition, cells, type === 'DELETE' ? cells : undefined, ts ?? undefined)];
}

function readOpenEvent(key: string, value: string, named: TableLookup): readonly DecodedChange[] {
  const { t, ts, scm, tbl, k } = parsed(key) as { t: number } & Record<'ts' | 'scm' | 'tbl' | 'k', string>;
  // Event type 3 is a resolved ts, which has no changes.
  if (t === 3) return [];
  // Event type 4 is a raw key of TiKV-CDC, which follows the four bytes of its keyspace.
  if (t === 4) {
    const { op, v = '', ex } = parsed(value) as { op: number; v?: string; ex?: number };
    return [
      {
        type: op === 1 ? 'PUT' : 'DELETE',
        key: fromBase64(k).slice(4),
        ts: tsOf(ts),
        value: op === 1 ? abbreviatePadding(fromBase64(v)) : null,
        expireS: ex === undefined ? 0 : ex - toUnixMs(0) / 1_000,
      },
    ];
  }
  type Columns = Record<string, { v: RowCells[string] }>;
  const { u, p, d } = parsed(value) as Partial<Record<'u' | 'p' | 'd', Columns>>;
  const cellsOf = (columns: Columns = {}): RowCells =>
    Object.fromEntries(Object.entries(columns).map(([name, { v }]) => [name, v]));
  const writeType = p === undefined ? 'INSERT' : 'UPDATE';
  const type = u === undefined ? 'DELETE' : writeType;
  return [
    rowChange(type, named(`${scm}.${tbl}`), cellsOf(u ?? d), type === 'INSERT' ? null : cellsOf(p ?? d), ts),
  ];
}

function rowChange(
  type: ChangeType,
  table: Table,
  cells: RowCells,
  before: RowCells | null | undefined,
  ts: string | undefined,
): DecodedChange {
  const { key, value } = toTraceRow(table, cells);
  return {
    type,
    key,
    value: type === 'DELETE' ? null : value,
    ...(before === undefined ? {} : { old: before === null ? null : toTraceRow(table, before).value }),
    ...(ts === undefined ? {} : { ts: tsOf(ts) }),
  };
}

function tsOf(digits: string): Ts {
  return must(parseRealTso(digits), 'commit ts');
}

/** Parses JSON, reading a commit ts as a string, because it has more digits than a number can hold. */
function parsed(json: string): unknown {
  return JSON.parse(json.replace(/("(?:ts|commitTs)":)(\d{18})/, '$1"$2"'));
}

/** Splits bytes into parts, each of which is preceded by its length in eight bytes. */
function framed(bytes: string): readonly string[] {
  const parts: string[] = [];
  for (let offset = 0; offset < bytes.length;) {
    let length = 0;
    for (const end = offset + 8; offset < end; offset++) length = length * 256 + bytes.charCodeAt(offset);
    parts.push(bytes.slice(offset, offset + length));
    offset += length;
  }
  return parts;
}

/** Decodes base64 whose bytes are UTF-8 text. */
function fromBase64(text: string): string {
  return decodeText(Uint8Array.fromBase64(text));
}

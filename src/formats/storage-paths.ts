import type { Ts } from '../model/ts.ts';
import { crc32 } from './partition.ts';
import type { ColumnInfo, RowChange } from './row-change.ts';
import { wireDay, wireTs } from '../model/wire-time.ts';

/**
 * Where files lie (tiflow: pkg/sink/cloudstorage/path.go):
 *
 *     {root}/metadata                                              how far everything is written
 *     {root}/bank/accounts/meta/schema_{version}_{checksum}.json
 *     {root}/bank/accounts/{version}/2026-01-01/CDC000001.json
 *     {root}/bank/accounts/{version}/2026-01-01/meta/CDC.index     the name of the newest of them
 */

/** The tables are as old as the run: no schema ever changes here. */
const TABLE_VERSION = wireTs(1 as Ts);

export function dataFolder({ schema, table }: RowChange, root: string, ms: number): string {
  return `${root}/${schema}/${table}/${TABLE_VERSION}/${wireDay(ms)}`;
}

export function dataFile(number: number, extension: string): string {
  return `CDC${String(number).padStart(6, '0')}.${extension}`;
}

/** The number in a name that {@link dataFile} made; 0 for anything else. */
export function numberOfFile(name: string): number {
  return Number(/^CDC(\d{6,})\./.exec(name)?.[1] ?? 0);
}

export const INDEX_FILE = 'meta/CDC.index';

export function metadataPath(root: string): string {
  return `${root}/metadata`;
}

export function metadataText(checkpoint: Ts): string {
  return `{"checkpoint-ts":${wireTs(checkpoint)}}`;
}

/** Path and contents of a table's definition. */
export function schemaFile(
  change: RowChange,
  root: string,
): { readonly path: string; readonly body: string } {
  const { schema, table, columns } = change;
  const fields = columns.map(columnText).join(',');
  const checksum = crc32(`${schema}.${table}:${fields}`);
  const body =
    `{"Table":"${table}","Schema":"${schema}","Version":1,"TableVersion":${TABLE_VERSION},"Query":"","Type":0,` +
    `"TableColumns":[${fields}],"TableColumnsTotal":"${columns.length}"}`;
  const name = `schema_${TABLE_VERSION}_${String(checksum).padStart(10, '0')}.json`;
  return { path: `${root}/${schema}/${table}/meta/${name}`, body };
}

function columnText({ name, type, key }: ColumnInfo): string {
  const kind = type === 'int' ? '"BIGINT","ColumnPrecision":"20"' : '"VARCHAR","ColumnLength":"255"';
  return `{"ColumnName":"${name}","ColumnType":${kind}${key ? ',"ColumnNullable":"false","ColumnIsPk":"true"' : ''}}`;
}

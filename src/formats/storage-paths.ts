import type { CommittedDdlJob } from '../model/catalogue.ts';
import type { Ts } from '../model/ts.ts';
import { TIDB_DDL_ACTION_CODES, ddlStatement } from './ddl.ts';
import { crc32 } from './partition.ts';
import type { ColumnInfo, TableInfo } from './row-change.ts';
import { formatCalendarDay, formatRealTso } from '../model/wire-time.ts';

/**
 * The paths of a storage sink's files (tiflow: pkg/sink/cloudstorage/path.go):
 *
 *     {root}/metadata                                              the checkpoint ts
 *     {root}/bank/accounts/meta/schema_{version}_{checksum}.json
 *     {root}/bank/accounts/{version}/2026-01-01/CDC{20 digits}.json
 *     {root}/bank/accounts/{version}/2026-01-01/meta/CDC.index     the name of the newest data file
 */

export function dataFolder({ schema, table, tableVersion }: TableInfo, root: string, ms: number): string {
  return `${root}/${schema}/${table}/${formatRealTso(tableVersion)}/${formatCalendarDay(ms)}`;
}

export function dataFileName(number: number, extension: string): string {
  return `CDC${String(number).padStart(20, '0')}.${extension}`;
}

/** Returns the number in a file name that {@link dataFileName} made; 0 for any other name. */
export function dataFileNumber(name: string): number {
  return Number(/^CDC(\d{6,})\./.exec(name)?.[1] ?? 0);
}

export const INDEX_FILE = 'meta/CDC.index';

export function metadataPath(root: string): string {
  return `${root}/metadata`;
}

export function metadataText(checkpoint: Ts): string {
  return `{"checkpoint-ts":${formatRealTso(checkpoint)}}`;
}

/**
 * Returns the path and contents of a table's schema file. TiCDC's owner writes it after a DDL `job`; a span's writer adds any that is
 * missing.
 */
export function schemaFile(
  info: TableInfo,
  root: string,
  job?: CommittedDdlJob,
): { readonly path: string; readonly body: string } {
  const { schema, table, columns } = info;
  const version = formatRealTso(info.tableVersion);
  const ddlFields =
    job === undefined
      ? { Query: '', Type: 0 }
      : { Query: ddlStatement(job), Type: TIDB_DDL_ACTION_CODES[job.op] };
  const fields = columns.map(schemaColumn);
  const definition = {
    Table: table,
    Schema: schema,
    Version: 1,
    TableVersion: 0,
    ...ddlFields,
    TableColumns: fields,
    TableColumnsTotal: fields.length,
  };
  // The version is spliced in as text, because it has more digits than a JavaScript number holds.
  const body = indented(definition).replace('"TableVersion": 0', `"TableVersion": ${version}`);
  const name = `schema_${version}_${schemaChecksum(schema, table, fields)}.json`;
  return { path: `${root}/${schema}/${table}/meta/${name}`, body };
}

/** A column in a schema file. The order of these fields affects the file's checksum. */
interface SchemaColumn {
  readonly ColumnName: string;
  readonly ColumnType: string;
  readonly ColumnDefault?: unknown;
  readonly ColumnPrecision?: string;
  readonly ColumnNullable?: string;
  readonly ColumnIsPk?: string;
}

/** Returns the ten-digit checksum in a schema file's name, which consumers recompute (tiflow: pkg/sink/cloudstorage/table_definition.go). */
export function schemaChecksum(schema: string, table: string, columns: readonly SchemaColumn[]): string {
  const text = indented({
    Table: table,
    Schema: schema,
    Version: 0,
    TableColumns: columns.toSorted((a, b) => (a.ColumnName < b.ColumnName ? -1 : 1)),
    TableColumnsTotal: columns.length,
  });
  return String(crc32(text)).padStart(10, '0');
}

function schemaColumn({ name, type, key, default: standard }: ColumnInfo): SchemaColumn {
  return {
    ColumnName: name,
    ColumnType: type === 'int' ? 'BIGINT' : 'VARCHAR',
    ...(standard === undefined ? {} : { ColumnDefault: String(standard) }),
    ColumnPrecision: type === 'int' ? '20' : '255',
    ...(key ? { ColumnNullable: 'false', ColumnIsPk: 'true' } : {}),
  };
}

function indented(json: object): string {
  return JSON.stringify(json, null, 4);
}

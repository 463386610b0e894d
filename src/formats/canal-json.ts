import type { DdlOp, CommittedDdlJob } from '../model/catalogue.ts';
import { physicalMs } from '../model/ts.ts';
import type { Ts } from '../model/ts.ts';
import { ddlStatement, tableAfterDdlJob } from './ddl.ts';
import type { ColumnInfo, RowChange } from './row-change.ts';
import { toUnixMs, formatRealTso } from '../model/wire-time.ts';

/** The Canal-JSON format (tiflow: pkg/sink/codec/canal/canal_json_row_event_encoder.go). */

/** For each column type, its MySQL name and its code among Java's SQL types. */
const TYPES: Readonly<Record<ColumnInfo['type'], readonly [mysql: string, java: number]>> = {
  int: ['bigint', -5],
  text: ['varchar', 12],
};

/** Encodes a row change as Canal-JSON. `sentMs` is on the writer's clock. `extension` adds the commit ts, which plain Canal-JSON leaves out. */
export function canalJson(change: RowChange, sentMs: number, extension: boolean): string {
  const { schema, table, columns, type, commitTs, data, old } = change;
  const names = columns.map(({ name }) => name);
  const fields = [
    `"id":0`,
    `"database":${JSON.stringify(schema)}`,
    `"table":${JSON.stringify(table)}`,
    `"pkNames":${JSON.stringify(columns.filter(({ key }) => key).map(({ name }) => name))}`,
    `"isDdl":false`,
    `"type":"${type}"`,
    `"es":${toUnixMs(physicalMs(commitTs))}`,
    `"ts":${toUnixMs(sentMs)}`,
    `"sql":""`,
    `"sqlType":${record(
      names,
      columns.map((column) => TYPES[column.type][1]),
    )}`,
    `"mysqlType":${record(
      names,
      columns.map((column) => TYPES[column.type][0]),
    )}`,
    `"old":${old === null ? 'null' : `[${record(names, old)}]`}`,
    `"data":[${record(names, data)}]`,
    ...(extension ? [`"_tidb":{"commitTs":${formatRealTso(commitTs)}}`] : []),
  ];
  return `{${fields.join(',')}}`;
}

/** Canal's event type for each schema change (tiflow: pkg/sink/codec/canal/canal_entry.go, convertDdlEventType). */
const DDL_TYPES: Readonly<Record<DdlOp, string>> = {
  addColumn: 'ALTER',
  dropColumn: 'ALTER',
  addIndex: 'CINDEX',
  createTable: 'CREATE',
  truncateTable: 'TRUNCATE',
  renameTable: 'RENAME',
  dropTable: 'ERASE',
};

/** Encodes a schema change as Canal-JSON. A renamed table appears under its new name. */
export function canalDdl(job: CommittedDdlJob, sentMs: number, extension: boolean): string {
  const { schema, table } = tableAfterDdlJob(job);
  const fields = [
    `"id":0,"database":${JSON.stringify(schema)},"table":${JSON.stringify(table)}`,
    `"pkNames":null,"isDdl":true,"type":"${DDL_TYPES[job.op]}"`,
    `"es":${toUnixMs(physicalMs(job.ts))}`,
    `"ts":${toUnixMs(sentMs)}`,
    `"sql":${JSON.stringify(ddlStatement(job))},"sqlType":null,"mysqlType":null,"data":null,"old":null`,
    ...(extension ? [`"_tidb":{"commitTs":${formatRealTso(job.ts)}}`] : []),
  ];
  return `{${fields.join(',')}}`;
}

/** Encodes a watermark, which says that everything up to `ts` has been sent at least once. Sent only with the TiDB extension. */
export function canalWatermark(ts: Ts, sentMs: number): string {
  const fields = [
    `"id":0,"database":"","table":"","pkNames":null,"isDdl":false,"type":"TIDB_WATERMARK"`,
    `"es":${toUnixMs(physicalMs(ts))}`,
    `"ts":${toUnixMs(sentMs)}`,
    `"sql":"","sqlType":null,"mysqlType":null,"data":null,"old":null`,
    `"_tidb":{"watermarkTs":${formatRealTso(ts)}}`,
  ];
  return `{${fields.join(',')}}`;
}

function record(names: readonly string[], values: readonly (string | number | null)[]): string {
  return `{${names.map((name, i) => `${JSON.stringify(name)}:${JSON.stringify(values[i] ?? null)}`).join(',')}}`;
}

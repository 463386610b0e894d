import type { Ts } from '../model/ts.ts';
import { writtenOut } from '../model/value.ts';
import { base64 } from './base64.ts';
import type { ChangedRow, ColumnInfo, RowChange } from './row-change.ts';
import { wireTs } from '../model/wire-time.ts';

/**
 * Several events in one message (docs.pingcap.com: TiCDC Open Protocol). Bytes are characters here.
 *
 *     key    version  length {"ts":…}  length {"ts":…}  …
 *     value           length {"u":…}   length {"u":…}   …
 */

/** An event before it is framed. */
export interface OpenEvent {
  readonly key: string;
  readonly value: string;
}

export interface OpenMessage {
  readonly key: string;
  readonly value: string;
}

/** Numbers of MySQL's types. */
const CODES: Readonly<Record<ColumnInfo['type'], number>> = { int: 8, text: 15 };
const ROW = 1;
const RESOLVED = 3;
/** Bits of `f`: 1 binary (numbers are), 2 identifies the row, 8 in the primary key, 64 may be null. */
const KEY_FLAGS = 1 + 2 + 8;
const FLAGS: Readonly<Record<ColumnInfo['type'], number>> = { int: 1 + 64, text: 64 };
/** TiKV-CDC: one kind of event for raw keys (migration: cdc/cdc/model/sink.go). */
const RAW = 4;
const RAW_PUT = 1;
const RAW_DELETE = 2;

export function openRow(change: RowChange): OpenEvent {
  const { schema, table, columns, type, commitTs, data, old } = change;
  const at = (values: readonly (string | null)[], all: boolean): string =>
    `{${columns
      .flatMap((column, i) =>
        all || column.key ? [`${JSON.stringify(column.name)}:${cell(column, values[i])}`] : [],
      )
      .join(',')}}`;
  const value =
    type === 'DELETE'
      ? `{"d":${at(data, false)}}`
      : `{"u":${at(data, true)}${old === null ? '' : `,"p":${at(old, true)}`}}`;
  return {
    key: `{"ts":${wireTs(commitTs)},"scm":${JSON.stringify(schema)},"tbl":${JSON.stringify(table)},"t":${ROW}}`,
    value,
  };
}

/** migration: cdc/cdc/sink/codec/json.go */
export function openRaw({ key, value, ts, expireS }: ChangedRow): OpenEvent {
  const ex = expireS === undefined ? '' : `,"ex":${expireS}`;
  return {
    key: `{"ts":${wireTs(ts)},"k":"${base64(key)}","t":${RAW}}`,
    value:
      value === null ? `{"op":${RAW_DELETE}}` : `{"op":${RAW_PUT},"v":"${base64(writtenOut(value))}"${ex}}`,
  };
}

export function openMessage(events: readonly OpenEvent[]): OpenMessage {
  return {
    key: u64(1) + events.map(({ key }) => u64(key.length) + key).join(''),
    value: events.map(({ value }) => u64(value.length) + value).join(''),
  };
}

/** Everything up to `ts` has been sent at least once. */
export function openWatermark(ts: Ts): OpenMessage {
  return openMessage([{ key: `{"ts":${wireTs(ts)},"t":${RESOLVED}}`, value: '' }]);
}

function cell(column: ColumnInfo, value: string | null | undefined): string {
  const flags = column.key ? KEY_FLAGS : FLAGS[column.type];
  const text =
    value === null || value === undefined ? 'null' : column.type === 'int' ? value : JSON.stringify(value);
  return `{"t":${CODES[column.type]}${column.key ? ',"h":true' : ''},"f":${flags},"v":${text}}`;
}

/** Eight bytes, the highest first. */
function u64(value: number): string {
  let out = '';
  for (let i = 0, rest = value; i < 8; i++, rest = Math.floor(rest / 256))
    out = String.fromCharCode(rest % 256) + out;
  return out;
}

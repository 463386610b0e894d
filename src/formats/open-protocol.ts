import { utf8fromStringLoose } from '@exodus/bytes/utf8.js';
import type { CommittedDdlJob } from '../model/catalogue.ts';
import type { Ts } from '../model/ts.ts';
import { expandPadding } from '../model/value.ts';
import { TIDB_DDL_ACTION_CODES, ddlStatement, tableAfterDdlJob } from './ddl.ts';
import type { KeyValueChange, ColumnInfo, RowChange } from './row-change.ts';
import { toUnixMs, formatRealTso } from '../model/wire-time.ts';

/**
 * TiCDC's Open Protocol, which packs several events into one message (docs.pingcap.com: TiCDC Open Protocol). Strings here hold one byte
 * per character.
 *
 *     key    version  length {"ts":…}  length {"ts":…}  …
 *     value           length {"u":…}   length {"u":…}   …
 */

/** An Open Protocol event, before it gets its length prefixes and is packed into a message. */
export interface OpenProtocolEvent {
  readonly key: string;
  readonly value: string;
}

export interface OpenProtocolMessage {
  readonly key: string;
  readonly value: string;
}

/** MySQL's numeric code for each column type. */
const COLUMN_TYPE_CODES: Readonly<Record<ColumnInfo['type'], number>> = { int: 8, text: 15 };
const ROW_EVENT_TYPE = 1;
const DDL_EVENT_TYPE = 2;
const RESOLVED_EVENT_TYPE = 3;
/** The flags `f` of a key column. The bits: 1 binary (set for numbers), 2 identifies the row, 8 in the primary key, 64 may be null. */
const KEY_FLAGS = 1 + 2 + 8;
const COLUMN_FLAGS: Readonly<Record<ColumnInfo['type'], number>> = { int: 1 + 64, text: 64 };
/** The event type of TiKV-CDC for all changes of raw keys (migration: cdc/cdc/model/sink.go). */
const RAW_EVENT_TYPE = 4;
const RAW_PUT = 1;
const RAW_DELETE = 2;
const U64_BYTES = 8;

export function encodeOpenRow(change: RowChange): OpenProtocolEvent {
  const { schema, table, columns, type, commitTs, data, old } = change;
  // Sort the columns by name, because Go's JSON encoder sorts a map's keys.
  const sortedColumns = [...columns.entries()].toSorted(([, a], [, b]) => (a.name < b.name ? -1 : 1));
  const rowJson = (values: readonly (string | null)[]): string =>
    `{${sortedColumns.map(([i, column]) => `${JSON.stringify(column.name)}:${cell(column, values[i])}`).join(',')}}`;
  const value =
    type === 'DELETE'
      ? `{"d":${rowJson(data)}}`
      : `{"u":${rowJson(data)}${old === null ? '' : `,"p":${rowJson(old)}`}}`;
  const handle = data[columns.findIndex(({ key }) => key)];
  // Omit `rid` if it is 0, as TiCDC's JSON encoder in Go omits fields that are zero or empty.
  const rowIdField = handle === '0' ? '' : `,"rid":${handle}`;
  return {
    key: `{"ts":${formatRealTso(commitTs)},"scm":${JSON.stringify(schema)},"tbl":${JSON.stringify(table)}${rowIdField},"t":${ROW_EVENT_TYPE}}`,
    value,
  };
}

export function encodeOpenDdl(job: CommittedDdlJob): OpenProtocolEvent {
  const { schema, table } = tableAfterDdlJob(job);
  return {
    key: `{"ts":${formatRealTso(job.ts)},"scm":${JSON.stringify(schema)},"tbl":${JSON.stringify(table)},"t":${DDL_EVENT_TYPE}}`,
    value: `{"q":${JSON.stringify(ddlStatement(job))},"t":${TIDB_DDL_ACTION_CODES[job.op]}}`,
  };
}

/** Returns a raw key as TiKV-CDC sees it: with the prefix of API V2, which is `r` and the keyspace 0 in three bytes. */
export function apiV2Key(key: string): string {
  return `r\0\0\0${key}`;
}

/** Encodes the UTF-8 bytes of a text. A lone surrogate becomes U+FFFD, as in Go. */
const base64 = (text: string): string => utf8fromStringLoose(text).toBase64();

/** Encodes a raw key's change as an Open Protocol event of TiKV-CDC (migration: cdc/cdc/sink/codec/json.go). */
export function encodeOpenRawKvChange({ key, value, ts, expireS }: KeyValueChange): OpenProtocolEvent {
  const expiryField = expireS === undefined ? '' : `,"ex":${toUnixMs(expireS * 1_000) / 1_000}`;
  const valueField = value === null || value === '' ? '' : `,"v":"${base64(expandPadding(value))}"`;
  return {
    key: `{"ts":${formatRealTso(ts)},"k":"${base64(apiV2Key(key))}","t":${RAW_EVENT_TYPE}}`,
    value: value === null ? `{"op":${RAW_DELETE}}` : `{"op":${RAW_PUT}${valueField}${expiryField}}`,
  };
}

/** The bytes that a producer adds to key and value when it compares a message with `max-message-bytes` (TiCDC: MaxRecordOverhead). */
export const RECORD_OVERHEAD_BYTES = 36;

/**
 * Divides events among messages. A new message begins when the last one is full or the next event would not fit, so only a single
 * event can be too large (tiflow: pkg/sink/codec/open/open_protocol_encoder.go).
 */
export function batchOpenEvents<Event extends OpenProtocolEvent>(
  events: readonly Event[],
  eventsMax: number,
  bytesMax: number,
): readonly (readonly Event[])[] {
  const batches: Event[][] = [];
  let bytes = 0;
  for (const event of events) {
    const eventBytes = event.key.length + event.value.length + 2 * U64_BYTES;
    const last = batches.at(-1);
    if (last !== undefined && last.length < eventsMax && bytes + eventBytes <= bytesMax) last.push(event);
    else {
      batches.push([event]);
      bytes = RECORD_OVERHEAD_BYTES + U64_BYTES;
    }
    bytes += eventBytes;
  }
  return batches;
}

export function encodeOpenMessage(events: readonly OpenProtocolEvent[]): OpenProtocolMessage {
  return {
    key: u64(1) + events.map(({ key }) => u64(key.length) + key).join(''),
    value: events.map(({ value }) => u64(value.length) + value).join(''),
  };
}

/** Encodes a watermark, which says that everything up to `ts` has been sent at least once. */
export function encodeOpenWatermark(ts: Ts): OpenProtocolMessage {
  return encodeOpenMessage([{ key: `{"ts":${formatRealTso(ts)},"t":${RESOLVED_EVENT_TYPE}}`, value: '' }]);
}

function cell(column: ColumnInfo, value: string | null | undefined): string {
  const flags = column.key ? KEY_FLAGS : COLUMN_FLAGS[column.type];
  const text = literalOf(column, value ?? null);
  return `{"t":${COLUMN_TYPE_CODES[column.type]}${column.key ? ',"h":true' : ''},"f":${flags},"v":${text}}`;
}

function literalOf({ type }: ColumnInfo, value: string | null): string {
  if (value === null) return 'null';
  return type === 'int' ? value : JSON.stringify(value);
}

/** Encodes a number as eight big-endian bytes. */
function u64(value: number): string {
  let out = '';
  for (let i = 0, rest = value; i < U64_BYTES; i++, rest = Math.floor(rest / 256))
    out = String.fromCharCode(rest % 256) + out;
  return out;
}

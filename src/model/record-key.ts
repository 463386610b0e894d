import { assert } from '../base/assert.ts';

/**
 * Keys of TiDB's table records: `t{tableID}_r{handle}`, both numbers as eight bytes, big-endian, with the sign bit
 * flipped so that their order is that of the numbers (TiDB, tablecodec). People write them in decimals: `t1_r42`.
 */

const RECORD_KEY_PATTERN = /^t(\d{1,15})_r(\d{1,15})$/;
const NUMBER_BYTES = 8;
const SIGN_BIT = 0x80;
/** The length of a record key: 't', eight bytes, '_r', eight bytes. */
const RECORD_BYTES = 1 + NUMBER_BYTES + 2 + NUMBER_BYTES;

/** Whether a user key names a record of a table. Everything else is a key of RawKV. */
export function isRecordKey(userKey: string): boolean {
  return userKey.startsWith('t') && RECORD_KEY_PATTERN.test(userKey);
}

export function recordKey(table: number, handle: number): string {
  return `t${table}_r${handle}`;
}

/** Table and handle that a record's key names; null for other keys. */
export function parseRecordKey(userKey: string): { readonly table: number; readonly handle: number } | null {
  const match = RECORD_KEY_PATTERN.exec(userKey);
  return match === null ? null : { table: Number(match[1]), handle: Number(match[2]) };
}

/** The id of the table in which the workload `append` keeps its lists. It has no schema, so table formats skip it like raw keys. */
export const APPEND_LIST_TABLE_ID = 2;

/** True for the user key of a record in any table except that of the `append` workload's lists, which have no columns. */
export function isRowKey(userKey: string): boolean {
  return isRecordKey(userKey) && !userKey.startsWith(`t${APPEND_LIST_TABLE_ID}_`);
}

/** The table of schema changes (TiDB: mysql.tidb_ddl_job). The tables of users have smaller ids. */
export const DDL_JOB_TABLE_ID = 998;

export function ddlJobKey(version: number): string {
  return recordKey(DDL_JOB_TABLE_ID, version);
}

export function isDdlJobKey(userKey: string): boolean {
  return userKey.startsWith(`t${DDL_JOB_TABLE_ID}_r`);
}

/** The id of the table that a key is a record of; 0 for a raw key. */
export function tableOfKey(userKey: string): number {
  return parseRecordKey(userKey)?.table ?? 0;
}

/** The id of the syncpoint table (TiCDC: tidb_cdc.syncpoint_v1), which pairs timestamps. It belongs to TiCDC, not to the user. */
const SYNCPOINT_TABLE = 999;
const CHANGEFEED_NUMBER_RANGE = 100_000;
const SYNCPOINT_TIME_RANGE = 1_000_000_000;

/** Returns the key of a changefeed's syncpoint row for the time `n` ms. For `n` = 0, returns the key of the index that lists those rows. */
export function syncpointKey(changefeed: number, n: number): string {
  return recordKey(SYNCPOINT_TABLE, (changefeed % CHANGEFEED_NUMBER_RANGE) * SYNCPOINT_TIME_RANGE + n);
}

export function isSyncpointKey(userKey: string): boolean {
  return userKey.startsWith('t') && parseRecordKey(userKey)?.table === SYNCPOINT_TABLE;
}

/** Encodes a record key such as `t1_r42` into TiDB's bytes. */
export function encodeRecordKey(userKey: string): string {
  const parts = parseRecordKey(userKey);
  assert(parts !== null, `not a record key: ${userKey}`);
  return `t${encodeInt(parts.table)}_r${encodeInt(parts.handle)}`;
}

export function decodeRecordKey(bytes: string): string {
  if (bytes.length < RECORD_BYTES) return bytes;
  return recordKey(decodeInt(bytes.slice(1, 1 + NUMBER_BYTES)), decodeInt(bytes.slice(-NUMBER_BYTES)));
}

function encodeInt(value: number): string {
  let out = '';
  let rest = value;
  for (let i = 0; i < NUMBER_BYTES; i++) {
    const byte = rest % 256;
    out = String.fromCharCode(i === NUMBER_BYTES - 1 ? byte + SIGN_BIT : byte) + out;
    rest = Math.floor(rest / 256);
  }
  return out;
}

function decodeInt(bytes: string): number {
  let value = bytes.charCodeAt(0) - SIGN_BIT;
  for (let i = 1; i < NUMBER_BYTES; i++) value = value * 256 + bytes.charCodeAt(i);
  return value;
}

/**
 * Returns the table in which a Region boundary lies; '' for none. Besides record keys, it accepts an imported cluster's boundaries as
 * documents write them: `t060`, `t060:r0120000`, and `x:000001:t060` in a keyspace.
 */
export function tableOfBoundary(userKey: string): string {
  return /^(?:x:[\da-f]{6}:)?t~?\d+(?=$|_r|[:!])/.exec(userKey)?.[0] ?? '';
}

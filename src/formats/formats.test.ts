import { expect, test } from 'vitest';
import { recordKey } from '../model/record-key.ts';
import { ACCOUNTS_TABLE, encodeRow } from '../model/table-row.ts';
import { composeTs } from '../model/ts.ts';
import { canalJson, canalWatermark } from './canal-json.ts';
import { csvLine } from './csv.ts';
import {
  batchOpenEvents,
  encodeOpenMessage,
  encodeOpenRawKvChange,
  encodeOpenRow,
  encodeOpenWatermark,
} from './open-protocol.ts';
import { crc32, murmur3, partitionOf, rawPartitionOf } from './partition.ts';
import { rowChangeOf } from './row-change.ts';
import type { RowChange } from './row-change.ts';
import { sqlStatementsForTxns } from './sql.ts';
import {
  dataFileName,
  dataFolder,
  metadataText,
  dataFileNumber,
  schemaChecksum,
  schemaFile,
} from './storage-paths.ts';
import { formatCalendarDay, formatRealTso } from '../model/wire-time.ts';

const TS = composeTs(1_234, 56);
const before = encodeRow(ACCOUNTS_TABLE, [97, 'a "note"']);
const after = encodeRow(ACCOUNTS_TABLE, [-3, null]);

function change(value: string | null, oldValue: string | null): RowChange {
  const found = rowChangeOf({ key: recordKey(1, 42), value, ts: TS, oldValue, table: ACCOUNTS_TABLE });
  if (found === null) throw new Error('no change');
  return found;
}

/** Decodes the length-prefixed frames of Open Protocol, using only the format's documentation. */
function framesOf(bytes: string): readonly unknown[] {
  const frames: unknown[] = [];
  for (let at = 0; at < bytes.length;) {
    const length = Number(Buffer.from(bytes.slice(at, at + 8), 'latin1').readBigUInt64BE());
    const text = bytes.slice(at + 8, at + 8 + length);
    frames.push(text === '' ? null : JSON.parse(text));
    at += 8 + length;
  }
  return frames;
}

test('timestamps leave a run as those of 2026, with every digit', () => {
  for (const [ms, logical] of [
    [0, 0],
    [1, 262_143],
    [999_999_999, 5],
    [86_400_000 * 365, 1],
  ] as const) {
    const expected = (BigInt(Date.UTC(2026, 0, 1) + ms) << 18n) + BigInt(logical);
    expect(formatRealTso(composeTs(ms, logical))).toBe(String(expected));
    expect(formatCalendarDay(ms)).toBe(new Date(Date.UTC(2026, 0, 1) + ms).toISOString().slice(0, 10));
  }
});

test('Canal-JSON has the fields of the documentation, all values as text', () => {
  const message: unknown = JSON.parse(canalJson(change(after, before), 2_000, true));
  expect(message).toEqual({
    id: 0,
    database: 'bank',
    table: 'accounts',
    pkNames: ['id'],
    isDdl: false,
    type: 'UPDATE',
    es: Date.UTC(2026, 0, 1) + 1_234,
    ts: Date.UTC(2026, 0, 1) + 2_000,
    sql: '',
    sqlType: { id: -5, balance: -5, note: 12 },
    mysqlType: { id: 'bigint', balance: 'bigint', note: 'varchar' },
    old: [{ id: '42', balance: '97', note: 'a "note"' }],
    data: [{ id: '42', balance: '-3', note: null }],
    _tidb: { commitTs: Number(formatRealTso(TS)) },
  });
  expect(canalJson(change(after, null), 0, true)).toContain(`"commitTs":${formatRealTso(TS)}}`);
  expect(JSON.parse(canalJson(change(after, null), 0, false))).toMatchObject({ type: 'INSERT', old: null });
  expect(JSON.parse(canalJson(change(null, before), 0, false))).toMatchObject({
    type: 'DELETE',
    data: [{ id: '42', balance: '97' }],
  });
  expect(JSON.parse(canalWatermark(TS, 0))).toMatchObject({ type: 'TIDB_WATERMARK', isDdl: false });
});

test('Open Protocol frames several events, and raw keys as TiKV-CDC does', () => {
  const raw = { key: 'k7', value: 'v', ts: TS, expireS: 9 };
  const { key, value } = encodeOpenMessage([
    encodeOpenRow(change(after, before)),
    encodeOpenRow(change(null, before)),
    encodeOpenRawKvChange(raw),
  ]);
  expect(key.slice(0, 8)).toBe('\0\0\0\0\0\0\0\x01');
  const ts = Number(formatRealTso(TS));
  expect(framesOf(key.slice(8))).toEqual([
    { ts, scm: 'bank', tbl: 'accounts', rid: 42, t: 1 },
    { ts, scm: 'bank', tbl: 'accounts', rid: 42, t: 1 },
    { ts, k: Buffer.from('r\0\0\0k7').toString('base64'), t: 4 },
  ]);
  expect(framesOf(value)).toMatchObject([
    { u: { id: { t: 8, h: true, v: 42 }, balance: { v: -3 }, note: { v: null } }, p: { balance: { v: 97 } } },
    { d: { id: { v: 42 }, balance: { v: 97 } } },
    { op: 1, v: Buffer.from('v').toString('base64'), ex: Date.UTC(2026, 0, 1) / 1_000 + 9 },
  ]);
  expect(value).toMatch(/"u":\{"balance":.*?"id":.*?"note":/);
  expect(framesOf(encodeOpenWatermark(TS).key.slice(8))).toEqual([{ ts, t: 3 }]);
});

test('a message of Open Protocol takes as many events as fit', () => {
  const event = { key: 'k'.repeat(40), value: 'v'.repeat(44) };
  const sizes = (eventsMax: number, bytesMax: number) =>
    batchOpenEvents(
      Array.from({ length: 5 }, () => event),
      eventsMax,
      bytesMax,
    ).map(({ length }) => length);
  // An event takes 100 bytes with its two length prefixes; a message's version and record overhead take another 44.
  expect([sizes(16, 244), sizes(16, 243), sizes(3, 9_999)]).toEqual([
    [2, 2, 1],
    [1, 1, 1, 1, 1],
    [3, 2],
  ]);
});

test('hashes are the published ones', () => {
  expect(crc32('123456789')).toBe(0xcbf43926);
  // Known test vectors of MurmurHash3_x86_32 with seed 0.
  expect(murmur3('')).toBe(0);
  expect(murmur3('test')).toBe(0xba6bd213);
  expect(murmur3('Hello, world!')).toBe(0xc0363e43);
});

test('a change goes to the partition that its rule names', () => {
  const update = change(after, before);
  expect(partitionOf(update, 'table', 3)).toBe(crc32('bankaccounts') % 3);
  expect(partitionOf(update, 'index-value', 3)).toBe(((crc32('bankaccounts') ^ crc32('id42')) >>> 0) % 3);
  // In TiKV's timestamp format, this change's commit ts is 463267588009885752.
  expect(partitionOf(update, 'ts', 11)).toBe(5);
  expect(partitionOf(change(null, before), 'index-value', 3)).toBe(partitionOf(update, 'index-value', 3));
  expect(rawPartitionOf('test', 7)).toBe(murmur3('r\0\0\0test') % 7);
});

test('files lie where consumers look for them', () => {
  const row = change(after, before);
  expect(dataFolder(row, 'b/p', 0)).toMatch(/^b\/p\/bank\/accounts\/\d{18}\/2026-01-01$/);
  expect(dataFileName(7, 'csv')).toBe('CDC00000000000000000007.csv');
  expect(dataFileNumber('CDC00000000000000000007.csv')).toBe(7);
  expect(dataFileNumber('metadata')).toBe(0);
  expect(metadataText(TS)).toBe(`{"checkpoint-ts":${formatRealTso(TS)}}`);
  const schema = schemaFile(row, 'b/p');
  expect(schema.path).toMatch(/^b\/p\/bank\/accounts\/meta\/schema_\d{18}_1230291941\.json$/);
  expect(JSON.parse(schema.body)).toMatchObject({
    Table: 'accounts',
    Schema: 'bank',
    TableColumnsTotal: 3,
    TableColumns: [
      { ColumnName: 'id', ColumnIsPk: 'true' },
      { ColumnName: 'balance' },
      { ColumnName: 'note', ColumnPrecision: '255' },
    ],
  });
  expect(schema.body).toContain(`"TableVersion": ${/schema_(\d+)/.exec(schema.path)?.[1]},`);
  expect(csvLine(row, true)).toBe(`"U","accounts","bank",${formatRealTso(TS)},42,-3,\\N`);
  expect(csvLine(change(null, before), false)).toBe('"D","accounts","bank",42,97,"a ""note"""');
});

test('the checksum of a schema is the one that TiCDC expects in its own tests', () => {
  // The test table from tiflow: pkg/sink/cloudstorage/table_definition_test.go, with and without default values.
  const columns = (defaults: readonly unknown[]) =>
    [
      ['Id', 'INT', '11', 'false', 'true'],
      ['LastName', 'VARCHAR', '128', 'false'],
      ['FirstName', 'VARCHAR', '64'],
      ['Birthday', 'DATETIME'],
    ].map(([ColumnName = '', ColumnType = '', ...rest], i) => ({
      ColumnName,
      ColumnType,
      ColumnDefault: defaults[i],
      ...Object.fromEntries(
        ['ColumnPrecision', 'ColumnNullable', 'ColumnIsPk']
          .slice(0, rest.length)
          .map((name, j) => [name, rest[j]]),
      ),
    }));
  expect(schemaChecksum('schema1', '', [])).toBe('3233644819');
  expect(schemaChecksum('schema1', 'table1', columns([]))).toBe('0785427252');
  const defaults = [10, 'Default LastName', 'Default FirstName', 12_345_678];
  expect(schemaChecksum('schema1', 'table1', columns(defaults))).toBe('3752767265');
});

test('statements of an SQL database are those of TiCDC: one row each, or several at once', () => {
  const options = {
    tidb: false,
    safeMode: false,
    batch: true,
    txnRowsMax: 256,
    multiUpdateRowsMax: 40,
    multiUpdateBytesMax: 1_024,
  };
  const texts = (changes: readonly RowChange[], more: Partial<typeof options> = {}, replicating = 0) =>
    sqlStatementsForTxns([{ commitTs: TS, changes }], { ...options, ...more }, replicating as typeof TS).map(
      ({ text }) => text,
    );
  const [insert, update, remove] = [change(before, null), change(after, before), change(null, before)];
  expect([insert, update, remove].flatMap((each) => texts([each]))).toEqual([
    'INSERT INTO `bank`.`accounts` (`id`,`balance`,`note`) VALUES (42,97,\'a \\"note\\"\')',
    'UPDATE `bank`.`accounts` SET `id` = 42, `balance` = -3, `note` = NULL WHERE `id` = 42 LIMIT 1',
    'DELETE FROM `bank`.`accounts` WHERE `id` = 42 LIMIT 1',
  ]);
  const other = { ...update, data: ['43', '1', null], old: ['43', '2', null] };
  expect(texts([update, other])).toEqual([
    'UPDATE `bank`.`accounts` SET `id` = 42, `balance` = -3, `note` = NULL WHERE `id` = 42 LIMIT 1',
    'UPDATE `bank`.`accounts` SET `id` = 43, `balance` = 1, `note` = NULL WHERE `id` = 43 LIMIT 1',
  ]);
  expect(texts([update, other], { tidb: true })).toEqual([
    'UPDATE `bank`.`accounts` SET `id`=CASE WHEN `id` = 42 THEN 42 WHEN `id` = 43 THEN 43 END, ' +
      '`balance`=CASE WHEN `id` = 42 THEN -3 WHEN `id` = 43 THEN 1 END, ' +
      '`note`=CASE WHEN `id` = 42 THEN NULL WHEN `id` = 43 THEN NULL END WHERE (`id` = 42) OR (`id` = 43)',
  ]);
  const replaced = [
    'DELETE FROM `bank`.`accounts` WHERE (`id` = 42) OR (`id` = 43)',
    'REPLACE INTO `bank`.`accounts` (`id`,`balance`,`note`) VALUES (42,-3,NULL),(43,1,NULL)',
  ];
  // Updates become DELETE and REPLACE if they are older than the writer's replicating ts, or in safe mode.
  expect(texts([update, other], {}, TS + 1)).toEqual(replaced);
  expect(texts([update, other], { safeMode: true })).toEqual(replaced);
});

import { expect, test } from 'vitest';
import { decodeSinkFile, decodeQueueMessage } from './read-changes.ts';
import { parseSqlRowWrites } from './read-sql.ts';

/** These tests cover cases that simulated runs seldom or never reach, such as unusual notes. */

test('reads deletes, nulls and quotes from CSV', () => {
  const body = '"D","accounts","bank",3,-7,"a ""b"", c"\r\n"U","accounts","bank",4,0,\\N\r\n';
  expect(decodeSinkFile('CDC000001.csv', body)).toEqual([
    { type: 'DELETE', key: 't1_r3', value: null, old: 'balance=-7 note=a "b", c' },
    { type: 'UPDATE', key: 't1_r4', value: 'balance=0' },
  ]);
});

test('reads a delete from Canal-JSON, with every digit of its commit ts', () => {
  const message =
    '{"database":"bank","table":"accounts","type":"DELETE","ts":1767225600148,"old":null,' +
    '"data":[{"id":"3","balance":"7","note":null}],"_tidb":{"commitTs":463267587686400001}}';
  expect(decodeQueueMessage('', message)).toEqual([
    { type: 'DELETE', key: 't1_r3', value: null, old: 'balance=7', ts: 1 },
  ]);
});

test('takes nothing in a string for SQL', () => {
  const update =
    "UPDATE `bank`.`accounts` SET `balance` = -1, `note` = 'it\\'s, WHERE `id` = 9' WHERE `id` = 2 LIMIT 1";
  expect(parseSqlRowWrites(update)).toEqual([
    { key: 't1_r2', value: "balance=-1 note=it's, WHERE `id` = 9", ifPresent: true },
  ]);
  expect(parseSqlRowWrites('DELETE FROM `bank`.`accounts` WHERE (`id` = 1) OR (`id` = 12)')).toEqual([
    { key: 't1_r1', value: null, ifPresent: false },
    { key: 't1_r12', value: null, ifPresent: false },
  ]);
});

test('throws on what no consumer could read', () => {
  expect(() => decodeQueueMessage('', '{"type":"INSERT"')).toThrow('JSON');
  expect(() => decodeSinkFile('CDC000001.csv', '"X","accounts","bank",1,2,"a"\r\n')).toThrow('type');
  expect(() => parseSqlRowWrites('TRUNCATE `bank`.`accounts`')).toThrow('statement');
});

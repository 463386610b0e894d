import { expect, test } from 'vitest';
import { ignoredParameters, whySinkUriRefused } from './sink-advice.ts';
import { parseGoDurationUs } from './sink-parameters.ts';
import { parseSinkUri, writesToTikv } from './sink-uri.ts';

test('reads the URIs of the real products, with their defaults', () => {
  expect(
    parseSinkUri('kafka://127.0.0.1:9092/topic-name?protocol=canal-json&kafka-version=2.4.0&partition-num=6'),
  ).toMatchObject({
    value: { kind: 'kafka', server: 'kafka-127.0.0.1', topic: 'topic-name', partitions: 6, extension: false },
  });
  expect(parseSinkUri('kafka://queue/t?protocol=open-protocol')).toMatchObject({
    value: { server: 'queue', partitions: 3, batchMax: 16, messageBytesMax: 10_485_760, dispatcher: 'table' },
  });
  expect(parseSinkUri('s3://bucket/prefix/?protocol=csv&flush-interval=1s')).toMatchObject({
    value: { kind: 's3', root: 'bucket/prefix', flushIntervalUs: 2_000_000, fileBytesMax: 67_108_864 },
  });
  expect(parseSinkUri('mysql://root@127.0.0.1:3306/?worker-count=9999&write-timeout=30s')).toMatchObject({
    value: { kind: 'mysql', server: 'mysql-127.0.0.1', workers: 1_024, txnRowsMax: 256, atomicity: 'none' },
  });
  expect(parseSinkUri('tidb://tidb-1:4000/?transaction-atomicity=table&safe-mode=true')).toMatchObject({
    value: { kind: 'mysql', server: 'tidb-1', tidb: true, atomicity: 'table', safeMode: true },
  });
  expect(parseSinkUri('tidb://')).toEqual({ ok: true, value: { kind: 'tikv' } });
  // The path of a file is no secret.
  expect(parseSinkUri('kafka://q/t?protocol=canal-json&ca=/ca.pem&cert=/c.pem&key=/k.pem').ok).toBe(true);
  expect(parseSinkUri('blackhole://')).toEqual({ ok: true, value: { kind: 'blackhole' } });
  expect([writesToTikv('tikv://'), writesToTikv('blackhole://')]).toEqual([true, false]);
});

// Cases of Go's own test of time.ParseDuration.
test.each([
  ['0', 0],
  ['-0', 0],
  ['+5s', 5_000_000],
  ['-5s', -5_000_000],
  ['5.6s', 5_600_000],
  ['5.s', 5_000_000],
  ['.5s', 500_000],
  ['12µs', 12],
  ['13ms', 13_000],
  ['10.5s4m', 250_500_000],
  ['1h2m3s4ms5us6ns', 3_723_004_005],
  ...['', '3', '-', 's', '.', '.s', '1d', '5s ', '3000000h'].map((text) => [text, null] as const),
] as const)('the duration %j is %j µs', (text, us) => {
  expect(parseGoDurationUs(text)).toBe(us);
});

test.each([
  ['s3://b?protocol=csv&flush-interval=1m', { flushIntervalUs: 60_000_000 }],
  ['s3://b?protocol=csv&flush-interval=2500ms', { flushIntervalUs: 2_500_000 }],
  ['s3://b?protocol=csv&flush-interval=1h', { flushIntervalUs: 600_000_000 }],
  ['s3://b?protocol=csv&file-size=1000', { flushIntervalUs: 5_000_000, fileBytesMax: 1_048_576 }],
  ['s3://b?protocol=csv&file-size=1073741824', { fileBytesMax: 536_870_912 }],
  [
    'kafka://q/t/?protocol=Canal%2DJSON&enable-tidb-extension=1',
    { topic: 't', protocol: 'canal-json', extension: true },
  ],
  ['mysql://db/?write-timeout=1m30s', { writeTimeoutUs: 90_000_000 }],
  ['mysql://root:@127.0.0.1:3306/?safe-mode=1', { safeMode: true }],
  [
    'kafka://q/t?protocol=default&max-message-bytes=67108864',
    { protocol: 'open-protocol', messageBytesMax: 67_108_864 },
  ],
])('reads %s', (uri, value) => {
  expect(parseSinkUri(uri)).toMatchObject({ value });
});

test.each([
  ['kafka://q:9092/?protocol=canal-json', 'CDC:ErrKafkaInvalidConfig: no topic is specified in sink-uri'],
  ['kafka://q:9092/t', 'CDC:ErrSinkUnknownProtocol'],
  ['kafka://store-1/t?protocol=canal-json', 'expected a broker'],
  ['kafka://r-pd-1/t?protocol=canal-json', 'expected a broker'],
  ['kafka://s3/t?protocol=canal-json', 'expected a broker'],
  ['kafka://q/t?protocol=canal-json&partition-num=0', 'partition-num: expected a whole number from 1 to 64'],
  ['kafka://q/t?protocol=canal-json&partition=key', 'partition: expected table, index-value or ts'],
  ['s3://b/p', 'CDC:ErrSinkUnknownProtocol'],
  ['mysql://', 'expected a database server such as mysql-1:3306'],
  ['mysql://pd-1/', 'expected a database server'],
  ['mysql://db/?worker-count=0', 'invalid worker-count 0, which must be greater than 0'],
  ['mysql://db/?transaction-atomicity=global', 'global level atomicity is not supported by mysql scheme'],
  ['tidb://db/?protocol=canal', 'protocol canal is incompatible with tidb scheme'],
  ['mysql://db/?safe-mode=yes', 'safe-mode: expected true or false'],
  ['mysql://db/?write-timeout=soon', 'write-timeout: expected a duration such as 30s'],
  ['oracle://db', 'unsupported scheme: oracle'],
  ['nonsense', 'expected scheme://host/path?parameters'],
  ['mysql://root:hunter2@db/', 'secrets are rejected'],
  ['s3://b/p?protocol=csv&secret-access-key=hunter2', 'secrets are rejected'],
])('refuses %s', (uri, words) => {
  const result = parseSinkUri(uri);
  expect(result.ok).toBe(false);
  expect(result.ok ? '' : result.error).toContain(words);
  expect(result.ok ? '' : result.error).not.toContain('hunter2');
});

test.each(['file:///tmp/cdc?protocol=csv', 'pulsar://p:6650/t', 'kafka://q/t?protocol=avro'])(
  'says that %s is not modelled, without an error code of TiCDC',
  (uri) => {
    const result = parseSinkUri(uri);
    expect(result.ok ? '' : result.error).toMatch(/^Raftide does not model /);
  },
);

test.each([
  'kafka://[::1]:9092/t?protocol=canal-json',
  'kafka://q/a:b?protocol=canal-json',
  'mysql://my_db/',
  's3:///p?protocol=csv',
])('refuses %s in its own words, since TiCDC has no such error for it', (uri) => {
  const result = parseSinkUri(uri);
  expect(result.ok ? '' : result.error).toMatch(/^expected /);
});

test.each([
  ['kafka://q/t?protocol=canal-json&enable-tidb-extension=yes', 'expected true or false'],
  ['s3://b?protocol=csv&transaction-atomicity=global', 'global level atomicity is not supported'],
])('a new action is refused for %s', (uri, words) => {
  expect(whySinkUriRefused(uri)).toContain(words);
});

test.each([
  ['kafka://q/t?protocol=canal-json&max-batch-size=4', 'max-batch-size has no effect'],
  ['kafka://q/t?protocol=open-protocol&enable-tidb-extension=true', 'enable-tidb-extension has no effect'],
  ['mysql://db/?max-multi-update-row-size=1', 'max-multi-update-row-size has no effect'],
  ['kafka://a:9092,b:9092/t?protocol=canal-json', 'every broker but the first'],
])('says what is idle in %s', (uri, words) => {
  expect(ignoredParameters(uri)).toContain(words);
});

test('names the parameters that have no effect', () => {
  expect(ignoredParameters('kafka://q/t?protocol=canal-json&partiton-num=1&kafka-version=2.4.0')).toBe(
    'not modeled, and so ignored: partiton-num, kafka-version',
  );
  expect(ignoredParameters('mysql://db/?worker-count=2&safe-mode=true')).toBeNull();
});

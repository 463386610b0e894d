import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { encodeRawKey } from '../model/key.ts';
import { tableOfBoundary } from '../model/record-key.ts';
import { encodeHexKey, encodedTidbRowKey } from './synthetic-cluster.ts';
import { anonymizedKeys, readableKeys } from './document/boundaries.ts';
import { decodeHexKey, describeKey, readKey, tableOfEncodedKey } from './keys.ts';
import { unique } from './lists.ts';
import { parseTimeMs, tsoPhysicalMs, formatUtc } from './time.ts';

const RUNS = { numRuns: 300 };
const hexOf = (text: string | Uint8Array): string => Buffer.from(text).toString('hex');
const anyBytes = fc.uint8Array({ maxLength: 40, size: 'max' });
const id = fc.oneof(fc.integer({ min: 1, max: 120 }), fc.integer({ min: 1, max: 0xffff_ffff_ffff }));
const sorted = (keys: string[]): string[] => unique(keys).sort();

test('a key is the same in hexadecimal and in the escapes of old versions, with or without a timestamp', async () => {
  await fc.assert(
    fc.property(anyBytes, fc.constantFrom('', 'f9e1d2c3b4a59687'), fc.boolean(), (raw, ts, octal) => {
      const key = encodeHexKey(hexOf(raw)) + ts;
      const escaped = [...Buffer.from(key, 'hex')].map((byte) => {
        if (byte === 9 || byte === 10 || (byte >= 32 && byte < 127))
          return JSON.stringify(String.fromCharCode(byte)).slice(1, -1);
        return octal ? `\\${byte.toString(8).padStart(3, '0')}` : `\\x${byte.toString(16).padStart(2, '0')}`;
      });
      expect([readKey(key.toUpperCase()), readKey(escaped.join(''))]).toEqual([key, key]);
      expect(decodeHexKey(key)).toBe(hexOf(raw));
    }),
    RUNS,
  );
});

test('keys that the simulated stores encode are read back as TiDB writes them', async () => {
  await fc.assert(
    fc.property(id, id, (table, row) => {
      const text = `t${table}_r${row}`;
      expect(describeKey(Buffer.from(encodeRawKey(text), 'latin1').toString('hex'))).toBe(text);
    }),
    RUNS,
  );
});

test('any text is a key of whole bytes, or none', async () => {
  const text = fc.string({ unit: fc.constantFrom('\\', 'x', '0', '7', 'F', 't', '键', '\n') });
  await fc.assert(
    fc.property(text, (each) => {
      expect(readKey(each) ?? '').toMatch(/^([\da-f]{2})*$/);
    }),
    RUNS,
  );
});

test('boundaries keep their order and their tables, and leave room for the load', async () => {
  const ofTidb = fc
    .tuple(id, fc.oneof(fc.constant(0), id))
    .map(([table, row]) => encodedTidbRowKey(table, row));
  const prefix = fc.constantFrom(
    '61',
    '6d',
    '72000000',
    '78000001',
    '7480000000000000075f69',
    '7480000000000000075f72',
  );
  const other = fc.tuple(prefix, anyBytes).map(([head, raw]) => encodeHexKey(head + hexOf(raw).repeat(2)));
  const borders = (tables: string[]): boolean[] => tables.map((table, i) => table === (tables[i - 1] ?? ''));
  let spelled = 0;
  await fc.assert(
    fc.property(fc.array(fc.oneof(ofTidb, other)).map(sorted), (keys) => {
      spelled += Number(readableKeys(keys) !== null);
      for (const names of [anonymizedKeys(keys), readableKeys(keys) ?? anonymizedKeys(keys)]) {
        const withLoad = ['!31', ...names.flatMap((name) => [name, `${name}!31`])];
        expect(withLoad.filter((name) => !/^[!-~]{1,128}$/.test(name))).toEqual([]);
        expect(sorted(withLoad.map(encodeRawKey))).toEqual(withLoad.map(encodeRawKey));
        expect(borders(names.map(tableOfBoundary))).toEqual(borders(keys.map(tableOfEncodedKey)));
      }
    }),
    RUNS,
  );
  expect(spelled).toBeGreaterThan(0.8 * RUNS.numRuns);
});

test.each([
  [
    ['report/2024', 'review/9'],
    ['report/2024', 'review/9'],
  ],
  [
    ['r\0\0\0g', 'r\0\0\0m'],
    ['g', 'm'],
  ],
  [
    ['r\0\0\0', 'r\0\0\0user5', 'r\0\0\x01', 'x\0\0\0'],
    ['r:000000', 'r:000000:user5', 'r:000001', 'x:000000'],
  ],
])('the boundaries %j are spelled %j', (keys, names) => {
  expect(readableKeys(keys.map((key) => encodeHexKey(hexOf(key))))).toEqual(names);
});

test('times agree with the platform', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 1.5e12, max: 4e12 }), fc.nat(262_143), (ms, logical) => {
      const iso = new Date(ms).toISOString();
      expect(tsoPhysicalMs(String(BigInt(ms) * 262_144n + BigInt(logical)))).toBe(ms);
      expect(parseTimeMs(iso.replace('Z', '-05:30'))).toBe(ms + 19_800_000);
      expect(formatUtc(ms)).toBe(`${iso.slice(0, 19).replace('T', ' ')} UTC`);
    }),
    RUNS,
  );
});

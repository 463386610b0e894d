import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { readStoreOption, STORE_OPTIONS, storeOptionSpec, storeOptionText } from './store-options.ts';

test('sizes are powers of 1024 in every spelling, as in TiKV', () => {
  const read = (text: string) => readStoreOption('cdc.sink-memory-quota', text);
  expect(['1MB', '1MiB', '1M', '1 mib', '1024KB', '1048576', '1048576B'].map(read)).toEqual(
    Array(7).fill(1_048_576),
  );
  expect(read('1.5KiB')).toBe(1_536);
  expect(['', '0', '-1', '2TB', '1 MB/s', '1iB', 'much'].map(read)).toEqual(Array(7).fill(null));
});

test('0 lifts a speed limit, and a fraction of a byte does not', () => {
  const read = (text: string) => readStoreOption('server.snap-io-max-bytes-per-sec', text);
  expect(['0', '0KB', '0.5'].map(read)).toEqual([2 ** 40, 2 ** 40, null]);
});

test('a time needs a unit, and a count has none', () => {
  expect(['200ms', '1m30s', '200', '0s'].map((text) => readStoreOption('cdc.min-ts-interval', text))).toEqual(
    [200_000, 90_000_000, null, null],
  );
  expect(
    ['12', '0', '1.5', '1K'].map((text) => readStoreOption('cdc.incremental-scan-concurrency', text)),
  ).toEqual([12, null, null, null]);
});

test.each(STORE_OPTIONS)('any value of %s is read back from its text', async (option) => {
  const { min, max } = storeOptionSpec(option);
  await fc.assert(
    fc.property(fc.integer({ min, max }), (value) => {
      expect(readStoreOption(option, storeOptionText(option, value))).toBe(value);
    }),
  );
});

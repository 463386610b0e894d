// @module-tag long

import { expect, test } from 'vitest';
import { NO_WRITES_YET, withWriteTotals, writeRateOf } from './write-rate.ts';

/** Returns the reported write rate after each 100 ms, given how many writes are acknowledged in each. */
function ratesOf(acks: readonly number[]): number[] {
  let [samples, acked] = [NO_WRITES_YET, 0];
  return acks.map((count, i) => {
    acked += count;
    samples = withWriteTotals(samples, { at: (i + 1) * 100_000, acked, aborted: 0 });
    return writeRateOf(samples, 0).writesPerS;
  });
}

const repeated = (pattern: readonly number[], times: number) =>
  Array.from({ length: times }, () => pattern).flat();

test('the rate is 0 soon after the writes stop, and stays so', () => {
  const rates = ratesOf([...repeated([2], 30), ...repeated([0], 40)]);
  expect(rates[29]).toBe(20);
  expect(rates.slice(33)).toEqual(repeated([0], 37));
});

test('the pauses of a light load are no outage', () => {
  expect(Math.min(...ratesOf(repeated([1, 0, 0, 0, 0], 14)))).toBe(2);
});

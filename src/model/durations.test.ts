import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { formatDuration, formatTimeToUs, parseDuration } from './time.ts';

test.each([
  ['1m30s', 90],
  ['30m0s', 1_800],
  ['3 min 20 s', 200],
  ['1min', 60],
  ['30sec', 30],
  ['12,5s', 12.5],
  ['.5s', 0.5],
  ['2000\u03bcs', 0.002],
  [' 7 ', 7],
])('%s is %d seconds', (text, seconds) => {
  expect(parseDuration(text)).toBe(seconds * 1e6);
});

test.each(['', 's', '1,000ms', '1m30', '30s1m', '1s1s', '1 2', '-1s', '1e3', '5 parsecs'])(
  '"%s" is no duration, or more than one',
  (text) => {
    expect(parseDuration(text)).toBeNull();
  },
);

test('what Raftide prints it reads again', async () => {
  await fc.assert(
    fc.property(fc.oneof(fc.nat(1e5), fc.nat(1e7), fc.nat(2e9)), (us) => {
      expect(parseDuration(formatTimeToUs(us))).toBe(us);
      expect(Math.abs((parseDuration(formatDuration(us)) ?? NaN) - us)).toBeLessThanOrEqual(us / 200);
    }),
    { numRuns: 500 },
  );
});

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ln } from './logarithm.ts';

test('ln agrees with the built-in logarithm', async () => {
  await fc.assert(
    fc.property(fc.double({ min: 1e-300, max: 1e300, noNaN: true }), (x) => {
      expect(Math.abs(ln(x) - Math.log(x))).toBeLessThanOrEqual(1e-15 * Math.abs(Math.log(x)));
    }),
  );
  expect(ln(1)).toBe(0);
});

test.each([0, -1, Infinity, NaN])('ln refuses %d', (x) => {
  expect(() => ln(x)).toThrow('a logarithm needs a positive, finite number');
});

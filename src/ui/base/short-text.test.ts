import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { excerpt } from '../../model/excerpt.ts';
import { balanceOfBankRow, shortValue } from './short-text.ts';

test.each([
  ['vd-t003k0000=12........…', '#12'],
  ['hello...........', 'hello'],
  ['task1=done', 'task1=done'],
  ['wait...', 'wait...'],
  ['a value that goes on', 'a value that go…'],
])('%s is shown as %s', (value, shown) => {
  expect(shortValue(value)).toBe(shown);
});

test('two different values never look the same, also after a violation has cut them', async () => {
  const text = (maxLength: number) =>
    fc.string({ unit: fc.constantFrom('a', 'b', '.'), maxLength, size: 'max' });
  await fc.assert(
    fc.property(text(60), text(30), text(30), (start, endA, endB) => {
      fc.pre(endA !== endB);
      const [a, b] = [start + endA, start + endB];
      const [cutA, cutB] = [excerpt(a, 24, [b]), excerpt(b, 24, [a])];
      expect(shortValue(a, [b])).not.toBe(shortValue(b, [a]));
      expect(cutA).not.toBe(cutB);
      expect(shortValue(cutA, [cutB])).not.toBe(shortValue(cutB, [cutA]));
    }),
    { seed: 1, numRuns: 2_000 },
  );
});

test('a row is told by its balance, unless it is compared with another row of that balance', () => {
  expect(balanceOfBankRow('balance=97 note=a', ['balance=98 note=b'])).toBe('97');
  expect(balanceOfBankRow('balance=97 note=a', ['balance=97 note=b'])).toBeNull();
});

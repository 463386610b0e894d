import { expect, test } from 'vitest';
import { rangeBefore } from './range.ts';

test('the range before is equally long, and shares no moment with its range', () => {
  expect(rangeBefore({ from: 500, to: 700 })).toEqual({ from: 300, to: 499 });
});

test('it is cut off at time 0, and a range from there has none', () => {
  expect(rangeBefore({ from: 100, to: 700 })).toEqual({ from: 0, to: 99 });
  expect(rangeBefore({ from: 0, to: 700 })).toBeNull();
});

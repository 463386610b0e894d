import { expect, test } from 'vitest';
import { precedingTimeRange } from './range.ts';

test('the range before is equally long, and shares no moment with its range', () => {
  expect(precedingTimeRange({ from: 500, to: 700 })).toEqual({ from: 300, to: 499 });
});

test('it is cut off at time 0, and a range from there has none', () => {
  expect(precedingTimeRange({ from: 100, to: 700 })).toEqual({ from: 0, to: 99 });
  expect(precedingTimeRange({ from: 0, to: 700 })).toBeNull();
});

import { expect, test } from 'vitest';
import { pannedRange, wholeRunRange, zoomedRange } from './tracks-window.ts';

const S = 1_000_000;

test('the whole run ends at a round time, but not after the scenario', () => {
  const ends = [0, 2.1, 21, 130, 3_590].map((seconds) => wholeRunRange(seconds * S, 3_600 * S).to / S);
  expect(ends).toEqual([2, 2.5, 25, 150, 3_600]);
  expect(wholeRunRange(21 * S, 22 * S)).toEqual({ from: 0, to: 22 * S });
});

test('a zoom keeps the time under the pointer in place, between 1 ms and the whole run', () => {
  const range = { from: 4 * S, to: 8 * S };
  expect(zoomedRange(range, 1 / 2, 5 * S, 10 * S)).toEqual({ from: 4.5 * S, to: 6.5 * S });
  expect(zoomedRange(range, 1e-9, 5 * S, 10 * S)).toEqual({ from: 5 * S - 250, to: 5 * S + 750 });
  expect(zoomedRange(range, 100, 5 * S, 10 * S)).toEqual({ from: 0, to: 10 * S });
});

test('a pan stops at both ends of the run', () => {
  const range = { from: 4 * S, to: 8 * S };
  expect(pannedRange(range, -9 * S, 10 * S)).toEqual({ from: 0, to: 4 * S });
  expect(pannedRange(range, 9 * S, 10 * S)).toEqual({ from: 6 * S, to: 10 * S });
});

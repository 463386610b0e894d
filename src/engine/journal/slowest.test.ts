import { expect, test } from 'vitest';
import { slowestWritesCurve } from './slowest.ts';

/** Returns the line through the slowest writes, in intervals of 100 µs. Each write is given as its end time and latency. */
function lineThrough(...writes: readonly (readonly [until: number, us: number])[]) {
  const rows = writes.map(([until, us]) => ({ at: until - us, until }));
  return slowestWritesCurve(rows, 100).map(({ at, us }) => [at, us]);
}

test('the line has the slowest write that ended in each interval, in the order of their ends', () => {
  expect(lineThrough([150, 4], [20, 4], [60, 5], [180, 3], [310, 4])).toEqual([
    [60, 5],
    [150, 4],
    [310, 4],
  ]);
});

test('it comes down right after one lone peak, and stays down until the next', () => {
  expect(lineThrough([10, 10], [40, 3], [90, 4], [120, 3], [190, 9])).toEqual([
    [10, 10],
    [40, 3],
    [120, 3],
    [190, 9],
  ]);
  expect(lineThrough([10, 10], [40, 3], [190, 9])).toHaveLength(3);
});

test('it comes down after a lone peak that only ordinary writes follow', () => {
  expect(lineThrough([10, 10], [40, 3], [90, 3], [190, 4]).map(([at]) => at)).toEqual([10, 40, 190]);
});

test('it stays up if any write between two peaks was nearly as slow', () => {
  expect(lineThrough([10, 10], [40, 3], [90, 7], [190, 9])).toHaveLength(2);
});

test('a write that is under way has no point yet', () => {
  expect(slowestWritesCurve([{ at: 0, until: null }], 100)).toEqual([]);
});

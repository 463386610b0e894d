import { describe, expect, test } from 'vitest';
import { draggedRange, rangeAfterArrowKey } from './select.ts';

const [MS, S] = [1_000, 1_000_000];

describe('a drag', () => {
  test('selects the same range in both directions, rounded to what its pixels can tell apart', () => {
    const range = { from: 3_820 * MS, to: 5_510 * MS };
    expect(draggedRange([3_823_456, 5_506_789], 10 * MS, 6 * S)).toEqual(range);
    expect(draggedRange([5_506_789, 3_823_456], 10 * MS, 6 * S)).toEqual(range);
    expect(draggedRange([3_823_456, 5_506_789], 50 * MS, 6 * S)).toEqual({
      from: 3_800 * MS,
      to: 5_500 * MS,
    });
  });

  test('is rounded to milliseconds however far the chart is zoomed in', () => {
    expect(draggedRange([1_400, 4_600], 10, S)).toEqual({ from: MS, to: 5 * MS });
  });

  test('ends at the playhead, and selects nothing right of it', () => {
    expect(draggedRange([5 * S, 7 * S], 10 * MS, 6_070_900)).toEqual({ from: 5 * S, to: 6_070 * MS });
    expect(draggedRange([6.5 * S, 7 * S], 10 * MS, 6 * S)).toBeNull();
  });
});

describe('Shift with an arrow key', () => {
  test('starts a range at the playhead, in place of one elsewhere', () => {
    for (const range of [null, { from: S, to: 2 * S }])
      expect(rangeAfterArrowKey(range, -100 * MS, 5 * S)).toEqual({ from: 4.9 * S, to: 5 * S });
  });

  test('moves its start as far as time 0, and clears it at the playhead', () => {
    const range = { from: S, to: 2 * S };
    expect(rangeAfterArrowKey(range, -3 * S, 2 * S)).toEqual({ from: 0, to: 2 * S });
    expect(rangeAfterArrowKey(range, S / 2, 2 * S)).toEqual({ from: 1.5 * S, to: 2 * S });
    expect(rangeAfterArrowKey(range, S, 2 * S)).toBeNull();
  });
});

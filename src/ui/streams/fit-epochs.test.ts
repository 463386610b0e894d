import { expect, test } from 'vitest';
import type { ViewEpochStatus } from '../../model/streaming/rows.ts';
import { epochCellsThatFit } from './fit-epochs.ts';

/** Fits eight epochs, starting at `first`, on a narrow card, and returns the resulting strip as text. */
function stripOf(first: number, committed: number, read?: number): string {
  const cells = Array.from({ length: 8 }, (_, i): ViewEpochStatus => ({
    epoch: first + i,
    state: first + i <= committed ? 'committed' : 'waits',
    followsGap: false,
  }));
  return epochCellsThatFit(cells, read, { w: 140, h: 17 })
    .map(({ epoch, followsGap, showsNumber }) => `${followsGap ? '… ' : ''}${showsNumber ? epoch : '_'}`)
    .join(' ');
}

test('if not all numbers fit, the newest commit and the epoch of a query keep theirs', () => {
  expect(stripOf(1, 8)).toBe('1 2 3 4 5 6 7 8');
  expect(stripOf(1001, 1005)).toBe('_ _ _ _ 1005 _ _ _');
});

test('then the oldest cells are dropped, but not those two', () => {
  expect(stripOf(1001, 1008, 1001)).toBe('1001 … _ _ _ 1008');
  expect(stripOf(100_001, 100_002)).toBe('100002 _ _ _ _ _ _');
});

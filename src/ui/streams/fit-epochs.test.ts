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
  return epochCellsThatFit(cells, read, String(first).length, { w: 140, h: 17 })
    .map(({ epoch, followsGap }) => (followsGap ? `… ${epoch}` : epoch))
    .join(' ');
}

test('longer numbers leave room for fewer epochs', () => {
  expect(stripOf(1, 8)).toBe('1 2 3 4 5 6 7 8');
  expect(stripOf(11, 18)).toBe('13 14 15 16 17 18');
  expect(stripOf(101, 108)).toBe('105 106 107 108');
});

test('the newest commit and the epoch of a query stay', () => {
  expect(stripOf(11, 12)).toBe('12 … 15 16 17 18');
  expect(stripOf(11, 18, 11)).toBe('11 … 15 16 17 18');
});

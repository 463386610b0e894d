import { expect, test } from 'vitest';
import type { RangeTable, TimeRange } from '../../model/range.ts';
import { fetchRangeTable } from './range.ts';

/** An engine whose playhead stands at 50. */
const ENGINE = {
  measureRange: ({ from, to }: TimeRange) =>
    Promise.resolve({ from, to: Math.min(to, 50) } as RangeTable['selected']),
};

test('a range is compared with as much time before it as was measured of it', async () => {
  expect(await fetchRangeTable(ENGINE, { from: 40, to: 70 })).toEqual({
    selected: { from: 40, to: 50 },
    before: { from: 30, to: 39 },
  });
});

test('a range at the start of the run is compared with nothing', async () => {
  expect((await fetchRangeTable(ENGINE, { from: 0, to: 20 })).before).toBeNull();
});

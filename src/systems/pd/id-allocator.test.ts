import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { IdAllocator } from './id-allocator.ts';

test('the Region ids of the downstream cluster are skipped, however many ids restarts have lost', () => {
  let bounds = { regionBound: 3, peerBound: 3 };
  const given: number[] = [];
  for (let restarts = 0; restarts < 15; restarts++) {
    const ids = new IdAllocator(bounds.regionBound, bounds.peerBound, { from: 1_001, to: 2_001 }).clone();
    expect(ids.allocate(2, 3)).toBeNull();
    bounds = must(ids.wanted(100), 'bounds to save');
    ids.onSaved(bounds.regionBound, bounds.peerBound);
    given.push(...must(ids.allocate(2, 3), 'ids').map(({ regionId }) => regionId));
  }
  expect(new Set(given).size).toBe(30);
  expect(given.filter((id) => id >= 1_001 && id < 2_001)).toEqual([]);
  expect(given.at(-1)).toBeGreaterThan(2_001);
});

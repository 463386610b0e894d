import { expect, expectTypeOf, test } from 'vitest';
import { parseRegionId, parseStoreId, regionIdAfter, storeIdAfter } from './ids.ts';
import type { RegionId, StoreId } from './ids.ts';

// The compiler checks `expectTypeOf`, so this test fails in the type check and not in Vitest.
test('a position, or an id of the other kind, is not an id', () => {
  expectTypeOf<number>().not.toExtend<StoreId>();
  expectTypeOf<number>().not.toExtend<RegionId>();
  expectTypeOf<[RegionId]>().not.toExtend<[StoreId]>();
  expectTypeOf<[StoreId]>().not.toExtend<[RegionId]>();
  expectTypeOf<[2, 2]>().toExtend<[StoreId, RegionId]>();
});

test('ids above 32 bits are parsed and counted exactly', () => {
  expect(storeIdAfter(parseStoreId('5000000000'), 2)).toBe(5_000_000_002);
  expect(regionIdAfter(parseRegionId('5000000000'), 2)).toBe(5_000_000_002);
});

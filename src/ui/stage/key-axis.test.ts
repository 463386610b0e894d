import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { RegionRow } from '../../model/frame.ts';
import { asRegionId } from '../../model/ids.ts';
import { encodeRawKey } from '../../model/key.ts';
import { testFrame } from '../base/testing.ts';
import { keyAxisOf } from './key-axis.ts';

const BOX = { x: 100, w: 720 };

function regionsAt(keys: readonly string[]): RegionRow[] {
  const [template] = testFrame().regions;
  const starts = ['', ...keys.toSorted().map(encodeRawKey)];
  return starts.map((startKey, i) => ({
    ...(template as RegionRow),
    id: asRegionId(i + 1),
    startKey,
    endKey: starts[i + 1] ?? '',
  }));
}

function edgesOf(first: readonly string[], splits: readonly string[], now: readonly string[]): number[] {
  const history = { firstKeys: first.map(encodeRawKey), splitKeys: splits.map(encodeRawKey) };
  return keyAxisOf(regionsAt(now), history, BOX, 1).columns.map(({ x }) => Math.round(x));
}

describe('the key axis', () => {
  test('cuts a column in place and closes a seam, and nothing else moves', () => {
    expect(edgesOf(['g', 'p'], [], ['g', 'p'])).toEqual([100, 340, 580]);
    expect(edgesOf(['g', 'p'], ['h'], ['g', 'h', 'p'])).toEqual([100, 340, 460, 580]);
    expect(edgesOf(['g', 'p'], ['h', 'k'], ['g', 'h', 'k', 'p'])).toEqual([100, 340, 460, 520, 580]);
    expect(edgesOf(['g', 'p'], ['h', 'k'], ['h', 'k'])).toEqual([100, 460, 520]);
  });

  test('shares a Region’s column among its tables', () => {
    const keys = ['t3_r0', 't998_r0'];
    const history = { firstKeys: keys.map(encodeRawKey), splitKeys: [], tables: [1, 3, 4, 5] };
    const axis = keyAxisOf(regionsAt(keys), history, BOX, 1);
    const starts = [1, 2, 3, 4, 5, 6].map((id) => Math.round(axis.xOf(encodeRawKey(`t${id}_r0`))));
    expect(starts).toEqual([100, 340, 340, 420, 500, 580]);
  });

  test('widens the column of an open log, and keeps the others wide enough to click', () => {
    const widthsOf = (count: number, isPinned = false) => {
      const keys = Array.from({ length: count - 1 }, (_, i) => `k${String(i).padStart(2, '0')}`);
      const history = { firstKeys: keys.map(encodeRawKey), splitKeys: [] };
      return keyAxisOf(regionsAt(keys), history, BOX, 1, { region: 1, isPinned }).columns.map(({ w }) =>
        Math.round(w),
      );
    };
    expect(widthsOf(1)).toEqual([720]);
    expect(widthsOf(3)).toEqual([461, 130, 130]);
    expect(widthsOf(40).slice(0, 2)).toEqual([369, 9]);
    expect([75, 300].map((count) => widthsOf(count)[0])).toEqual([10, 44]);
    expect([40, 75, 300].map((count) => widthsOf(count, true)[0])).toEqual([369, 461, 461]);
  });

  test('has every Region once and in order, and puts a key into its Region’s column', async () => {
    const keys = fc.uniqueArray(fc.stringMatching(/^[a-z]{1,4}$/), { maxLength: 300, size: 'max' });
    await fc.assert(
      fc.property(
        keys,
        fc.nat(300).map(asRegionId),
        fc.stringMatching(/^[a-z]{1,5}$/),
        (splits, chosen, key) => {
          const regions = regionsAt(splits);
          const axis = keyAxisOf(
            regions,
            { firstKeys: [], splitKeys: splits.map(encodeRawKey) },
            BOX,
            chosen,
          );
          expect(axis.columns.flatMap((column) => column.regions)).toEqual(regions.map(({ id }) => id));
          expect(axis.columns.reduce((sum, { w }) => sum + w, 0)).toBeCloseTo(BOX.w);
          expect(axis.columns.filter(({ isBin, w }) => !isBin && w < 6)).toEqual([]);
          expect(axis.columnOf(chosen)?.isBin ?? false).toBe(false);
          const column = axis.columnOf(
            regions.findLast(({ startKey }) => startKey <= encodeRawKey(key))?.id ?? 0,
          );
          const x = axis.xOf(encodeRawKey(key));
          expect([x >= (column?.x ?? NaN), x <= (column?.x ?? NaN) + (column?.w ?? NaN) + 1e-6]).toEqual([
            true,
            true,
          ]);
        },
      ),
      { numRuns: 60 },
    );
  });
});

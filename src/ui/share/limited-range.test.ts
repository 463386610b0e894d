import { expect, test } from 'vitest';
import { limitedRangeI420 } from './limited-range.ts';

test.each([
  ['white', [255, 255, 255], [235, 128, 128]],
  ['black', [0, 0, 0], [16, 128, 128]],
  ['red', [255, 0, 0], [81, 90, 240]],
  ['blue', [0, 0, 255], [41, 240, 110]],
])('%s has its values of BT.601', (_, rgb, [y, cb, cr]) => {
  const rgba = new Uint8ClampedArray(Array.from({ length: 8 }, () => [...rgb, 255]).flat());
  expect([...limitedRangeI420(rgba, 4, 2)]).toEqual([...Array(8).fill(y), cb, cb, cr, cr]);
});

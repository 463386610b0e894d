import { expect, test, vi } from 'vitest';
import { must } from '../../base/assert.ts';
import { overlaps, rect, type Rect } from '../base/geometry.ts';
import { textWidth } from '../base/text-width.ts';
import type { PaintContext } from '../stage/render-state.ts';
import { paintLineToRootCause } from './paint-cause-line.ts';

function paintedTag(taken: Rect[]): Rect {
  const roundRect = vi.fn<(x: number, y: number, w: number, h: number) => void>();
  const ctx = new Proxy({}, { get: (_, name) => (name === 'roundRect' ? roundRect : () => undefined) });
  const bands: PaintContext['layout']['bands'] = [];
  const context = { ctx, unit: 1, colours: {}, frame: {}, layout: { pd: null, bands } };
  const column = { regions: [1], isBin: false, startKey: '', x: 0, w: 120 };
  const hold = { names: ['capture A is paused'], ends: [], lock: null };
  paintLineToRootCause(context as PaintContext, rect(0, 0, 720, 150), [{ column, y: 60 }], hold, taken);
  return rect(...must(roundRect.mock.lastCall, 'a tag'));
}

test.each([1, 10, 18])('tags avoid each other, and the age of another surface at %i px', (y) => {
  const ages = [rect(130, y, 100, 16), rect(10, 41, 100, 16)];
  const taken = [...ages];
  const [first, second] = [paintedTag(taken), paintedTag(taken)];
  expect([...ages, second].filter((label) => overlaps(label, first))).toEqual([]);
  expect(ages.filter((label) => overlaps(label, second))).toEqual([]);
  expect(Math.min(first.y, second.y)).toBeGreaterThanOrEqual(0);
});

test('the tag of a cause in the first column stands clear of the tide’s timestamps', () => {
  expect(paintedTag([]).x).toBeGreaterThan(10 + textWidth('12 664 · 101', { px: 12.5, mono: true }));
});

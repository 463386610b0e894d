import { expect, test, vi } from 'vitest';
import { rect } from '../base/geometry.ts';
import { textWidth } from '../base/text-width.ts';
import type { PaintContext } from '../stage/scene.ts';
import { paintLine } from './paint-line.ts';

test('the tag of a cause in the first column stands clear of the tide’s timestamps', () => {
  const roundRect = vi.fn<(x: number) => void>();
  const ctx = new Proxy({}, { get: (_, name) => (name === 'roundRect' ? roundRect : () => undefined) });
  const bands: PaintContext['layout']['bands'] = [];
  const context = { ctx, unit: 1, colours: {}, frame: {}, layout: { pd: null, bands } };
  const column = { regions: [1], isBin: false, startKey: '', x: 0, w: 120 };
  const hold = { names: ['capture A is paused'], ends: [], lock: null };
  paintLine(context as PaintContext, rect(0, 0, 720, 150), [{ column, y: 60 }], hold);
  expect(roundRect.mock.lastCall?.[0]).toBeGreaterThan(
    10 + textWidth('12 664 · 101', { px: 12.5, mono: true }),
  );
});

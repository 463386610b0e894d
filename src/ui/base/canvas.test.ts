import { expect, test } from 'vitest';
import type { Ruler } from './canvas.ts';
import { fit, setFont } from './canvas.ts';

/** Every letter is 10 px wide. */
function brush(): Ruler {
  const ctx: Ruler = { font: '', measureText: (text) => ({ width: text.length * 10 }) };
  setFont(ctx, '400 11px mono');
  return ctx;
}

test('a text that is too long is cut at its end, and what is cut says so', () => {
  expect(fit(brush(), 'store 1', 70)).toBe('store 1');
  expect(fit(brush(), 'store 12', 70)).toBe('store…');
  expect(fit(brush(), 'store 12', 5)).toBe('');
});

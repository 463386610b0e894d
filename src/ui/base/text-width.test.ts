import { expect, test } from 'vitest';
import { fit, textWidth } from './text-width.ts';

const FONT = { px: 11 };

test('a text that is too long is cut at its end, and what is cut says so', () => {
  const room = textWidth('store 1', FONT);
  expect(fit('store 1', FONT, room)).toBe('store 1');
  expect(fit('store 12', FONT, room)).toBe('store…');
  expect(fit('store 12', FONT, 5)).toBe('');
});

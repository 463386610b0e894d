import { expect, test } from 'vitest';
import { fitTextToWidth, textWidth } from './text-width.ts';

const FONT = { px: 11 };

test('a text that is too long is cut at its end, and what is cut says so', () => {
  const room = textWidth('store 1', FONT);
  expect(fitTextToWidth('store 1', FONT, room)).toBe('store 1');
  expect(fitTextToWidth('store 12', FONT, room)).toBe('store…');
  expect(fitTextToWidth('store 12', FONT, 5)).toBe('');
});

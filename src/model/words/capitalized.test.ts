import { expect, test } from 'vitest';
import { capitalized } from './capitalized.ts';

test.each([
  ['the owner stopped', 'The owner stopped'],
  ['stalled.', 'Stalled.'],
  ['cf-1 was paused', 'cf-1 was paused'],
  ['shop.orders was moved', 'shop.orders was moved'],
  ['mv: lag rose', 'mv: lag rose'],
  ['p99 rose', 'p99 rose'],
  ['', ''],
])('“%s” starts a sentence as “%s”', (text, expected) => {
  expect(capitalized(text)).toBe(expected);
});

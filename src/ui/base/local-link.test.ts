import { expect, test } from 'vitest';
import { isLocalLink } from './local-link.ts';

test.each([
  ['file:///talks/run.html#/large', true],
  ['http://localhost:5173/#/large', true],
  ['http://127.0.0.1/', true],
  ['http://[::1]:80/', true],
  ['https://localhost.example.org/', false],
])('%s is local: %s', (link, isLocal) => {
  expect(isLocalLink(link)).toBe(isLocal);
});

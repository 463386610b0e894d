import { afterEach, expect, test, vi } from 'vitest';
import { ok } from '../base/result.ts';
import { createUiStore } from '../ui/state/store.ts';
import { AddressBar } from './history.ts';

afterEach(() => vi.unstubAllGlobals());

test.each([
  ['gets the run’s link', '#/one-write', '#/one-write?t=1s'],
  ['keeps a link that was followed while its own was made', '#/course/2', '#/course/2'],
])('the address bar %s', async (_name, meanwhile, expected) => {
  const location = { href: '#/one-write' };
  vi.stubGlobal('location', location);
  vi.stubGlobal('history', {
    replaceState: (_state: null, _title: string, href: string) => (location.href = href),
  });
  const written = new AddressBar(createUiStore(), () => Promise.resolve(ok('#/one-write?t=1s'))).remember();
  location.href = meanwhile;
  await written;
  expect(location.href).toBe(expected);
});

import { expect, test } from 'vitest';
import { inOrder } from './in-order.ts';

test('no call overtakes a change, not even one that fails, and a slow question holds up nothing', async () => {
  const done: string[] = [];
  let fetched = (): void => undefined;
  const fetching = new Promise<void>((resolve) => (fetched = resolve));
  const host = inOrder({
    report: () => new Promise(() => undefined),
    load: () => fetching.then(() => done.push('load')),
    act: () => Promise.reject(new Error('offline')),
    advance: async () => done.push('advance'),
  });
  void host.report();
  const answers = Promise.allSettled([host.load(), host.act(), host.advance()]);
  await new Promise((resolve) => setImmediate(resolve));
  expect(done).toEqual([]);
  fetched();
  expect((await answers).map(({ status }) => status)).toEqual(['fulfilled', 'rejected', 'fulfilled']);
  expect(done).toEqual(['load', 'advance']);
});

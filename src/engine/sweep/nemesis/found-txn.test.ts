import { expect, test } from 'vitest';
import { Played, variantOf } from '../../recovery/testing.ts';

// What several seeds came down to: a transaction that starts over while answers to its former attempt are on their way.
test('sixteen threads on four accounts and slow disks keep every transaction whole', () => {
  const bank = { kind: 'bank', id: 'b', threads: 16, accounts: 4, thinkUs: 0 };
  const set = ['cluster.changefeeds=[]', 'config.disk.fsyncUs=5ms', `workload=${JSON.stringify([bank])}`];
  const run = new Played({ ...variantOf('txn-bank', [], set), seed: 6 }, 1);
  expect(run.violated).toEqual([]);
  expect(run.all('txn.aborted').length).toBeGreaterThan(20);
  expect(run.all('txn.committed').length).toBeGreaterThan(5);
});

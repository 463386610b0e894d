// @module-tag long

import { expect, test } from 'vitest';
import { QueryableTestRun, SECOND_US, storyVariantOf } from '../../recovery/testing.ts';

// The common cause of several failing seeds: a transaction starts over while answers to its previous attempt are in flight.
test('sixteen threads on four accounts and slow disks keep every transaction whole', () => {
  const bank = { kind: 'bank', id: 'b', threads: 16, accounts: 4, thinkUs: 0 };
  const set = ['cluster.changefeeds=[]', 'config.disk.fsyncUs=5ms', `workload=${JSON.stringify([bank])}`];
  const run = new QueryableTestRun({ ...storyVariantOf('txn-bank', [], set), seed: 6 }, 1);
  expect(run.violated).toEqual([]);
  expect(run.all('txn.aborted').length).toBeGreaterThan(20);
  expect(run.all('txn.committed').length).toBeGreaterThan(5);
});

test.each([
  ['is only read where the bank never opened', '10s', false],
  ['is written back where it exists', '0s', true],
])('the account that proves a recovery %s', (_, startAtUs, isWritten) => {
  const bank = { kind: 'bank', id: 'b', threads: 1, startAtUs, endAtUs: isWritten ? '500ms' : startAtUs };
  const feed = { id: 'cf-1', sink: 's3://lake/bank?protocol=csv&flush-interval=2s' };
  const set = [`cluster.changefeeds=${JSON.stringify([feed])}`, `workload=${JSON.stringify([bank])}`];
  const run = new QueryableTestRun(storyVariantOf('txn-bank', ['at=1s expectRecovery'], set), 6);
  expect(run.violated).toEqual([]);
  expect(run.all('txn.read').some(({ at }) => at > 1 * SECOND_US)).toBe(true);
  expect(run.all('txn.committed').some(({ at }) => at > 1 * SECOND_US)).toBe(isWritten);
});

import { expect, test } from 'vitest';
import { must } from '../../../../base/assert.ts';
import type { Ts } from '../../../../model/ts.ts';
import { Dispatch } from './dispatch.ts';
import type { RowTxn } from './dispatch.ts';

const txn = (ts: number, keys: string): RowTxn => ({
  ts: ts as Ts,
  startTs: (ts - 1) as Ts,
  rows: [...keys].map((key) => ({ key, value: '', ts: ts as Ts })),
});

test('keeps the order of transactions with a common key, and lets all others go at once', () => {
  const dispatch = new Dispatch(4);
  const [ab, bc, d, ad, a] = [txn(1, 'ab'), txn(2, 'bc'), txn(3, 'd'), txn(4, 'ad'), txn(5, 'a')] as const;
  dispatch.add([ab, bc, d, ad, a]);
  const taken = dispatch.take(10);
  expect(taken.map((each) => each.txn.ts)).toEqual([1, 2, 3]);
  const [first, second, third] = taken.map(({ lane }) => lane);
  expect(second).toBe(first);
  expect(third).not.toBe(first);
  // The transaction conflicts with two connections, and those that share a key with it wait behind it.
  expect(dispatch.take(10)).toEqual([]);
  dispatch.done(must(taken[2], 'third').txn);
  expect(dispatch.take(10).map(({ txn: { ts }, lane }) => [ts, lane])).toEqual([
    [4, first],
    [5, first],
  ]);
  expect(dispatch.queued).toEqual([]);
});

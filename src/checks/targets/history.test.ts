import { expect, test } from 'vitest';
import type { Ts } from '../../model/ts.ts';
import type { Proposal } from '../effective-writes.ts';
import { KeyTable } from '../key-table.ts';
import { History } from './history.ts';

test('a delete without a commit ts is the one that removed its old row', () => {
  const key = 't1_r0';
  const history = new History(new KeyTable());
  const where = { store: 1, cluster: 'upstream', region: 1, term: 1, version: 1, request: 1, key } as const;
  for (const [i, value] of ['balance=1', null, 'balance=2', null].entries()) {
    const [startTs, ts] = [(2 * i + 1) as Ts, (2 * i + 2) as Ts];
    const write: Proposal = {
      kind: 'txn.commit-proposed',
      ...where,
      index: i,
      value,
      startTs,
      ts,
      sourceTs: 0 as Ts,
    };
    history.add(write);
  }
  const found = ['balance=1', 'balance=2', 'balance=3'].map((old) =>
    history.find({ type: 'DELETE', key, value: null, old }, 4),
  );
  expect(found).toEqual([2, 4, 0]);
});

import { expect, test } from 'vitest';
import type { Ts } from '../../model/ts.ts';
import type { WriteProposal } from '../shared/applied-writes.ts';
import { KeyIdTable } from '../shared/key-table.ts';
import { VersionHistory } from './history.ts';

const key = 't1_r0';

function historyOf(values: readonly (string | null)[]): VersionHistory {
  const history = new VersionHistory(new KeyIdTable());
  const where = { store: 1, cluster: 'upstream', region: 1, term: 1, version: 1, request: 1, key } as const;
  for (const [i, value] of values.entries()) {
    const [startTs, ts] = [(2 * i + 1) as Ts, (2 * i + 2) as Ts];
    const write: WriteProposal = {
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
  return history;
}

test('a delete without a commit ts is the one that removed its old row', () => {
  const history = historyOf(['balance=1', null, 'balance=2', null]);
  const found = ['balance=1', 'balance=2', 'balance=3'].map((old) =>
    history.find({ type: 'DELETE', key, value: null, old }, 4),
  );
  expect(found).toEqual([2, 4, 0]);
});

test('a repeated change is not taken for a later one that wrote the same row again', () => {
  const history = historyOf(['balance=1', 'balance=1', 'balance=2', 'balance=2']);
  expect(history.find({ type: 'INSERT', key, value: 'balance=1' }, 1)).toBe(1);
  expect(history.find({ type: 'UPDATE', key, value: 'balance=2', old: 'balance=1' }, 3)).toBe(3);
  // A change with a wrong old value is still matched to its version, so that the mistake can be reported.
  expect(history.find({ type: 'UPDATE', key, value: 'balance=2', old: 'balance=9' }, 3)).toBe(4);
});

test('of two equal changes without a commit ts, the first that is owed comes first', () => {
  const history = historyOf(['balance=1', null, 'balance=1']);
  const insert = { type: 'INSERT', key, value: 'balance=1', old: null } as const;
  expect(history.find(insert, 0)).toBe(1);
  expect(history.find(insert, 0, (ts) => ts > 2)).toBe(3);
  expect(history.find(insert, 2)).toBe(3);
});

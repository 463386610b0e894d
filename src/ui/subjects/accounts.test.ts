import { expect, test } from 'vitest';
import type { TraceRecord } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import { accountsPictureAt } from './accounts.ts';

const ts = (value: number) => value as Ts;
const of = { store: 1, cluster: 'upstream', region: 1, index: 1, term: 1, version: 1, request: 1 } as const;

function record(at: number, event: TraceRecord['event']): TraceRecord {
  return { n: at, at, by: '', item: 0, cause: 0, event };
}

const read = (at: number, keys: readonly string[], values: readonly string[]) =>
  record(at, { kind: 'txn.read', client: 'client-1', request: at, startTs: ts(at), keys, values });

test('whoever moves money between two accounts does not know the sum of all', () => {
  const records = [
    read(1, ['t1_r0', 't1_r1'], ['balance=40 note=', 'balance=60 note=']),
    read(2, ['t1_r0', 't1_r1', 't1_r2'], ['balance=40 note=', 'balance=60 note=', 'balance=100 note=']),
  ];
  const picture = accountsPictureAt(records, 3);
  expect(picture.sum).toBe(200);
  expect(picture.reads.map(({ sum }) => sum)).toEqual([200]);
});

test.each([
  { asyncCommit: false, key: 't1_r0', value: 'balance=97 note=' },
  { asyncCommit: true, key: 't1_r1', value: 'balance=103 note=' },
])(
  'a lock counts once its primary is committed, or with async commit any key: $key',
  ({ asyncCommit, ...first }) => {
    const lock = (at: number, key: string, value: string) =>
      record(at, {
        kind: 'txn.prewrite-proposed',
        ...of,
        key,
        startTs: ts(10),
        op: 'put',
        value,
        primary: 't1_r0',
        ttlMs: 1,
        minCommitTs: ts(0),
        asyncCommit,
      });
    const records = [
      read(1, ['t1_r0', 't1_r1'], ['balance=100 note=', 'balance=100 note=']),
      lock(10, 't1_r0', 'balance=97 note='),
      lock(11, 't1_r1', 'balance=103 note='),
      record(12, {
        kind: 'txn.commit-proposed',
        ...of,
        ...first,
        startTs: ts(10),
        ts: ts(12),
        sourceTs: ts(0),
      }),
    ];
    expect(accountsPictureAt(records, 11).accounts.map(({ balance, pending }) => [balance, pending])).toEqual(
      [
        [100, -3],
        [100, 3],
      ],
    );
    expect(accountsPictureAt(records, 12).accounts.map(({ balance }) => balance)).toEqual([97, 103]);
    expect(accountsPictureAt(records, 12).sum).toBe(200);
  },
);

test('after a disaster the accounts are those of the second cluster, torn as they are', () => {
  const copied = (at: number, key: string, value: string) =>
    record(at, {
      kind: 'txn.commit-proposed',
      ...of,
      cluster: 'recovery',
      key,
      value,
      startTs: ts(at),
      ts: ts(at),
      sourceTs: ts(1),
    });
  const records = [
    copied(1, 't1_r1', 'balance=100 note='),
    read(2, ['t1_r0', 't1_r1'], ['balance=97 note=', 'balance=103 note=']),
    copied(3, 't1_r0', 'balance=97 note='),
    record(5, {
      kind: 'command.applied',
      id: '',
      action: 'disaster',
      says: ['do.disaster'],
    }),
  ];
  expect(accountsPictureAt(records, 4)).toMatchObject({ cluster: 'upstream', sum: 200 });
  expect(accountsPictureAt(records, 5)).toMatchObject({ cluster: 'recovery', sum: 197 });
});

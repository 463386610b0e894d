// @module-tag long

import { describe, expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { replayIncident } from './testing.ts';
import type { Incident } from './testing.ts';

/** Whole runs with fair locking. Account 5 is in Region 2, which store 2 leads. */

const IDLE_BANK = { kind: 'bank', id: 'bank', threads: 1, sumPercent: 0, endAtUs: 1 };

function run(script: readonly string[], { set = [], ...more }: Partial<Incident> = {}) {
  const played = replayIncident({
    seconds: 8,
    cluster: { splitKeys: ['t1_r4', 't1_r8'], clients: 2 },
    workload: [IDLE_BANK],
    set: ['txn.fairLocking=true', 'txn.lockWaitUs=1s', ...set],
    script,
    ...more,
  });
  const { named } = must(played.report.transactions, 'transactions');
  const nameOf = (ts: number) => named.find(({ startTs }) => startTs === ts)?.id;
  const violated = played.report.checks.filter(({ violations }) => violations > 0).map(({ id }) => id);
  const states = Object.fromEntries(named.map(({ id, state }) => [id, state]));
  return { ...played, nameOf, violated, states };
}

const begins = (s: number, txn: string) => `${s}s txnBegin txn=${txn}`;
const locks = (s: number, txn: string, account: number) => `${s}s txnUpdate txn=${txn} account=${account}`;
const commits = (s: number, txn: string) => `${s}s txnCommit txn=${txn}`;

/** b and c queue behind a, and the younger c asks first. */
const QUEUE = [
  ...[begins(1, 'a'), locks(1, 'a', 5), begins(1.1, 'b'), begins(1.2, 'c')],
  ...[locks(1.2, 'c', 5), locks(1.3, 'b', 5)],
];
const ALL_COMMITTED = { a: 'committed', b: 'committed', c: 'committed' };

describe('a queue at a key', () => {
  const script = [...QUEUE, commits(1.4, 'a'), commits(1.5, 'b'), commits(1.6, 'c')];

  test.each(['memory', 'pipelined', 'sync'])('is served oldest first, with one request each: %s', (kept) => {
    const { all, nameOf, violated, states } = run(script, { set: [`txn.pessimisticLocks=${kept}`] });
    expect([violated, states]).toEqual([[], ALL_COMMITTED]);
    const locked = all('txn.locked').map(({ startTs, hasConflict }) => [nameOf(startTs), hasConflict]);
    expect(locked).toEqual([
      ['a', undefined],
      ['b', true],
      ['c', true],
    ]);
    const waits = all('txn.waits').map(
      ({ startTs, holderTs }) => `${nameOf(startTs)} for ${nameOf(holderTs)}`,
    );
    expect(waits).toEqual(['c for a', 'b for a', 'c for b']);
    expect(all('txn.refused', 1)).toEqual([]);
  });

  test('costs each waiter a refused request without fair locking', () => {
    const { all, states } = run(script, { set: ['txn.fairLocking=false'] });
    expect(states).toEqual(ALL_COMMITTED);
    expect(all('txn.refused', 1).map(({ error }) => error)).toEqual(['WriteConflict', 'WriteConflict']);
  });

  test.each([
    ['a split', 'splitRegion region=2 key=t1_r5'],
    ['a merge', 'mergeRegion region=2 target=3'],
    ['a leader transfer', 'transferLeader region=2 store=3'],
    ['a crash', 'kill process=store-2'],
  ])('loses no update across %s', (_, action) => {
    const pays = ['a', 'b', 'c'].map((txn, i) => `${3 + i}s txnUpdate txn=${txn} account=5 to=${i} amount=1`);
    const ends = ['a', 'b', 'c'].map((txn) => commits(5.5, txn));
    const { violated, states } = run([...QUEUE, `1.5s ${action}`, ...pays, ...ends], { seconds: 12 });
    expect(violated).toEqual([]);
    // A crash loses a's lock, so a waiter may overtake it.
    if (action.startsWith('kill')) expect(Object.values(states)).not.toContain('open');
    else expect(states).toEqual(ALL_COMMITTED);
  });
});

test('the detector learns of a new holder, and finds the cycle through it at once', () => {
  const { all, nameOf, states } = run([
    ...[begins(1, 'a'), locks(1, 'a', 5), begins(1.1, 'b'), begins(1.2, 'c'), locks(1.2, 'c', 2)],
    ...[locks(1.3, 'c', 5), locks(1.3, 'b', 5), locks(1.3, 'b', 2), commits(1.5, 'a'), commits(1.6, 'c')],
  ]);
  expect(all('txn.deadlock', 1.5, 1.55).map(({ cycle }) => cycle.map(nameOf))).toEqual([['b', 'c']]);
  expect(states).toEqual({ a: 'committed', b: 'aborted', c: 'committed' });
});

describe('a delayed lock request that arrives after the lock was lost and the row changed', () => {
  const script = [
    ...[
      begins(1, 'late'),
      locks(1, 'late', 0),
      '1.1s fault id=slow fault=slow-link from=client-1 to=store-2 ways=one addUs=9s',
    ],
    ...['1.2s txnUpdate txn=late account=0 to=5 amount=10', '1.3s transferLeader region=2 store=3'],
    ...['4s kill process=store-3', '8s transferLeader region=2 store=2'],
    ...[
      '9s txnBegin txn=other process=client-2',
      '9s txnUpdate txn=other account=6 to=5 amount=7',
      commits(9, 'other'),
    ],
    ...['1.25s heal id=slow', commits(14, 'late')],
  ];

  test('fails the prewrite', () => {
    const { all, nameOf, violated, states } = run(script, { seconds: 16 });
    expect(all('txn.locked', 10).map(({ startTs }) => nameOf(startTs))).toEqual(['late']);
    expect([violated, states]).toEqual([[], { late: 'aborted', other: 'committed' }]);
  });

  test('loses an update without R-FAIR-SAME-LOCK', () => {
    expect(run(script, { seconds: 16, off: ['R-FAIR-SAME-LOCK'] }).violated).toContain('snapshot-isolation');
  });
});

test.each([
  [60, 'committed'],
  [90, 'aborted'],
])('a commit without a majority for %i s is %s: it is tried for 80 s', (outageS, state) => {
  const stores = ['store-2', 'store-3'];
  const { states } = run(
    [
      ...[begins(20, 'a'), locks(20, 'a', 0), ...stores.map((store) => `21s kill process=${store}`)],
      ...[commits(45, 'a'), ...stores.map((store) => `${45 + outageS}s restart process=${store}`)],
    ],
    { seconds: 160, realClocks: true },
  );
  expect(states).toEqual({ a: state });
});

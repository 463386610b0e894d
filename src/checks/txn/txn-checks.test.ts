import { expect, test } from 'vitest';
import type { CheckSpec } from '../check.ts';
import { bankSumCheck } from './bank-sum.ts';
import { SharedCheckState } from '../shared/shared-state.ts';
import { snapshotIsolationCheck } from './snapshot-isolation.ts';
import { TraceBuilder, runCheck } from '../testing.ts';
import { txnAtomicityCheck } from './txn-atomicity.ts';
import type { Ts } from '../../model/ts.ts';

function started(): TraceBuilder {
  return new TraceBuilder()
    .region(1, 1, 'bootstrap', ['', ''], 1)
    .region(1001, 101, 'bootstrap', ['', ''], 1, { cluster: 'recovery' });
}

/** Adds the prewrites of a transaction that writes two keys, `t1_r0` and `t1_r1`. */
function both(trace: TraceBuilder): TraceBuilder {
  return trace.prewrite('t1_r0', 10, 't1_r0').prewrite('t1_r1', 10, 't1_r0');
}

function words(spec: CheckSpec, trace: TraceBuilder): string[] {
  return [...runCheck(spec, trace.add({ kind: 'run.drained' })).words];
}

test('a transaction that is committed at all of its keys is whole', () => {
  const trace = both(started()).commitKey('t1_r0', 10, 20).txnCommitted(10, 20, ['t1_r0', 't1_r1']);
  expect(words(txnAtomicityCheck, trace.commitKey('t1_r1', 10, 20))).toEqual([]);
});

test('half a transaction is found, whichever half comes first', () => {
  const late = both(started()).commitKey('t1_r0', 10, 20).rollbackKey('t1_r1', 10);
  expect(words(txnAtomicityCheck, late)[0]).toContain('Partially committed transaction');
  const early = both(started()).rollbackKey('t1_r1', 10).commitKey('t1_r0', 10, 20);
  expect(words(txnAtomicityCheck, early)[0]).toContain('Partially committed transaction');
});

test('two commit timestamps of one transaction are found', () => {
  const trace = both(started()).commitKey('t1_r0', 10, 20).commitKey('t1_r1', 10, 21);
  expect(words(txnAtomicityCheck, trace)[0]).toContain('but t1_r0 at');
  const ack = both(started()).txnCommitted(10, 20, ['t1_r0', 't1_r1']).commitKey('t1_r0', 10, 21);
  expect(words(txnAtomicityCheck, ack)[0]).toMatch(/^client-1 was told .* but it is at/);
});

test('what a client was told is committed must be, everywhere', () => {
  const undone = both(started()).rollbackKey('t1_r0', 10).txnCommitted(10, 20, ['t1_r0', 't1_r1']);
  expect(words(txnAtomicityCheck, undone)[0]).toContain('was told');
  const forgotten = both(started()).commitKey('t1_r0', 10, 20).txnCommitted(10, 20, ['t1_r0', 't1_r1']);
  expect(words(txnAtomicityCheck, forgotten)[0]).toContain('never was');
});

test('half a transaction is reported once, however many keys follow', () => {
  const three = () => both(started()).prewrite('t1_r2', 10, 't1_r0');
  for (const trace of [
    three().commitKey('t1_r0', 10, 20).rollbackKey('t1_r1', 10).rollbackKey('t1_r2', 10),
    three().rollbackKey('t1_r2', 10).commitKey('t1_r0', 10, 20).commitKey('t1_r1', 10, 20),
  ])
    expect(words(txnAtomicityCheck, trace)).toHaveLength(1);
});

test('what a client was told has failed is never committed, before or after', () => {
  const aborted = {
    kind: 'txn.aborted',
    client: 'client-1',
    request: 1,
    startTs: 10 as Ts,
    error: ['failure.error', 'timeout'],
  } as const;
  expect(words(txnAtomicityCheck, both(started()).add(aborted).rollbackKey('t1_r0', 10))).toEqual([]);
  for (const trace of [
    both(started()).add(aborted).commitKey('t1_r0', 10, 20),
    both(started()).commitKey('t1_r0', 10, 20).add(aborted),
  ])
    expect(words(txnAtomicityCheck, trace)).toEqual([
      expect.stringContaining('has failed, but it is committed'),
    ]);
});

test('a stale read that fails says nothing of the transaction that began at its timestamp', () => {
  const failed = {
    kind: 'txn.aborted',
    client: 'reader-far',
    request: 2,
    startTs: 10 as Ts,
    error: ['failure.error', 'timeout'],
  } as const;
  expect(words(txnAtomicityCheck, both(started()).add(failed).commitKey('t1_r0', 10, 20))).toEqual([]);
  expect(words(txnAtomicityCheck, both(started()).commitKey('t1_r0', 10, 20).add(failed))).toEqual([]);
});

test.each([
  ['bank.journal', 0],
  ['bank.accounts', 1],
])('a lock may stay in the accounts only if no changefeed reads them: %s', (rule, violations) => {
  const trace = both(started()).commitKey('t1_r0', 10, 20).txnCommitted(10, 20, ['t1_r0', 't1_r1']);
  const filtered = () => {
    const shared = new SharedCheckState();
    shared.replicated.observe({
      kind: 'ddl.followed',
      changefeed: 'cf-1',
      startKey: '',
      endKey: '',
      filter: [rule],
    });
    return shared;
  };
  expect(runCheck(txnAtomicityCheck, trace.add({ kind: 'run.drained' }), filtered).words).toHaveLength(
    violations,
  );
});

test('a commit of the second cluster carries upstream transactions whole', () => {
  const upstream = (): TraceBuilder =>
    both(started())
      .commitKey('t1_r0', 10, 20)
      .commitKey('t1_r1', 10, 20)
      .prewrite('t1_r0', 5, 't1_r0', 'recovery');
  const carried = { cluster: 'recovery', sourceTs: 20 } as const;
  expect(words(txnAtomicityCheck, upstream().commitKey('t1_r0', 5, 6, 'v', carried))[0]).toContain(
    'but not its t1_r1',
  );
  const whole = upstream().prewrite('t1_r1', 5, 't1_r0', 'recovery').commitKey('t1_r0', 5, 6, 'v', carried);
  expect(words(txnAtomicityCheck, whole)).toEqual([]);
  // With async commit another transaction may have the same commit ts.
  const beside = upstream().prewrite('t1_r7', 11, 't1_r7').commitKey('t1_r7', 11, 20);
  beside.prewrite('t1_r1', 5, 't1_r0', 'recovery').commitKey('t1_r0', 5, 6, 'v', carried);
  expect(words(txnAtomicityCheck, beside)).toEqual([]);
});

test('a lost update is found', () => {
  const trace = started().commitKey('t1_r0', 10, 20).commitKey('t1_r0', 15, 25);
  expect(words(snapshotIsolationCheck, trace)[0]).toContain('Lost update');
  expect(
    words(snapshotIsolationCheck, started().commitKey('t1_r0', 10, 20).commitKey('t1_r0', 20, 25)),
  ).toEqual([]);
});

test('a read gets the newest version at or below its timestamp, and nothing else', () => {
  const history = (): TraceBuilder =>
    started().commitKey('t1_r0', 10, 20, 'old').commitKey('t1_r0', 30, 40, 'new');
  expect(words(snapshotIsolationCheck, history().txnRead(39, ['t1_r0'], ['old']))).toEqual([]);
  expect(words(snapshotIsolationCheck, history().txnRead(40, ['t1_r0'], ['new']))).toEqual([]);
  expect(words(snapshotIsolationCheck, history().txnRead(41, ['t1_r0'], ['old']))[0]).toContain(
    'latest version',
  );
  expect(words(snapshotIsolationCheck, history().txnRead(39, ['t1_r0'], ['new']))[0]).toContain(
    'latest version',
  );
});

test('a version that appears below what was read already is found', () => {
  const trace = started().txnRead(30, ['t1_r0'], [null]).commitKey('t1_r0', 10, 20);
  expect(words(snapshotIsolationCheck, trace)[0]).toContain('after client-1 had read it');
});

test('a sum that changes is found, and two accounts are not all of them', () => {
  const keys = ['t1_r0', 't1_r1', 't1_r2'];
  const trace = started()
    .txnRead(10, keys, ['balance=1', 'balance=2', 'balance=3'])
    .txnRead(11, keys.slice(1), ['balance=9', 'balance=9']);
  expect(words(bankSumCheck, trace)).toEqual([]);
  expect(words(bankSumCheck, trace.txnRead(12, keys, ['balance=1', 'balance=2', 'balance=4']))[0]).toContain(
    'a total of 7',
  );
});

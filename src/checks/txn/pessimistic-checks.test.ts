import { describe, expect, test } from 'vitest';
import type { StoreId } from '../../model/ids.ts';
import type { Ts } from '../../model/ts.ts';
import { runCheck, TraceBuilder } from '../testing.ts';
import { deadlockEndsCheck } from './deadlock-ends.ts';
import { lockExclusiveCheck } from './lock-exclusive.ts';
import { cdcOldValueCheck } from './old-value.ts';
import { snapshotIsolationCheck } from './snapshot-isolation.ts';

const KEY = 't1_r0';
const ts = (n: number) => n as Ts;
const started = () => new TraceBuilder().region(1, 1, 'bootstrap', ['', ''], 1).leader(1, 1, 6);

describe('lock-exclusive', () => {
  const lock = (trace: TraceBuilder, store: StoreId, startTs: number) =>
    trace.add({
      kind: 'txn.locked',
      store,
      region: 1,
      key: KEY,
      startTs: ts(startTs),
      forUpdateTs: ts(startTs),
      kept: 'memory',
    });
  const found = (trace: TraceBuilder) => runCheck(lockExclusiveCheck, trace).words.length;

  test('finds a second lock or a prewrite under a lock, and accepts one after its release', () => {
    expect(found(lock(lock(started(), 1, 10), 1, 20))).toBe(1);
    expect(found(lock(started(), 1, 10).prewrite(KEY, 20, KEY))).toBe(1);
    const released = lock(started(), 1, 10).add({
      kind: 'txn.unlocked',
      store: 1,
      region: 1,
      key: KEY,
      startTs: ts(10),
    });
    expect(found(lock(released, 1, 20))).toBe(0);
  });

  test('excuses a lock in memory after an election, but not after a transfer', () => {
    expect(found(lock(lock(started(), 1, 10).leader(1, 2, 7), 2, 20))).toBe(0);
    const handedOver = lock(started(), 1, 10).add({
      kind: 'raft.transfer-started',
      region: 1,
      store: 1,
      to: 2,
    });
    expect(found(lock(handedOver.follows(1, 1, 7, 2).leader(1, 2, 7), 2, 20))).toBe(1);
  });

  test('does not excuse a lock in a committed entry', () => {
    const entry = {
      store: 1,
      cluster: 'upstream',
      region: 1,
      index: 7,
      term: 6,
      version: 1,
      request: 0,
    } as const;
    const logged = lock(started(), 1, 10)
      .add({ kind: 'txn.lock-proposed', ...entry, key: KEY, startTs: ts(10) })
      .add({ kind: 'raft.applied', region: 1, store: 1, from: 7, terms: [6], digests: [0] });
    expect(found(lock(logged.leader(1, 2, 7), 2, 20))).toBe(1);
  });
});

describe('deadlock-ends', () => {
  /** Builds a trace in which transactions 10 and 20 wait for the locks of `holders`, and ask again every second. */
  function waiting(rounds: number, holders: readonly [number, number], trace = started()) {
    for (let round = 0; round < rounds; round++) {
      [10, 20].forEach((startTs, i) => {
        const about = { store: 1, region: 1, request: i, key: `t1_r${i}` } as const;
        trace.add({ kind: 'txn.waits', ...about, startTs: ts(startTs), holderTs: ts(holders[i] ?? 0) });
      });
      trace.wait(1_010);
    }
    return runCheck(deadlockEndsCheck, trace).words.length;
  }

  test('finds a cycle that outlasts two waits, and no chain or shorter cycle', () => {
    expect([waiting(3, [20, 10]), waiting(2, [20, 10]), waiting(5, [20, 30])]).toEqual([1, 0, 0]);
  });

  test('a cycle that forms again after one of its locks was freed is a new one', () => {
    const trace = started();
    waiting(2, [20, 10], trace);
    trace.add({ kind: 'txn.unlocked', store: 1, region: 1, key: 't1_r0', startTs: ts(20) });
    expect([waiting(2, [20, 10], trace), waiting(1, [20, 10], trace)]).toEqual([0, 1]);
  });

  test('does not judge while a connection loses its messages', () => {
    const trace = started();
    for (let round = 0; round < 3; round++) {
      waiting(2, [20, 10], trace);
      trace.add({
        kind: 'net.dropped',
        from: 'store-2',
        to: 'store-1',
        message: 'kv.detect',
        reason: ['loss.connection-stalled'],
      });
    }
    expect(runCheck(deadlockEndsCheck, trace).words).toEqual([]);
  });

  test('judges by the longest lock wait in force', () => {
    const changed = (value: number, ...stores: StoreId[]) => {
      const trace = started();
      for (const store of [1, 2])
        trace.add({ kind: 'process.started', process: `store-${store}`, incarnation: 1 });
      const name = 'pessimistic-txn.wait-for-lock-timeout';
      for (const store of stores) trace.add({ kind: 'store.configured', store, name, value, was: 1_000_000 });
      return trace;
    };
    expect(waiting(5, [20, 10], changed(5_000_000, 1))).toBe(0);
    expect(waiting(11, [20, 10], changed(5_000_000, 1))).toBe(1);
    expect(waiting(3, [20, 10], changed(900_000, 1))).toBe(1);
    // No wait began under the old timeout of 1 s.
    expect(waiting(2, [20, 10], changed(100_000, 1, 2))).toBe(1);
  });

  test('does not judge while a process is down', () => {
    expect(waiting(5, [20, 10], started().add({ kind: 'process.crashed', process: 'store-1' }))).toBe(0);
  });
});

test.each([
  ['v10', 0],
  ['older', 1],
])('old-value compares %s with the version before the commit', (old, violations) => {
  const sent = { store: 1, region: 1, requestId: 1, key: KEY, from: 'delta', oldValue: old } as const;
  const trace = started()
    .commitKey(KEY, 10, 20, 'v10')
    .add({ kind: 'cdc.sent-txn', ...sent, startTs: ts(15), what: 'prewrite' })
    .commitKey(KEY, 15, 30)
    .add({ kind: 'cdc.sent', ...sent, ts: ts(30), op: 'put' });
  expect(runCheck(cdcOldValueCheck, trace).words).toHaveLength(2 * violations);
});

test.each([
  [25, 'v10', 0],
  [18, null, 1],
])('snapshot-isolation judges a key that is locked at %i from there on', (forUpdateTs, value, violations) => {
  const read = {
    client: 'client-1',
    request: 1,
    startTs: ts(15),
    forUpdateTs: ts(forUpdateTs),
    keys: [KEY],
    values: [value],
  };
  const trace = started()
    .commitKey(KEY, 10, 20, 'v10')
    .add({ kind: 'txn.read-for-update', ...read })
    .commitKey(KEY, 15, 30);
  expect(runCheck(snapshotIsolationCheck, trace).words).toHaveLength(violations);
});

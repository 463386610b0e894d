import { describe, expect, it } from 'vitest';
import { must } from '../../../base/assert.ts';
import { encodeRawKey } from '../../../model/key.ts';
import type { TsoRequest } from '../../pd/msg.ts';
import { Bench, region } from '../../testing/client-bench.ts';
import type { TxnCommandMessage, TxnReadMessage } from '../../tikv/msg.ts';

type Request = TxnCommandMessage | TxnReadMessage;

const KEYS = ['t1_r0', 't1_r1'];
const APPEND = {
  op: 'txn',
  purpose: ['append.steps', 0, 2],
  program: { type: 'append', steps: KEYS.map((key) => ({ key, appends: true })) },
  reads: KEYS,
  lockTtlMs: 3_000,
  asyncCommit: false,
  keepAlive: false,
};

/** One transaction on two keys in two Regions, with the test as PD and store. */
class TxnBench extends Bench {
  constructor(spec: object = APPEND) {
    super();
    const middle = encodeRawKey('t1_r1');
    this.routes = [region(1, '', middle), region(2, middle)].map((each) => ({
      region: each,
      leaderStore: 1,
    }));
    const message = { kind: 'client.do', bytes: 1, spec, typed: '' };
    this.client.receive('console', message, this.ctx);
  }

  grant(last: number): void {
    const { id } = must(this.ctx.takeSent('pd-1')[0], 'request for a timestamp') as TsoRequest;
    const response = { kind: 'pd.tso-response', bytes: 1, id, last, count: 1, error: null };
    this.client.receive('pd-1', response, this.ctx);
    this.pd();
  }

  requests(): Request[] {
    return this.ctx.takeSent('store-1') as Request[];
  }

  answer(to: Request | undefined, fields: object = {}): void {
    const { kind, request, call } = must(to, 'request');
    const head = { kind: `${kind}-response`, bytes: 1, request, call, error: null, keyError: null };
    const response = { ...head, value: null, minCommitTs: 0, ...fields };
    this.client.receive('store-1', response, this.ctx);
  }

  answerAll(): void {
    for (const request of this.requests()) this.answer(request);
  }

  /** Starts an attempt, answers its reads and returns its prewrites. */
  prewrites(startTs: number): Request[] {
    this.grant(startTs);
    this.answerAll();
    return this.requests();
  }

  /** Refuses a prewrite and answers the rollback that follows. */
  conflict(prewrite: Request | undefined): void {
    this.answer(prewrite, { keyError: { type: 'WriteConflict' } });
    this.answerAll();
  }

  /** Refuses a prewrite with the lock of another transaction, and returns the request for its status. */
  block(prewrite: Request | undefined, startTs: number): Request | undefined {
    const lock = { key: KEYS[1], primary: 't1_r9', startTs, ttlMs: 3_000, secondaries: [] };
    this.answer(prewrite, { keyError: { type: 'KeyIsLocked', lock } });
    return this.requests()[0];
  }
}

describe('after a write conflict, the next attempt', () => {
  it('does not count a late prewrite of the first as its own lock', () => {
    const b = new TxnBench();
    const [refused, late] = b.prewrites(10);
    b.conflict(refused);
    const [first, second] = b.prewrites(20);
    b.answer(first);
    b.answer(late);
    expect(b.ctx.takeSent('pd-1')).toEqual([]);
    b.answer(second);
    b.grant(30);
    expect(b.requests()).toMatchObject([{ kind: 'kv.commit', startTs: 20, commitTs: 30 }]);
  });

  it.each([
    ['committed', { commitTs: 7, rolledBack: false }],
    ['rolled back', { commitTs: 0, rolledBack: true }],
  ])('does not resolve a lock because the transaction of an earlier lock is %s', (_, status) => {
    const b = new TxnBench();
    const [refused, blocked] = b.prewrites(10);
    const late = b.block(blocked, 5);
    b.conflict(refused);
    const own = b.block(b.prewrites(20)[1], 15);
    b.answer(late, { ...status, lock: null });
    expect(b.requests()).toEqual([]);
    b.answer(own, { commitTs: 17, rolledBack: false, lock: null });
    expect(b.requests()).toMatchObject([{ kind: 'kv.resolve-lock', startTs: 15, commitTs: 17 }]);
  });

  it('does not take a late KeyIsLocked of the first for the answer to a read', () => {
    const b = new TxnBench();
    const [refused, late] = b.prewrites(10);
    b.conflict(refused);
    b.grant(20);
    expect(b.requests()).toMatchObject([{ kind: 'kv.get' }, { kind: 'kv.get' }]);
    expect(b.block(late, 5)).toBeUndefined();
  });
});

it('a prewrite that meets the lock of a younger transaction rolls back without waiting', () => {
  const b = new TxnBench();
  expect(b.block(b.prewrites(10)[1], 15)).toMatchObject({ kind: 'kv.rollback', startTs: 10 });
});

it('a sleep on a lock ends when the lock expires', () => {
  const b = new TxnBench();
  const lock = { startTs: 5, ttlMs: 20 };
  b.answer(b.block(b.prewrites(10)[1], 5), { commitTs: 0, rolledBack: false, lock });
  expect(b.waitMs()).toBe(21);
});

it('a statement that deadlocks before it has its primary frees its keys in every Region, and locks them again', () => {
  const b = new TxnBench({ ...APPEND, mode: 'pessimistic' });
  b.grant(10);
  b.answer(b.requests()[0], { keyError: { type: 'Deadlock', deadlockKey: KEYS[1] } });
  const unlocks = b.requests();
  expect(unlocks).toMatchObject(
    KEYS.map((key) => ({ kind: 'kv.pessimistic-rollback', keys: [key], forUpdateTs: 10 })),
  );
  for (const unlock of unlocks) b.answer(unlock);
  b.client.timer(must(b.ctx.nextTimer(5_000), 'the end of the pause'), b.ctx);
  b.grant(20);
  expect(b.requests()).toMatchObject([{ kind: 'kv.pessimistic-lock', keys: [KEYS[0]], forUpdateTs: 20 }]);
});

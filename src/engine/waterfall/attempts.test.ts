import { expect, test } from 'vitest';
import type { TxnPhase } from '../../model/txn.ts';
import type { WaitKind } from '../../model/waterfall.ts';
import type { ClientFailure } from '../../model/words/clients.ts';
import { createObstacle } from '../causes/wait-obstacle.ts';
import { WriteAttempts } from './attempts.ts';
import type { WriteWaitState } from './attempts.ts';

const LOST: ClientFailure = ['failure.connection-lost'];
const NO_ROUTE: ClientFailure = ['failure.no-route'];

/** Builds a write that spends its time in steps of 10 µs from 0 on. */
function write() {
  const attempts = new WriteAttempts();
  let now = 0;
  const spend = (phase: TxnPhase | null, waits: readonly WaitKind[], more: Partial<WriteWaitState> = {}) => {
    for (const wait of waits)
      attempts.spend({ phase, wait, stores: [], found: null, ...more }, now, (now += 10));
  };
  const rows = () =>
    attempts.rows.map(({ phase, error, count, bars }) => [
      phase,
      error,
      count,
      bars.map(({ is, from, to }) => `${is} ${from}-${to}`).join(', '),
    ]);
  return { attempts, spend, rows };
}

test('a raw write that succeeds has a row for each kind of wait', () => {
  const { spend, rows } = write();
  spend(null, ['request', 'raft', 'raft', 'request']);
  expect(rows()).toEqual([
    [null, null, 1, 'request 0-10, request 30-40'],
    [null, null, 1, 'raft 10-30'],
  ]);
});

test('a failed attempt includes the backoff and the new route after it, and those that failed alike are one row', () => {
  const { attempts, spend, rows } = write();
  spend(null, ['request']);
  attempts.fail(null, LOST);
  spend(null, ['backoff', 'pd', 'request']);
  attempts.fail(null, LOST);
  spend(null, ['reply']);
  expect(rows()).toEqual([
    [null, LOST, 2, 'request 0-10, backoff 10-20, pd 20-30, request 30-40'],
    [null, null, 1, 'reply 40-50'],
  ]);
});

test('an attempt that fails at once has a row without bars', () => {
  const { attempts, spend, rows } = write();
  spend('read', ['request']);
  attempts.fail('prewrite', LOST);
  attempts.fail('prewrite', NO_ROUTE);
  expect(rows()).toEqual([
    ['read', null, 1, 'request 0-10'],
    ['prewrite', LOST, 1, ''],
    ['prewrite', NO_ROUTE, 1, ''],
  ]);
});

test('a transaction has a row for each phase, and its error at the last phase before it cleaned up', () => {
  const { attempts, spend, rows } = write();
  spend('read', ['request']);
  spend('prewrite', ['request', 'raft']);
  spend('rollback', ['request']);
  spend('cleanup', ['request']);
  attempts.giveUp('cleanup', LOST);
  expect(rows()).toEqual([
    ['read', null, 1, 'request 0-10'],
    ['prewrite', LOST, 1, 'request 10-20, raft 20-30'],
    ['rollback', null, 1, 'request 30-40'],
    ['cleanup', null, 1, 'request 40-50'],
  ]);
});

test('a write that is given up before any attempt has one failed attempt', () => {
  const { attempts, rows } = write();
  attempts.giveUp(null, NO_ROUTE);
  expect([rows(), attempts.obstacle]).toEqual([[[null, NO_ROUTE, 1, '']], null]);
});

test('a row has each of its obstacles, and the write the one that lasted longest in all', () => {
  const { attempts, spend } = write();
  const [a, b] = [createObstacle(['cause.down', 'a'], []), createObstacle(['cause.down', 'b'], [])];
  spend('read', ['request'], { found: b, stores: ['store-2'] });
  spend('read', ['request', 'request'], { found: a, stores: ['store-1', 'store-2'] });
  spend('read', ['request']);
  spend('prewrite', ['request', 'raft'], { found: b });
  expect(attempts.rows[0]).toMatchObject({
    stores: ['store-1', 'store-2'],
    bars: [{ from: 0, to: 40 }],
    obstacles: [
      { says: a.says, us: 20 },
      { says: b.says, us: 10 },
    ],
  });
  expect(attempts.obstacle).toMatchObject({ says: b.says, us: 30 });
});

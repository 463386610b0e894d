import { expect, test } from 'vitest';
import { enqueued, nextToGrant } from './locks.ts';
import type { LockQueue } from './locks.ts';

function ask(queue: LockQueue, who: string, ids: readonly string[], table = 'accounts'): LockQueue {
  const rows = ids.map((id) => ({ id, cells: [] }));
  return enqueued(queue, who, {
    kind: 'sql.execute',
    bytes: 0,
    id: 1,
    txn: 1,
    changefeed: who,
    changes: [],
    statements: [{ does: 'delete', text: '', table, columns: [], rows }],
  });
}

const HELD: LockQueue = ask([], 'a', ['1']).map((each) => ({ ...each, state: 'held' }));

test('a lock covers one row of one table', () => {
  const queues = [ask(HELD, 'b', ['1']), ask(HELD, 'b', ['2']), ask(HELD, 'b', ['1'], 'orders')];
  expect(queues.map((queue) => nextToGrant(queue)?.from)).toEqual([undefined, 'b', 'b']);
});

test('waiters keep their order, and the holder blocks them all', () => {
  const queue = ask(ask(HELD, 'b', ['1', '2']), 'c', ['2']);
  expect([0, 1, 2].map((gone) => nextToGrant(queue.slice(gone))?.from)).toEqual([undefined, 'b', 'c']);
  expect(queue[0]?.blocks).toEqual(['b', 'c']);
});

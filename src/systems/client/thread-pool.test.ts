import { expect, test } from 'vitest';
import { TS_ZERO } from '../../model/ts.ts';
import { ThreadPool } from './thread-pool.ts';

test('a workload keeps its threads when it is extended, and the new ones are done', () => {
  const pool = new ThreadPool();
  pool.addThreads(0, 2);
  pool.addThreads(1, 1);
  const threads = pool.extendedTo(0, 3);
  expect(threads.map(({ index, numberInWorkload, isDone }) => [index, numberInWorkload, isDone])).toEqual([
    [0, 0, false],
    [1, 1, false],
    [3, 2, true],
  ]);
});

test.each([
  ['runs it', { busy: true, work: { startTs: TS_ZERO } }, true],
  ['cleans up after it', { isBackground: true, work: { startTs: TS_ZERO } }, true],
  ['has finished it', { work: { startTs: TS_ZERO } }, false],
  ['runs another', { busy: true, work: { startTs: TS_ZERO + 1 } }, false],
  ['runs another kind of operation', { busy: true, work: {} }, false],
  ['has no state yet', { busy: true }, false],
])('a transaction is looked up in a thread that %s', (_name, state, isFound) => {
  const pool = new ThreadPool();
  const thread = Object.assign(pool.takeOneOff(), state);
  expect(pool.ofTransaction(TS_ZERO)).toBe(isFound ? thread : undefined);
});

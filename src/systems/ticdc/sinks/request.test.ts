import { expect, test } from 'vitest';
import { must } from '../../../base/assert.ts';
import { US_PER_S } from '../../../model/time.ts';
import type { ExecuteTxnResponse, TxnRequest } from '../../sql-server/msg.ts';
import { CONFIG } from '../../testing/capture-cluster.ts';
import { FakeContext } from '../../testing/fake-context.ts';
import { testContext } from '../testing.ts';
import { DATABASE_BACKOFF } from './backoff.ts';
import { ServerRequest } from './request.ts';

const SERVER = 'mysql-1';
const TIMEOUT_US = 6 * US_PER_S;

/** A transaction whose statements are on their way. */
function asking(tries: number) {
  const ctx = new FakeContext('capture-a');
  const context = testContext(ctx, CONFIG);
  const retryPolicy = { tries, backoff: DATABASE_BACKOFF, timeoutUs: TIMEOUT_US, statement: 'dml' } as const;
  const request = new ServerRequest(SERVER, retryPolicy);
  const statements: TxnRequest = {
    kind: 'sql.execute',
    bytes: 1,
    id: -1,
    txn: 1,
    changefeed: 'cf-1',
    statements: [],
    changes: [],
  };
  request.send(statements, context);

  const retryAt = () => must(request.awaited.find((each) => each.on === 'target')?.retryAt, 'next try');
  const answer = (error: ExecuteTxnResponse['error']) => {
    const { id } = must(ctx.sent.at(-1), 'request').message as TxnRequest;
    const response: ExecuteTxnResponse = { kind: 'sql.execute-response', bytes: 1, id, error };
    return request.takes(SERVER, response);
  };
  const sent = () => ctx.sent.map(({ message }) => message.kind);
  return { ctx, context, request, retryAt, answer, sent };
}

type Asking = ReturnType<typeof asking>;

test.each([
  ['a broken connection', ({ request, context }: Asking) => request.disconnected(SERVER, context), null],
  ['a timeout', ({ ctx }: Asking) => (ctx.nowUs += TIMEOUT_US), null],
  ['a write conflict', ({ answer }: Asking) => answer('9007 (write conflict)'), '9007 (write conflict)'],
])('%s is followed by a backoff, unless it ends the last try', (_, fail, error) => {
  const bench = asking(2);
  const { ctx, context, request, retryAt, sent } = bench;
  const tries = () => sent().filter((kind) => kind === 'sql.execute').length;
  fail(bench);
  expect([request.tick(context), request.tick(context), tries()]).toEqual([true, true, 1]);
  expect(retryAt() - ctx.nowUs).toBeGreaterThanOrEqual(US_PER_S / 2);

  ctx.nowUs = retryAt();
  expect([request.tick(context), tries()]).toEqual([true, 2]);
  fail(bench);
  expect(request.tick(context)).toBe(false);
  expect(request.failure).toEqual(error === null ? ['sink.no-answer'] : ['sink.error', error]);
});

test('the failed tries of other connections do not prolong a backoff', () => {
  const { ctx, context, request, retryAt } = asking(8);
  request.disconnected(SERVER, context);
  const due = retryAt();
  ctx.nowUs = due - 1;
  request.disconnected(SERVER, context);
  expect(retryAt()).toBe(due);
});

test('a try that times out is rolled back, and its late answer is lost', () => {
  const { ctx, context, request, answer, sent } = asking(8);
  ctx.nowUs += TIMEOUT_US;
  request.tick(context);
  expect(sent()).toEqual(['sql.execute', 'sql.rollback']);
  expect([answer(null), request.pending]).toEqual([false, true]);
});

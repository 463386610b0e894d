import { describe, expect, it } from 'vitest';
import type { Region } from '../../model/region.ts';
import type { Message } from '../../sim/actor.ts';
import type { ScanRegionsResponse } from '../pd/msg.ts';
import { FakeContext } from '../testing/fake-context.ts';
import type { Caller, ClientHost } from './caller.ts';
import { Calls } from './calls.ts';
import type { ClientFailure } from '../../model/words/clients.ts';

const REGION: Region = {
  id: 1,
  startKey: '',
  endKey: '',
  epoch: { confVer: 1, version: 1 },
  peers: [{ id: 1, storeId: 1, role: 'voter' }],
};
const ROUTES: ScanRegionsResponse = {
  kind: 'pd.scan-regions-response',
  bytes: 1,
  id: 1,
  routes: [{ region: REGION, leaderStore: 1 }],
  stores: [{ store: 1, process: 'store-1' }],
};
const BODY: Message = { kind: 'kv.prewrite', bytes: 1 };
const SECOND = 1_000_000;

/** One operation with two calls that have waited for 30 s. It is over as soon as one of them is given up, as a transaction is. */
function twoCalls(deadlineUs: number) {
  const ctx = new FakeContext('client-1');
  const calls = new Calls();
  const thread: Caller = { index: 0, request: 1, deadlineUs, undetermined: false, calls: [] };
  const gaveUp: ClientFailure[] = [];
  let lastId = 0;
  const owner: ClientHost = {
    process: 'client-1',
    client: { rpcTimeoutUs: 4 * SECOND, backoffBaseUs: 2_000, backoffCapUs: 500_000, backoffRate: 1 },
    nextId: () => ++lastId,
    callerOf: () => thread,
    isNonIdempotent: () => false,
    onAnswered: () => undefined,
    onGaveUp: (_, error) => {
      gaveUp.push(error);
      calls.forget(thread);
    },
    onSpansRegions: () => undefined,
    onTs: () => undefined,
    onNoTs: () => undefined,
    onRetry: () => undefined,
    wake: (us, timer, actorCtx) => actorCtx.setTimer(us, timer),
  };
  for (const encodedKey of ['a', 'b'])
    calls.begin(thread, { encodedKey, body: BODY, readOnly: false, tag: 0, pinned: 0 }, owner, ctx);
  calls.onRoutes(ROUTES, '', owner, ctx);
  expect(ctx.takeSent('store-1')).toHaveLength(2);
  ctx.nowUs = 30 * SECOND;
  return { calls, owner, ctx, gaveUp, thread };
}

describe('an operation of several calls that ends with the first that is given up', () => {
  it('is given up once when the connection of all breaks after its deadline', () => {
    const { calls, owner, ctx, gaveUp } = twoCalls(0);
    calls.onDisconnected('store-1', owner, ctx);
    expect(gaveUp).toEqual([['failure.connection-lost']]);
    expect(calls.size).toBe(0);
  });

  it('is given up once when all time out after its deadline', () => {
    const { calls, owner, ctx, gaveUp } = twoCalls(0);
    calls.onSweep(owner, ctx);
    expect(gaveUp).toEqual([['failure.timed-out']]);
    expect(calls.size).toBe(0);
  });
});

describe('the wait for an answer uses up no retries', () => {
  it('when the calls time out', () => {
    const { calls, owner, ctx, gaveUp, thread } = twoCalls(20 * SECOND);
    calls.onSweep(owner, ctx);
    expect([gaveUp, thread.deadlineUs]).toEqual([[], 50 * SECOND]);
  });

  it('when their connection breaks', () => {
    const { calls, owner, ctx, gaveUp, thread } = twoCalls(20 * SECOND);
    calls.onDisconnected('store-1', owner, ctx);
    expect([gaveUp, thread.deadlineUs]).toEqual([[], 50 * SECOND]);
  });
});

import { describe, expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import type { AwaitedReply } from '../../model/awaited.ts';
import { encodeRawKey } from '../../model/key.ts';
import { US_PER_MS as MS, US_PER_S as S } from '../../model/time.ts';
import { composeTs } from '../../model/ts.ts';
import type { OpenTxn } from '../../model/txn.ts';
import { clientActor } from '../servers/clients.ts';
import { storeActor } from '../servers/stores.ts';
import { awaitedRepliesObstacle, lockObstacle } from './awaited.ts';
import type { CauseSearchContext } from './search-context.ts';
import {
  overrideMethodResult,
  formatCause,
  NO_CHANGEFEED,
  scriptRunnerFor,
  tinyScenario,
} from './testing.ts';
import type { TestScript } from './testing.ts';

const READER = { kind: 'reads', az: 'az-3', threads: 1, startAtUs: '500s' };
const workload = [
  { kind: 'bank', id: 'bank', threads: 1, accounts: 2, startAtUs: '500s' },
  { ...READER, id: 'leader', replicaRead: 'leader' },
  { ...READER, id: 'follower', replicaRead: 'follower' },
  { ...READER, id: 'stale', replicaRead: 'leader', stalenessUs: '3s' },
];
const after = scriptRunnerFor(tinyScenario(NO_CHANGEFEED, { workload }), S);

const WRITE = {
  on: 'region',
  key: encodeRawKey('a'),
  pd: 'pd-1',
  store: 'store-1',
  region: 1,
  isRead: false,
  sentAt: 0,
} as const;
const READ = { ...WRITE, isRead: true };
const PD = { on: 'pd', member: 'pd-1', sentAt: 0, isBackingOff: false } as const;

const causeOf = (awaited: AwaitedReply, ...script: TestScript) =>
  formatCause(awaitedRepliesObstacle('client-1', [awaited], after(...script)));

test('a backoff is the cause only where nothing else is in the way', () => {
  expect([causeOf(PD), causeOf(WRITE)]).toEqual([null, null]);
  expect(causeOf({ ...PD, isBackingOff: true })).toBe('backoff client-1 (retry)');
  expect(causeOf({ ...WRITE, store: null })).toBe('region 1 > backoff client-1 (retry)');
  expect(causeOf({ ...WRITE, store: null }, 'kill process=store-1')).toBe(
    'region 1 > leader 1 > down store-1 (election)',
  );
});

test('a write needs disks and the storage worker, and a read needs neither', () => {
  const script = ['kill process=store-3', 'slow-disk process=store-2'];
  expect(causeOf(WRITE, ...script)).toBe('region 1 > majority 1 > disk-slow store-2 20000 (heal-delay)');
  expect(causeOf(READ, ...script, 'stall-lane process=store-1 lane=storage')).toBeNull();
});

test('a write to a follower waits for its worker to turn it down', () => {
  expect(causeOf({ ...WRITE, store: 'store-3' }, 'stall-lane process=store-3 lane=storage')).toBe(
    'region 1 > worker-stalled store-3 storage (timeout)',
  );
});

describe('a reader', () => {
  const CUT = (reader: string) => `cut-link from=${reader} to=store-1`;

  test('needs its own way to the leader only if it may read no follower', () => {
    const causes = ['reader-leader', 'reader-follower', 'reader-stale'].map((reader) =>
      formatCause(awaitedRepliesObstacle(reader, [{ ...READ, store: null }], after(CUT(reader)))),
    );
    expect(causes).toEqual([
      'region 1 > link-cut reader-leader store-1 (heal)',
      'region 1 > backoff reader-follower (retry)',
      'region 1 > backoff reader-stale (retry)',
    ]);
  });

  const atFollower = (ctx: CauseSearchContext) =>
    formatCause(awaitedRepliesObstacle('reader-follower', [{ ...READ, store: 'store-3' }], ctx));

  test('waits for its follower to reach the leader, and to apply what that has', () => {
    expect(atFollower(after(CUT('reader-follower')))).toBeNull();
    expect(atFollower(after(CUT('store-3')))).toBe('region 1 > link-cut store-3 store-1 (timeout)');
    const behind = after();
    overrideMethodResult(storeActor(behind.world.process('store-3')), 'replica', { appliedIndex: 0 });
    expect(atFollower(behind)).toBe('region 1 > applying store-3 1 (step)');
  });
});

describe('a lock', () => {
  const START_TS = composeTs(400, 0);
  const LOCK = { on: 'lock', key: 'a', startTs: START_TS } as const;

  /** Store 1 has a lock on `a`, whose primary is in Region 2. Its transaction is on `client-1`, unless `awaited` is null. */
  function locked(
    awaited: AwaitedReply[] | null,
    txn: Partial<OpenTxn> = { name: null },
    ...script: TestScript
  ) {
    const ctx = after(...script);
    const lock = { startTs: START_TS, primary: encodeRawKey('z') };
    Object.assign(storeActor(ctx.world.process('store-1')), { lockIfLeader: () => ({ region: 1, lock }) });
    Object.assign(clientActor(ctx.world.process('client-1')), {
      awaitedByTransaction: () => awaited,
      transaction: () => txn,
    });
    return ctx;
  }
  function rootOf(ctx: CauseSearchContext) {
    const { chain, ...found } = must(lockObstacle('a', START_TS, ctx), 'cause');
    return formatCause({ ...found, chain: chain.filter(([kind]) => kind !== 'via.lock') });
  }

  test('that is gone leaves only the backoff', () => {
    expect(causeOf(LOCK)).toBe('backoff client-1 (retry)');
    expect(lockObstacle('a', composeTs(401, 0), locked([]))).toBeNull();
    expect(lockObstacle('a', START_TS, locked([], {}, 'kill process=store-1'))).toBeNull();
  });

  test('is as old as its start ts', () => {
    // PD's clock is a few milliseconds off, so the time is only approximate.
    expect(lockObstacle('a', START_TS, locked(null))?.chain).toEqual([
      ['via.lock', 'a', 1, 1, expect.closeTo(400 * MS, -4)],
    ]);
  });

  test.each<[Partial<OpenTxn>, string]>([
    [{ name: null }, 'lock-held a client-1 (step)'],
    [{ name: 'east', phase: 'idle' }, 'txn-idle east a (commit)'],
    [{ name: 'east', phase: 'read' }, 'txn-holds east a (step)'],
    [{ name: 'east', phase: 'prewrite', keys: 3 }, 'txn-commits east 3 (step)'],
  ])('names its transaction: %j', (txn, root) => {
    expect(rootOf(locked([], txn))).toBe(root);
  });

  test('expires if its transaction is gone or stuck', () => {
    expect(rootOf(locked(null))).toBe('lock-abandoned a (lock-ttl)');
    expect(rootOf(locked([], {}, 'pause process=client-1'))).toBe('paused client-1 (lock-ttl)');
    expect(rootOf(locked([PD], {}, 'kill process=pd-1'))).toBe('pd > down pd-1 (lock-ttl)');
  });

  test('goes with a wait of its transaction that ends by itself', () => {
    expect(rootOf(locked([{ ...WRITE, store: 'store-3' }], {}, 'kill process=store-3'))).toBe(
      'region 1 > down store-3 (timeout)',
    );
  });

  test('needs the Region of its primary', () => {
    expect(rootOf(locked(null, {}, 'kill process=store-2'))).toBe('leader 2 > down store-2 (election)');
  });

  test('whose transaction waits for that very lock is a deadlock', () => {
    expect(rootOf(locked([LOCK]))).toBe('deadlock a (timeout)');
  });
});

test('a target is blamed for its error while the next try is awaited, and for no answer by the backoff', () => {
  const target = { on: 'target', server: 'pd-1', error: null, retryAt: null } as const;
  const refused = { ...target, error: ['sink.error', 'Full'] } as const;
  expect([causeOf(target), causeOf(refused)]).toEqual([null, null]);
  expect(causeOf({ ...refused, retryAt: 9 * S })).toBe('refused pd-1 Full (retry)');
  expect(causeOf({ ...target, retryAt: 9 * S })).toBe('sink-backoff client-1 pd-1 (retry)');
  expect(causeOf(refused, 'stall-disk process=pd-1')).toBe('disk-stalled pd-1 (heal)');
});

import { describe, expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import type { RegionId } from '../../model/ids.ts';
import { US_PER_S as S } from '../../model/time.ts';
import type { ReplicaWaits } from '../../systems/tikv/index.ts';
import { storeActor } from '../servers/stores.ts';
import { createObstacle } from './wait-obstacle.ts';
import type { CauseSearchContext } from './search-context.ts';
import {
  applyObstacle,
  checkLeaderObstacle,
  mergeObstacle,
  staleEpochObstacle,
  requestObstacle,
  writeObstacle,
  regionLeadership,
} from './region.ts';
import {
  overrideMethodResult,
  formatCause,
  NO_CHANGEFEED,
  regionOf,
  scriptRunnerFor,
  tinyScenario,
} from './testing.ts';
import type { TestScript } from './testing.ts';

const after = scriptRunnerFor(tinyScenario(NO_CHANGEFEED), S);

const storeOf = (ctx: CauseSearchContext, id: string) => storeActor(ctx.world.process(id));

/** Makes the replicas of `store` report these waits. */
function waiting(store: string, waits: Partial<ReplicaWaits>, ctx: CauseSearchContext): CauseSearchContext {
  overrideMethodResult(storeOf(ctx, store), 'waits', waits);
  return ctx;
}

describe('the leadership of a Region', () => {
  const leadership = (ctx: CauseSearchContext) => {
    const { leader, candidates, lost } = regionLeadership(regionOf(ctx, 1), ctx);
    return [leader, candidates, formatCause(lost)];
  };

  test('survives the loss of one follower', () => {
    expect(leadership(after('kill process=store-3'))).toEqual(['store-1', [], null]);
  });

  test('is lost with its leader, until the first timer of the others starts an election', () => {
    const ctx = waiting(
      'store-2',
      { electionLeftUs: 700 },
      waiting('store-3', { electionLeftUs: 400 }, after('kill process=store-1')),
    );
    expect(leadership(ctx)).toEqual([null, ['store-2', 'store-3'], 'leader 1 > down store-1 (election)']);
    expect(regionLeadership(regionOf(ctx, 1), ctx).lost?.endsAt).toBe(ctx.world.now + 400);
  });

  test('is lost by a leader that is cut off, although it still takes itself for one', () => {
    expect(leadership(after('partition-az az=az-1'))).toEqual([
      null,
      ['store-2', 'store-3'],
      'leader 1 > zone-cut-off az-1 store-1 (election)',
    ]);
  });

  test('cannot be won without a majority that runs and has its disks', () => {
    expect(leadership(after('kill process=store-1', 'kill process=store-2'))).toEqual([
      null,
      [],
      'majority 1 > down store-1, store-2 (restart)',
    ]);
    expect(leadership(after('kill process=store-1', 'stall-disk process=store-2')).slice(0, 2)).toEqual([
      null,
      [],
    ]);
  });

  /** Makes the replica on `store` consider itself leader, in a term that differs by `terms` from the real leader's. */
  function withRival(store: string, terms: number, ctx = after()): CauseSearchContext {
    const { raft } = must(storeOf(ctx, 'store-1').replica(1), 'leader');
    overrideMethodResult(storeOf(ctx, store), 'replica', {
      isLeader: true,
      raft: { term: raft.term + terms } as typeof raft,
    });
    return ctx;
  }

  test('belongs to the newest term', () => {
    expect([1, -1].map((terms) => leadership(withRival('store-2', terms))[0])).toEqual([
      'store-2',
      'store-1',
    ]);
  });

  test('is awaited by a request that has gone to a former leader', () => {
    const ctx = withRival('store-2', -1);
    expect(formatCause(requestObstacle('client-1', 'store-2', regionOf(ctx, 1), ctx, () => null))).toBe(
      'former-leader store-2 1 (timeout)',
    );
  });
});

test('a request needs the way to the leader and its work there, and gives another store up after a timeout', () => {
  const request = (store: string | null, ...script: TestScript) => {
    const ctx = after(...script);
    return formatCause(
      requestObstacle('client-1', store, regionOf(ctx, 1), ctx, (leader) =>
        createObstacle(['cause.congested', leader], []),
      ),
    );
  };
  expect([request(null), request('store-1'), request('store-3')]).toEqual(
    Array(3).fill('congested store-1 (step)'),
  );
  expect(request('store-1', 'cut-link from=client-1 to=store-1')).toBe('link-cut client-1 store-1 (heal)');
  expect(request('store-3', 'kill process=store-3')).toBe('down store-3 (timeout)');
  expect(request(null, 'kill process=store-1')).toBe('leader 1 > down store-1 (election)');
});

describe('a write at the leader', () => {
  const writing = (ctx: CauseSearchContext) => formatCause(writeObstacle('store-1', regionOf(ctx, 1), ctx));

  test('needs the disks of a majority, and the storage worker', () => {
    expect(writing(after('stall-disk process=store-3'))).toBeNull();
    expect(writing(after('kill process=store-3', 'slow-disk process=store-2'))).toBe(
      'majority 1 > disk-slow store-2 20000 (heal-delay)',
    );
    expect(writing(after('stall-lane process=store-1 lane=storage'))).toBe(
      'worker-stalled store-1 storage (heal)',
    );
  });

  test('needs PD only while the store lacks timestamps', () => {
    const lacking = (lacksTimestamps: boolean) =>
      writing(waiting('store-1', { lacksTimestamps }, after('kill process=pd-1')));
    expect([lacking(false), lacking(true)]).toEqual([null, 'pd > down pd-1 (restart)']);
  });

  test('gets around a stalled disk only if PD evicts slow stores', () => {
    const EVICTS = ['pdScheduler name=evict-slow-store state=on', S / 10];
    const applying = (...script: TestScript) =>
      writing(waiting('store-1', { isApplying: true }, after(...script)));
    expect(applying('stall-disk process=store-1 io=all')).toBe('disk-stalled store-1 (heal)');
    expect(applying(...EVICTS, 'stall-disk process=store-1 io=all')).toBe('disk-stalled store-1 (eviction)');
    expect(applying(...EVICTS, 'stall-lane process=store-1 lane=apply')).toBe(
      'worker-stalled store-1 apply (heal)',
    );
  });
});

describe('applying', () => {
  const STALL = 'stall-lane process=store-3 lane=apply';
  const applying = (waits: Partial<ReplicaWaits>, ctx: CauseSearchContext) =>
    formatCause(applyObstacle('store-3', 1, waiting('store-3', waits, ctx)));

  test('is stopped by a stalled worker only if there is something to apply, but always delayed by a slow one', () => {
    expect(applying({ isApplying: true }, after(STALL))).toBe('worker-stalled store-3 apply (heal)');
    expect(applying({ isApplying: false }, after(STALL))).toBeNull();
    expect(applying({ isApplying: false }, after('slow-disk process=store-3 io=all'))).toBe(
      'disk-slow store-3 20000 (heal-delay)',
    );
  });

  test('waits for the disk if the entries are not on it yet', () => {
    const stalled = (waitsForDisk: boolean) =>
      applying({ isApplying: true, waitsForDisk }, after('stall-disk process=store-3'));
    expect([stalled(true), stalled(false)]).toEqual(['disk-stalled store-3 (heal)', null]);
  });

  test('holds back a replica that has missed a split, and with it the confirmation of the leader', () => {
    const ctx = after(STALL, 'splitRegion region=1 key=g', S / 2, 'kill process=store-2');
    const outdated = [
      staleEpochObstacle('store-3', 1, ctx),
      staleEpochObstacle('store-1', 1, ctx),
      staleEpochObstacle(null, 1, ctx),
    ];
    expect(outdated.map(formatCause)).toEqual(['worker-stalled store-3 apply (heal)', null, null]);
    expect(staleEpochObstacle('store-3', 2, waiting('store-3', { isApplying: true }, ctx))).toBeNull();
    expect(formatCause(checkLeaderObstacle('store-1', regionOf(ctx, 1), ctx))).toBe(
      'majority 1 > several worker-stalled store-3 apply down store-2 (restart)',
    );
  });
});

test('a leader needs the check-leader worker of a follower, and not its own', () => {
  const confirming = (store: string) => {
    const ctx = after('kill process=store-3', `stall-lane process=${store} lane=check-leader`);
    return checkLeaderObstacle('store-1', regionOf(ctx, 1), ctx)?.who;
  };
  expect([confirming('store-1'), confirming('store-2')]).toEqual([undefined, ['store-2', 'store-3']]);
});

test('a merge is a step, which also needs a leader in the other Region', () => {
  const merge = (mergesWith: RegionId, ...script: TestScript) =>
    formatCause(mergeObstacle('store-1', 1, waiting('store-1', { mergesWith }, after(...script))));
  expect([merge(0), merge(2), merge(2, 'kill process=store-2')]).toEqual([
    null,
    'merging 1 (step)',
    'leader 2 > down store-2 (election)',
  ]);
});

import { describe, expect, test } from 'vitest';
import { US_PER_MS as MS, US_PER_S as S } from '../../model/time.ts';
import { pdOf } from '../servers/pd.ts';
import {
  etcdWriteObstacle,
  etcdObstacle,
  pdRequestObstacle,
  pdObstacle,
  pdTimeObstacle,
  etcdPathObstacle,
} from './pd.ts';
import type { CauseSearchContext } from './search-context.ts';
import {
  overrideMethodResult,
  formatCause,
  NO_CHANGEFEED,
  scriptRunnerFor,
  THREE_PDS,
  tinyScenario,
} from './testing.ts';

/** Makes the saved timestamp window of `pd-1` reach `leftMs` beyond the present. */
function withWindow(leftMs: number, ctx: CauseSearchContext): CauseSearchContext {
  const nowMs = (ctx.world.now + ctx.world.wallOffsetUs(ctx.world.process('pd-1'))) / MS;
  overrideMethodResult(pdOf(ctx.world, 'pd-1'), 'status', { savedMs: nowMs + leftMs });
  return ctx;
}

describe('a single PD', () => {
  const after = scriptRunnerFor(tinyScenario({ recovery: { az: 'az-3', stores: 1, replicas: 1 } }), S);

  test('is needed itself, but its separate etcd is not', () => {
    expect(pdRequestObstacle('store-1', 'pd-1', after('kill process=etcd-1'))).toBeNull();
    expect(formatCause(pdObstacle(after('kill process=pd-1', 'kill process=etcd-1')))).toBe(
      'pd > down pd-1 (restart)',
    );
    expect(formatCause(etcdObstacle(after('kill process=etcd-1')))).toBe('down etcd-1 (restart)');
  });

  test('holds its time back by a wrong clock, or by its disk once the saved window is used up', () => {
    const stalled = (leftMs: number) =>
      formatCause(pdTimeObstacle(withWindow(leftMs, after('stall-disk process=pd-1'))));
    expect([stalled(1), stalled(0)]).toEqual([null, 'pd > disk-stalled pd-1 (heal)']);
    expect(formatCause(pdTimeObstacle(after('clock-skew process=pd-1')))).toBe(
      'pd > clock pd-1 (heal-delay)',
    );
    expect(pdTimeObstacle(after('kill process=pd-1'))).toBeNull();
  });

  test('needs its disk to start', () => {
    const ctx = after('stall-disk process=pd-1', 'kill process=pd-1', 'restart process=pd-1');
    expect(formatCause(pdObstacle(ctx))).toBe('pd > disk-stalled pd-1 (heal)');
  });

  test('of the downstream cluster does not depend on the upstream one', () => {
    expect(pdRequestObstacle('capture-a', 'r-pd-1', after('kill process=pd-1'))).toBeNull();
    expect(formatCause(pdRequestObstacle('capture-a', 'r-pd-1', after('kill process=r-pd-1')))).toBe(
      'pd > down r-pd-1 (restart)',
    );
  });
});

describe('three members with etcd inside, led by pd-1', () => {
  const after = scriptRunnerFor(tinyScenario({ ...NO_CHANGEFEED, ...THREE_PDS }), S);

  test.each([
    [['kill process=pd-3'], null, null],
    [['kill process=pd-1'], 'pd > down pd-1 (pd-election)', 'down pd-1 (pd-election)'],
    [
      ['partition-az az=az-1'],
      'pd > zone-cut-off az-1 pd-1 (pd-election)',
      'zone-cut-off az-1 pd-1 (pd-election)',
    ],
    [
      ['kill process=pd-2', 'kill process=pd-3'],
      'pd > pd-majority > down pd-2, pd-3 (restart)',
      'pd-majority > down pd-2, pd-3 (restart)',
    ],
    [['kill process=pd-3', 'slow-disk process=pd-2'], null, 'disk-slow pd-2 20000 (heal-delay)'],
  ])('PD and etcd need a leader and a majority: %j', (script, pd, etcd) => {
    const ctx = after(...script);
    expect([formatCause(pdObstacle(ctx)), formatCause(etcdObstacle(ctx))]).toEqual([pd, etcd]);
  });

  test('a store that asks another member has to find the leader', () => {
    expect(formatCause(pdRequestObstacle('store-1', 'pd-2', after()))).toBe('pd > finding-pd store-1 (step)');
    expect(formatCause(pdRequestObstacle('store-1', 'pd-2', after('kill process=pd-2')))).toBe(
      'pd > down pd-2 (timeout)',
    );
    expect(formatCause(pdRequestObstacle('store-1', 'pd-1', after('cut-link from=store-1 to=pd-1')))).toBe(
      'pd > link-cut store-1 pd-1 (heal)',
    );
  });

  test('any member that reaches the leader gives access to etcd', () => {
    const ctx = after('cut-link from=store-1 to=pd-1');
    expect([etcdPathObstacle('store-1', ctx), etcdWriteObstacle('store-1', 'pd-2', ctx)]).toEqual([
      null,
      null,
    ]);
    expect(formatCause(etcdWriteObstacle('store-1', 'pd-1', ctx))).toBe('link-cut store-1 pd-1 (timeout)');
  });

  test('without a leader of etcd, nobody’s way to it is blamed', () => {
    const ctx = after('kill process=pd-1');
    expect([
      etcdPathObstacle('store-1', ctx),
      formatCause(etcdWriteObstacle('store-1', 'pd-2', ctx)),
    ]).toEqual([null, 'down pd-1 (pd-election)']);
  });

  test('a leader that cannot save its window is replaced', () => {
    expect(formatCause(pdTimeObstacle(withWindow(0, after('stall-disk process=pd-1'))))).toBe(
      'pd > disk-stalled pd-1 (pd-election)',
    );
  });
});

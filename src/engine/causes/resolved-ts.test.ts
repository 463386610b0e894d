import { describe, expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import type { RangeAwaitingResolvedTs } from '../../model/awaited.ts';
import type { RegionId } from '../../model/ids.ts';
import { encodeRawKey } from '../../model/key.ts';
import { US_PER_MS as MS } from '../../model/time.ts';
import { composeTs, TS_ZERO } from '../../model/ts.ts';
import { captureActor } from '../servers/captures.ts';
import { storeActor } from '../servers/stores.ts';
import { spanLagLimitUs } from './lateness.ts';
import type { CauseSearchContext } from './search-context.ts';
import { isSubscriptionLagging, subscribedRangesObstacle, resolvedTsObstacle } from './resolved-ts.ts';
import {
  overrideMethodResult,
  formatCause,
  regionOf,
  scriptRunnerFor,
  CLUSTER_STARTED_AT as NOW,
  tinyScenario,
} from './testing.ts';

const after = scriptRunnerFor(tinyScenario());

type Waits = Partial<NonNullable<ReturnType<ReturnType<typeof storeActor>['resolverWaits']>>>;

/** Makes the resolver of store 1 report these waits. */
function waiting(waits: Waits, ctx = after()): CauseSearchContext {
  overrideMethodResult(storeActor(ctx.world.process('store-1')), 'resolverWaits', waits);
  return ctx;
}

describe('the range of Region 1 at capture-a', () => {
  function rangeOf(
    changes: Partial<RangeAwaitingResolvedTs['subscription']>,
    ctx: CauseSearchContext,
  ): RangeAwaitingResolvedTs {
    const { range, subscription } = must(
      captureActor(ctx.world.process('capture-a')).waits('cf').spans[0]?.ranges[0],
      'range',
    );
    return { range, subscription: changes && { ...must(subscription, 'subscription'), ...changes } };
  }
  const causeOf = (changes: Parameters<typeof rangeOf>[0], isAwaited: boolean, ctx = after()) =>
    formatCause(subscribedRangesObstacle('capture-a', 'pd-1', [rangeOf(changes, ctx)], isAwaited, ctx));

  test('is late by the age of its resolved ts, and without one by the age of its subscription', () => {
    const ctx = after();
    const lateAt = NOW - spanLagLimitUs(ctx.run.scenario, ctx.run.scenario.config.cdc.minTsIntervalUs);
    const isLate = (changes: Parameters<typeof rangeOf>[0]) =>
      isSubscriptionLagging(rangeOf(changes, ctx), ctx);
    expect([-100, 100].map((ms) => isLate({ resolved: composeTs(lateAt / MS + ms, 0) }))).toEqual([
      true,
      false,
    ]);
    expect([-1, 0].map((us) => isLate({ resolved: TS_ZERO, since: lateAt + us }))).toEqual([true, false]);
    expect(isLate(null)).toBe(false);
  });

  test('waits for the next round only once it is late', () => {
    expect([causeOf({}, true), causeOf({ resolved: composeTs(1, 0) }, false)]).toEqual([
      null,
      'resolved-ts 1 > next-round store-1 (step)',
    ]);
  });

  test('names a stop at once, and a delay or a scan if the checkpoint stands at it', () => {
    const slow = () => after('slow-link from=capture-a to=store-1 addUs=50ms');
    expect(causeOf({}, false, after('stall-lane process=store-1 lane=cdc'))).toBe(
      'resolved-ts 1 > worker-stalled store-1 cdc (heal)',
    );
    expect([causeOf({}, false, slow()), causeOf({}, true, slow())]).toEqual([
      null,
      'resolved-ts 1 > link-slow capture-a store-1 50000 (heal-delay)',
    ]);
    expect(
      [false, true].map((isScanQueued) => causeOf({}, true, waiting({ scanSince: 0, isScanQueued }))),
    ).toEqual(['resolved-ts 1 > scan store-1 1 (step)', 'resolved-ts 1 > scan-queued store-1 1 (step)']);
  });

  test('without a subscription is being subscribed, unless the store’s quota is full', () => {
    expect([causeOf(null, false), causeOf(null, true)]).toEqual([null, 'subscribing capture-a (step)']);
    expect(causeOf(null, true, waiting({ isQuotaFull: true }))).toBe(
      'resolved-ts 1 > congested store-1 (step)',
    );
  });
});

describe('a round of the leader', () => {
  const round = (ctx: CauseSearchContext) =>
    formatCause(resolvedTsObstacle('store-1', regionOf(ctx, 1), ctx));
  const NEXT = 'next-round store-1 (step)';

  test('needs PD and its clock, and waits for a silent store until a timeout', () => {
    expect(round(after('kill process=pd-1'))).toBe('pd > down pd-1 (restart)');
    expect(round(after('clock-skew process=pd-1'))).toBe('pd > clock pd-1 (heal-delay)');
    expect(
      ([[], [3]] as const).map((silent) => round(waiting({ silent }, after('pause process=store-3')))),
    ).toEqual([NEXT, 'paused store-3 (timeout)']);
  });

  test('waits for a write in flight that is older than distance explains, also in another Region', () => {
    const behind = (ms: number, region: RegionId, ctx = after()) =>
      round(waiting({ write: { key: 'k', region, sinceUs: ctx.world.now - ms * MS } } as Waits, ctx));
    expect([behind(50, 1), behind(51, 1)]).toEqual([NEXT, `lock k 1 1 ${NOW - 51 * MS} > unknown (unknown)`]);
    expect(behind(51, 2, after('kill process=store-2'))).toMatch(/^lock k 2 .* > leader 2 > down store-2/);
    expect(behind(51, 1, after('stall-disk process=store-2', 'stall-disk process=store-3'))).toMatch(
      /^lock k 1 .* > majority 1 /,
    );
  });

  test('waits for a transaction’s lock that is as old', () => {
    const behind = (ms: number) => {
      const lock = {
        key: encodeRawKey('k'),
        primary: encodeRawKey('k'),
        startTs: composeTs(NOW / MS - ms, 0),
      };
      const ctx = waiting({ lock: { ...lock, sinceUs: NOW - ms * MS } });
      Object.assign(storeActor(ctx.world.process('store-1')), { lockIfLeader: () => ({ region: 1, lock }) });
      return resolvedTsObstacle('store-1', regionOf(ctx, 1), ctx)?.says[0];
    };
    expect([behind(10), behind(200)]).toEqual(['cause.next-round', 'cause.lock-abandoned']);
  });
});

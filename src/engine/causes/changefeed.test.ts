import { describe, expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { US_PER_MS as MS, US_PER_S as S } from '../../model/time.ts';
import { composeTs, TS_MAX, TS_ZERO } from '../../model/ts.ts';
import type { CaptureWaits, OwnerWaits, SpanWaits } from '../../systems/ticdc/index.ts';
import type { ChangefeedStateInfo } from '../outcome/positions.ts';
import { captureActor } from '../servers/captures.ts';
import { storeActor } from '../servers/stores.ts';
import { findCdcOwnerOrObstacle } from './captures.ts';
import {
  changefeedLagCause,
  isChangefeedStartDelayed,
  changefeedLagLimitUs,
  changefeedObstacle,
  spanPreparationObstacle,
} from './changefeed.ts';
import type { CauseSearchContext } from './search-context.ts';
import {
  overrideMethodResult,
  formatCause,
  scriptRunnerFor,
  CLUSTER_STARTED_AT,
  tinyScenario,
} from './testing.ts';

const after = scriptRunnerFor(tinyScenario());
const SINK = 'kafka://kafka-1:9092/t?protocol=canal-json';
const withSink = scriptRunnerFor(tinyScenario({ changefeeds: [{ id: 'cf', spans: 2, sink: SINK }] }));
const FIRST = 'span [−∞, n) capture-a';
const SECOND = 'span [n, +∞) capture-b';

const causeIn = (ctx: CauseSearchContext) => formatCause(changefeedObstacle('cf', ctx));
const captureOf = (ctx: CauseSearchContext, id: string) => captureActor(ctx.world.process(id));

function withOwner(changes: (own: OwnerWaits) => Partial<OwnerWaits>, ctx = after()): CauseSearchContext {
  const own = must(captureOf(ctx, 'capture-a').waits('cf').owner, 'owner');
  overrideMethodResult(captureOf(ctx, 'capture-a'), 'waits', { owner: { ...own, ...changes(own) } });
  return ctx;
}

/**
 * Gives the span of `capture-b` these waits, or removes it if `changes` is null. With `isSlowest` this span holds the checkpoint back,
 * otherwise the other span.
 */
function withSpan(changes: Partial<SpanWaits> | null, isSlowest = true, ctx = after()): CauseSearchContext {
  const { spans } = captureOf(ctx, 'capture-b').waits('cf');
  overrideMethodResult(captureOf(ctx, 'capture-b'), 'waits', {
    spans: changes === null ? [] : spans.map((span) => ({ ...span, ...changes })),
  });
  const checkpointOf = (i: number) => composeTs((i === 1) === isSlowest ? 1 : 2, 0);
  return withOwner(
    (own) => ({ spans: own.spans.map((span, i) => ({ ...span, checkpoint: checkpointOf(i) })) }),
    ctx,
  );
}

describe('a changefeed is late', () => {
  test('beyond the lag of a healthy cluster, and during its start beyond twice that', () => {
    const isLate = (times: number, ageUs: number) => {
      const ctx = after();
      Object.assign(ctx.run.schedule, {
        askedAt: new Map([['cf', CLUSTER_STARTED_AT - ageUs * changefeedLagLimitUs('cf', ctx)]]),
      });
      return changefeedLagCause('cf', times * changefeedLagLimitUs('cf', ctx), ctx) !== null;
    };
    expect([isLate(1, 2), isLate(1.1, 2), isLate(2, 1.9), isLate(2.1, 1.9)]).toEqual([
      false,
      true,
      false,
      true,
    ]);
  });

  test('at once if its path has stopped, but not if that is only slow', () => {
    const lines = [
      'kill process=capture-b',
      'slow-link from=capture-a to=capture-b',
      'kill process=client-1',
    ];
    expect(lines.map((line) => formatCause(changefeedLagCause('cf', 0, after(line))))).toEqual([
      `${SECOND} > down capture-b (lease)`,
      null,
      null,
    ]);
  });

  test('if a range of a replicating span is', () => {
    const isLate = (state: SpanWaits['state']) => {
      const ctx = after();
      const [range] = must(captureOf(ctx, 'capture-b').waits('cf').spans[0], 'span').ranges;
      const own = must(range, 'range');
      const subscription = { ...must(own.subscription, 'subscription'), resolved: composeTs(1, 0) };
      return (
        changefeedLagCause(
          'cf',
          0,
          withSpan({ state, ranges: [own, { ...own, subscription }] }, true, ctx),
        ) !== null
      );
    };
    expect([isLate('Replicating'), isLate('Preparing')]).toEqual([true, false]);
  });

  test('in its start after the usual lag and three ticks of the owner, or if its path has stopped', () => {
    const early = scriptRunnerFor(tinyScenario(), S);
    const usualUs = changefeedLagLimitUs('cf', early()) + 3 * tinyScenario().config.ticdc.ownerTickUs;
    const moments = [early(usualUs - S), early(usualUs - S + 1), early('kill process=capture-a')];
    expect(moments.map((ctx) => isChangefeedStartDelayed('cf', ctx))).toEqual([false, true, true]);
  });
});

describe('its state', () => {
  function inState(state: string, error: ChangefeedStateInfo['error'], ctx = withSink()) {
    ctx.run.watch.positions.conditions.set('cf', {
      state,
      reason: ['feed.created'],
      since: 0,
      error,
      restarts: 0,
    });
    return formatCause(changefeedLagCause('cf', 0, ctx));
  }
  const REFUSED = ['feed.sink-failed', 'capture-b#1', ['sink.error', 'Full']] as const;

  test('is the cause while it is paused or has failed', () => {
    expect(inState('stopped', null)).toBe('changefeed-paused cf (resume)');
    expect(inState('failed', ['feed.stuck', 9])).toBe('changefeed-failed cf feed.stuck 9 (change)');
  });

  test('names an error during the backoff, and after it only if it is not the sink’s, or a watermark’s', () => {
    expect(inState('pending', REFUSED)).toBe('error feed.sink-failed capture-b#1 sink.error Full (retry)');
    expect(inState('warning', REFUSED)).toBe('catching-up (step)');
    expect(inState('warning', ['feed.stuck', 9])).toBe('error feed.stuck 9 (retry)');
    expect(inState('warning', ['feed.watermark-failed', REFUSED[2]])).toMatch(/^error /);
  });

  test('leads from a sink’s error to what keeps that capture, or else the owner, from the target', () => {
    const cut = (capture: string) => withSink(`cut-link from=${capture} to=kafka-1`);
    expect(inState('pending', REFUSED, cut('capture-b'))).toBe('sink > link-cut capture-b kafka-1 (heal)');
    expect(inState('pending', ['feed.ddl-failed', 'DROP', 't', REFUSED[2]], cut('capture-a'))).toBe(
      'sink > link-cut capture-a kafka-1 (heal)',
    );
    expect(inState('pending', ['feed.watermark-failed', REFUSED[2]], cut('capture-a'))).toMatch(
      /^sink > link-cut/,
    );
  });
});

describe('its owner', () => {
  test.each([
    [['kill process=capture-b'], 'capture-a', null],
    [['kill process=capture-a'], null, 'owner > down capture-a (lease)'],
    [['cut-link from=capture-a to=etcd-1'], null, 'owner > link-cut capture-a etcd-1 (lease)'],
    [['kill process=capture-a', 'restart process=capture-a'], null, 'owner > old-session capture-a (lease)'],
    [['kill process=capture-a', 'kill process=capture-b'], null, 'down capture-a, capture-b (restart)'],
    [['kill process=etcd-1'], null, 'etcd > down etcd-1 (restart)'],
  ])('needs its session, and etcd: %j', (script, owner, lost) => {
    const found = findCdcOwnerOrObstacle('cf', after(...script));
    expect([found.owner, formatCause(found.lost)]).toEqual([owner, lost]);
  });

  test('is replaced when its lease runs out, and is not there before a capture has joined', () => {
    const endsAt = findCdcOwnerOrObstacle('cf', after('kill process=capture-a')).lost?.endsAt ?? NaN;
    expect([endsAt > CLUSTER_STARTED_AT, endsAt <= CLUSTER_STARTED_AT + 10 * S]).toEqual([true, true]);
    expect(formatCause(findCdcOwnerOrObstacle('cf', scriptRunnerFor(tinyScenario(), 0)()).lost)).toBe(
      'owner > joining capture-a (step)',
    );
  });

  test('is starting until it runs the changefeed, all captures have reported, and each span has a holder', () => {
    const idle = after();
    overrideMethodResult(captureOf(idle, 'capture-a'), 'waits', {
      owner: null,
    } satisfies Partial<CaptureWaits>);
    const unassigned = withOwner(() => ({ spans: [{ span: 's', holders: [], checkpoint: TS_ZERO }] }));
    const STARTING = 'owner-starting capture-a (step)';
    expect([idle, withOwner(() => ({ unreported: ['capture-b#1'] })), unassigned].map(causeIn)).toEqual([
      STARTING,
      `first-answer capture-b > ${STARTING}`,
      `span s  > ${STARTING}`,
    ]);
  });

  test('names the span with the oldest checkpoint, of several that wait alike', () => {
    const spans = [2, 1, 3].map((ms) => ({ span: `s${ms}`, holders: [], checkpoint: composeTs(ms, 0) }));
    expect(
      changefeedObstacle(
        'cf',
        withOwner(() => ({ spans })),
      )?.chain,
    ).toEqual([['via.span', 's1', null]]);
  });

  test('waits for a schema change downstream', () => {
    const awaited = [{ on: 'target', server: 'kafka-1', error: null, retryAt: null }] as const;
    const ddl = { verb: 'DROP', table: 't', since: 0, isPostponed: false, awaited };
    expect(
      changefeedObstacle(
        'cf',
        withOwner(() => ({ ddl }), withSink()),
      ),
    ).toMatchObject({ says: ['cause.ddl-running', 'DROP', 't'], who: ['kafka-1'] });
  });

  test('is catching up only if the checkpoint has just moved, or every span is resolved beyond it', () => {
    const stalled = (ctx: CauseSearchContext) => {
      ctx.run.watch.positions.changefeeds.set('cf', {
        checkpoint: composeTs(1, 0),
        resolved: TS_ZERO,
        movedAt: 0,
        stoodUs: [0, 0],
      });
      return causeIn(ctx);
    };
    const CATCHING_UP = 'catching-up (step)';
    expect([
      causeIn(withSpan({ resolved: TS_ZERO })),
      stalled(after()),
      stalled(withSpan({ resolved: TS_ZERO })),
    ]).toEqual([CATCHING_UP, CATCHING_UP, null]);
  });
});

describe('a span', () => {
  const rowsOf = (ms: number) => ({
    sinkRows: 1,
    checkpoint: composeTs(1_000, 0),
    resolved: composeTs(1_000 + ms, 0),
  });

  test.each<[Partial<SpanWaits> | null, string]>([
    [null, 'takeover capture-b'],
    [{ state: 'Preparing' }, 'takeover capture-b'],
    [{ state: 'Stopping' }, 'handover capture-b'],
    [{ state: 'Stopped' }, 'handover capture-b'],
    [{ barrier: 'redo' }, 'redo'],
    [{ barrier: 'syncpoint' }, 'syncpoint'],
    [rowsOf(2_001), 'backlog capture-b'],
  ])('with %j is the cause only if the checkpoint stands at it', (changes, root) => {
    expect([true, false].map((isSlowest) => causeIn(withSpan(changes, isSlowest)))).toEqual([
      `${SECOND} > ${root} (step)`,
      'catching-up (step)',
    ]);
  });

  test.each([rowsOf(2_000), { sinkRows: 0, resolved: TS_MAX }])(
    'has no backlog within two rounds, or without rows: %j',
    (changes) => {
      expect(causeIn(withSpan(changes))).toBe('catching-up (step)');
    },
  );

  test('names a slow target between two requests too, and one that is a little slow as the root of a backlog', () => {
    const slow = (ms: number) => withSink(`slow-link from=capture-b to=kafka-1 addUs=${ms}ms`);
    const sink = [{ on: 'target', server: 'kafka-1', error: null, retryAt: null }] as const;
    expect(causeIn(withSpan({}, true, slow(50)))).toBe(
      `${SECOND} > sink > link-slow capture-b kafka-1 50000 (heal-delay)`,
    );
    expect(causeIn(withSpan({ ...rowsOf(3_000), sink }, true, slow(5)))).toMatch(/link-slow/);
    expect(causeIn(withSpan({}, true, withSink('kill process=kafka-1')))).toBe('catching-up (step)');
  });

  test('that is being prepared names its scan only once the takeover is slow', () => {
    const preparing = (ms: number, state: SpanWaits['state'] = 'Preparing') => {
      const ctx = withSpan({ state, since: CLUSTER_STARTED_AT - ms * MS });
      overrideMethodResult(storeActor(ctx.world.process('store-2')), 'resolverWaits', {
        scanSince: CLUSTER_STARTED_AT,
      });
      return spanPreparationObstacle('cf', 'capture-b', ctx)?.says[0];
    };
    expect([preparing(600), preparing(601), preparing(601, 'Replicating')]).toEqual([
      'cause.takeover',
      'cause.scan',
      undefined,
    ]);
    expect(
      spanPreparationObstacle(
        'cf',
        'capture-b',
        withSpan({ state: 'Preparing' }, true, after('pause process=capture-b')),
      ),
    ).toBeNull();
  });

  test('that still replicates does not wait for the capture that it moves to', () => {
    const moving = (state: SpanWaits['state']) => {
      const ctx = after();
      const own = must(captureOf(ctx, 'capture-a').waits('cf').spans[0], 'span');
      overrideMethodResult(captureOf(ctx, 'capture-a'), 'waits', { spans: [{ ...own, state }] });
      return causeIn(
        withOwner(() => ({ spans: [{ ...own, holders: ['capture-a#1', 'capture-b#1'] }] }), ctx),
      );
    };
    expect([moving('Replicating'), moving('Stopping')]).toEqual([
      'catching-up (step)',
      `${FIRST} > handover capture-a (step)`,
    ]);
  });
});

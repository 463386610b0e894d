import { expect, test } from 'vitest';
import { US_PER_MS as MS, US_PER_S as S } from '../../model/time.ts';
import type { ViewHoldReason } from '../../model/words/streaming.ts';
import type { ViewPosition } from '../streaming/index.ts';
import { formatCause, scriptRunnerFor, tinyScenario } from './testing.ts';
import { viewLagCause } from './view.ts';

const after = scriptRunnerFor(tinyScenario(), S);

/**
 * Builds a materialized view's position. Finding its cause needs only processes, so the test cluster's processes play the streaming
 * cluster's servers.
 */
function viewHeldBy(last: ViewHoldReason | null, more: Partial<ViewPosition> = {}): ViewPosition {
  const view: Partial<ViewPosition> = {
    path: 'mv/v',
    changefeed: 'cf',
    ageUs: 300 * MS,
    process: 'store-2',
    servers: { meta: 'store-1', frontend: 'client-1', storage: 'etcd-1', broker: 'etcd-1' },
    nodes: ['store-2', 'store-3'],
    expiries: () =>
      new Map([
        ['store-2', 7 * S],
        ['store-3', 8 * S],
      ]),
    heldBy: () => (last === null ? [] : [last]),
    channels: () => [['store-2', 'store-2']],
  };
  return { ...view, ...more } as ViewPosition;
}

test('a view that is on time has no cause, and a late one has waited for its age, or for its restart', () => {
  const ctx = after();
  expect(viewLagCause(viewHeldBy(null), ctx)).toBeNull();
  expect(viewLagCause(viewHeldBy(['late.next']), ctx)).toMatchObject({
    chain: [['late.next']],
    says: ['cause.view-checkpoint'],
    sinceMs: 700,
  });
  expect(viewLagCause(viewHeldBy(['late.next'], { ageUs: null }), ctx)?.sinceMs).toBe(0);
  expect(viewLagCause(viewHeldBy(['late.restart', 'actor', 'v', 100 * MS]), ctx)?.sinceMs).toBe(900);
});

test('a node that meta does not hear is dropped after a timeout, if meta runs and reaches another', () => {
  const held = (last: ViewHoldReason, ...script: string[]) =>
    viewLagCause(viewHeldBy(last), after(...script));
  const [DOWN, KILL] = [['late.down', 'store-2'] as const, 'kill process=store-2'];
  expect(held(DOWN, KILL)).toMatchObject({
    chain: [],
    says: ['cause.down', 'store-2'],
    end: 'timeout',
    endsAtMs: 7_000,
  });
  expect(['store-1', 'store-3'].map((other) => held(DOWN, KILL, `kill process=${other}`)?.end)).toEqual([
    'restart',
    'restart',
  ]);
  expect(formatCause(held(['late.paused', 'store-1'], 'pause process=store-1'))).toBe(
    'paused store-1 (resume)',
  );
  expect(held(['late.next'], 'cut-link from=store-2 to=etcd-1')?.end).toBe('heal');
});

test('a view that waits for its changefeed has that one’s cause', () => {
  const ctx = after('kill process=capture-a');
  expect(formatCause(viewLagCause(viewHeldBy(['late.feed', 'cf', 9]), ctx))).toBe(
    'late.feed cf 9 > changefeed cf > owner > down capture-a (lease)',
  );
  ctx.run.schedule.lost = true;
  expect(viewLagCause(viewHeldBy(['late.feed', 'cf', 9]), ctx)?.says).toEqual(['cause.disaster']);
});

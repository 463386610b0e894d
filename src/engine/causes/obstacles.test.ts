import { describe, expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { US_PER_MS as MS } from '../../model/time.ts';
import { OBSTACLE_WEIGHT_US } from './wait-obstacle.ts';
import {
  roundTripObstacle,
  clockObstacle,
  diskObstacle,
  linkObstacle,
  processObstacle,
  refusalObstacle,
  workerObstacle,
} from './obstacles.ts';
import { formatCause, scriptRunnerFor, tinyScenario } from './testing.ts';
import type { TestScript } from './testing.ts';

const FROM = 1_000 * MS;
const changefeeds = [{ id: 'cf', sink: 'kafka://kafka-1:9092/t?protocol=canal-json' }];
const after = scriptRunnerFor(
  tinyScenario({ changefeeds, recovery: { az: 'az-3', stores: 1, replicas: 1 } }),
  FROM,
);

describe('a process', () => {
  test('that is down waits for a restart, and one that is paused to be resumed', () => {
    const ctx = after('kill process=store-1', 'pause process=store-2');
    expect(['store-1', 'store-2', 'store-3'].map((id) => formatCause(processObstacle(id, ctx)))).toEqual([
      'down store-1 (restart)',
      'paused store-2 (resume)',
      null,
    ]);
    expect(processObstacle('store-1', ctx)).toMatchObject({
      who: ['store-1'],
      since: FROM + MS,
      weightUs: OBSTACLE_WEIGHT_US.stop,
    });
  });

  test('of a lost upstream cluster needs a recovery', () => {
    const ctx = after('kill process=store-1', 'kill process=r-pd-1');
    ctx.run.schedule.lost = true;
    expect(['store-1', 'r-pd-1'].map((id) => processObstacle(id, ctx)?.end)).toEqual(['recovery', 'restart']);
  });
});

describe('a link', () => {
  const LINK = 'from=store-1 to=store-2 ways=one';
  const linkAfter = (...script: TestScript) => linkObstacle('store-1', 'store-2', after(...script));

  test('has only the faults of its own direction, but an answer needs both', () => {
    const ctx = after(`cut-link ${LINK}`, 'stall-disk process=store-3');
    const others = [
      linkObstacle('store-2', 'store-1', ctx),
      linkObstacle('store-1', 'store-3', ctx),
      linkObstacle('store-3', 'store-2', ctx),
    ];
    expect(others).toEqual([null, null, null]);
    expect(formatCause(roundTripObstacle('store-2', 'store-1', ctx))).toBe('link-cut store-1 store-2 (heal)');
  });

  test('from a process to itself is never in the way', () => {
    expect(roundTripObstacle('store-2', 'store-2', after('slow-link from=az:az-2 to=store-2'))).toBeNull();
  });

  test('that is slow weighs four times its delay, and nothing below 5 ms', () => {
    expect(linkAfter(`slow-link ${LINK} addUs=5ms`)).toMatchObject({
      says: ['cause.link-slow', 'store-1', 'store-2', 5 * MS],
      weightUs: 20 * MS,
      end: 'heal-delay',
    });
    expect(linkAfter(`slow-link ${LINK} addUs=4ms`)).toBeNull();
  });

  test('that loses 5 % of its messages weighs a second', () => {
    expect(linkAfter(`lossy-link ${LINK} lossPpm=50000`)).toMatchObject({
      says: ['cause.link-lossy', 'store-1', 'store-2'],
      weightUs: 1_000 * MS,
    });
  });

  test('into or out of a zone that is cut off names the process in that zone', () => {
    const ctx = after('slow-disk process=store-3', 'partition-az az=az-2');
    for (const found of [linkObstacle('store-1', 'store-2', ctx), linkObstacle('store-2', 'store-1', ctx)])
      expect(found).toMatchObject({ says: ['cause.zone-cut-off', 'az-2', 'store-2'], who: ['store-2'] });
  });

  /** Returns the obstacle on a link after `changes` were made directly to its connection's state. */
  function linkWith(changes: object, ...script: TestScript) {
    const ctx = after(...script);
    Object.assign(must(ctx.world.process('store-1').out.get('store-2'), 'connection'), changes);
    return formatCause(linkObstacle('store-1', 'store-2', ctx));
  }

  test.each(['dead', 'half-open'])(
    'with a %s connection waits for a timeout, unless losses have broken it',
    (state) => {
      expect(linkWith({ state })).toBe('connection store-1 store-2 (timeout)');
      expect(linkWith({ state }, `lossy-link ${LINK}`)).toBe('link-lossy store-1 store-2 (heal-delay)');
    },
  );

  test('with a closed connection is reconnecting while messages wait for it', () => {
    expect([[], [{}]].map((backlog) => linkWith({ state: 'closed', backlog }))).toEqual([
      null,
      'reconnecting store-1 store-2 (retry)',
    ]);
  });

  test('without a fault is in the way while delayed messages are still on it', () => {
    const delayed = [{ lastDueAt: FROM + 50 * MS }, { lastDueAt: FROM + 51 * MS }, { backlog: [{}] }];
    const inTransit = 'in-transit store-1 store-2 (step)';
    expect(delayed.map((changes) => linkWith(changes))).toEqual([null, inTransit, inTransit]);
  });
});

test('a disk is stalled or slow by its own faults, of which the heaviest counts', () => {
  const ctx = after(
    'slow-disk process=store-1',
    'stall-disk process=store-1',
    'slow-disk process=store-2 addUs=30ms',
  );
  expect(formatCause(diskObstacle('store-1', ctx))).toBe('disk-stalled store-1 (heal)');
  expect(diskObstacle('store-2', ctx)).toMatchObject({
    says: ['cause.disk-slow', 'store-2', 30 * MS],
    weightUs: 120 * MS,
  });
  expect(diskObstacle('store-3', ctx)).toBeNull();
});

describe('a worker', () => {
  test('is stalled for one lane of one store, and for all Regions or one', () => {
    const ctx = after(
      'stall-lane process=store-1 lane=cdc',
      'stall-lane process=store-2 lane=apply region=1',
    );
    expect(
      [workerObstacle('store-1', 'cdc', 2, ctx), workerObstacle('store-2', 'apply', 1, ctx)].map(formatCause),
    ).toEqual(['worker-stalled store-1 cdc (heal)', 'worker-stalled store-2 apply (heal)']);
    const others = [
      workerObstacle('store-1', 'apply', 1, ctx),
      workerObstacle('store-2', 'apply', 2, ctx),
      workerObstacle('store-3', 'cdc', 1, ctx),
    ];
    expect(others).toEqual([null, null, null]);
  });

  test('that only waits for a sick disk names the disk', () => {
    const ctx = after(
      'stall-disk process=store-1 io=all',
      'slow-disk process=store-2 io=all',
      'stall-disk process=store-2',
    );
    expect(formatCause(workerObstacle('store-1', 'apply', 1, ctx))).toBe('disk-stalled store-1 (heal)');
    expect(workerObstacle('store-2', 'apply', 1, ctx)).toMatchObject({
      says: ['cause.disk-slow', 'store-2', 20 * MS],
      weightUs: 80 * MS,
    });
  });
});

test('a wrong clock weighs its error, but less than any step of a recovery', () => {
  const ctx = after('clock-skew process=pd-1 offsetUs=-50ms', 'clock-skew process=store-1 offsetUs=9s');
  expect(clockObstacle('pd-1', ctx)).toMatchObject({
    says: ['cause.clock', 'pd-1'],
    weightUs: 50 * MS,
    since: FROM + MS,
  });
  expect([clockObstacle('store-1', ctx)?.weightUs, clockObstacle('store-2', ctx)]).toEqual([200 * MS, null]);
});

test('a target’s error lasts until its fault is healed only if all writes get it', () => {
  const refusal = (server: string, ...script: TestScript) =>
    refusalObstacle(server, 'Full', 99, after(...script));
  const retried = { says: ['cause.refused', 'kafka-1', 'Full'], end: 'retry', endsAt: 99 };
  expect(refusal('kafka-1', 'target-error process=kafka-1')).toMatchObject({
    weightUs: OBSTACLE_WEIGHT_US.stop,
    end: 'heal',
  });
  expect(refusal('kafka-1', 'target-error process=kafka-1 percent=50')).toMatchObject({
    ...retried,
    weightUs: 2 * OBSTACLE_WEIGHT_US.step,
  });
  expect(refusal('kafka-1', 'stall-disk process=kafka-1')).toMatchObject({ ...retried, fault: null });
  expect(refusal('s3', 'target-error process=kafka-1').fault).toBeNull();
});

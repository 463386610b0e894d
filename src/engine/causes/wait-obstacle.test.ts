import { expect, test } from 'vitest';
import {
  causeOfObstacle,
  withExpectedRecovery,
  createObstacle,
  worstObstacle,
  keepIfLateOrBlocking,
  mildestObstacle,
  allMembersObstacle,
  majorityObstacle,
  prependCauseLink,
  OBSTACLE_WEIGHT_US,
  routineWorkObstacle,
} from './wait-obstacle.ts';
import type { MaybeObstacle } from './wait-obstacle.ts';

const stop = { weightUs: OBSTACLE_WEIGHT_US.stop };
const down = (id: string, since: number) =>
  createObstacle(['cause.down', id], [id], { ...stop, since, end: 'restart' });
const paused = (id: string, since: number) =>
  createObstacle(['cause.paused', id], [id], { ...stop, since, end: 'resume' });
const cut = (id: string, since: number) =>
  createObstacle(['cause.zone-cut-off', 'az-2', id], [id], { ...stop, since, end: 'heal', fault: 'f' });

const lost = (...members: MaybeObstacle[]) =>
  majorityObstacle(
    members,
    (each) => each,
    (some) => 2 * some.length > members.length,
  );

test('one failure among three takes no majority', () => {
  expect(lost(null, null, down('c', 1))).toBeNull();
});

test('two failures are named oldest first, with the repair of the newer one', () => {
  expect(lost(null, cut('b', 1), down('c', 2))).toMatchObject({
    says: ['cause.several', [cut('b', 1).says, down('c', 2).says]],
    who: ['c', 'b'],
    end: 'restart',
    since: 2,
  });
});

test('processes that are down are one root, and so is one fault', () => {
  expect(lost(null, down('b', 1), down('c', 2))?.says).toEqual(['cause.down', 'b, c']);
  expect(lost(null, null, down('c', 1), down('d', 2), paused('e', 3))?.says).toEqual([
    'cause.several',
    [down('c, d', 2).says, paused('e', 3).says],
  ]);
  expect(lost(null, null, cut('c', 1), cut('d', 1), down('e', 2))?.says).toEqual([
    'cause.several',
    [cut('c', 1).says, down('e', 2).says],
  ]);
});

test('a failure that takes the majority by itself stands alone', () => {
  expect(lost(null, cut('a', 2), cut('a', 2), cut('a', 2), down('e', 1))?.says).toEqual(cut('a', 2).says);
});

test('what only delays a member is not joined with a failure', () => {
  const slow = createObstacle(['cause.disk-slow', 'b', 50_000], ['b'], { fault: 'f', end: 'heal-delay' });
  expect(lost(null, slow, down('c', 1))).toBe(slow);
});

test('where any one member would do, all failures are named', () => {
  expect(allMembersObstacle([paused('a', 2), down('b', 1)])?.says).toEqual([
    'cause.several',
    [down('b', 1).says, paused('a', 2).says],
  ]);
});

test('failures that began together are named in the order of their words', () => {
  expect(allMembersObstacle([paused('a', 1), down('b', 1)])?.says).toEqual([
    'cause.several',
    [down('b', 1).says, paused('a', 1).says],
  ]);
});

test('processes that are down together are so since the last of them went down', () => {
  expect(allMembersObstacle([down('b', 5), down('a', 3)])).toMatchObject({
    says: ['cause.down', 'a, b'],
    who: ['a', 'b'],
    since: 5,
  });
});

test('a stop that ends by itself is not joined with a failure', () => {
  const reconnecting = createObstacle(['cause.reconnecting', 'a', 'b'], [], { ...stop, end: 'retry' });
  expect(lost(null, reconnecting, down('c', 1))).toBe(reconnecting);
});

const WORK = routineWorkObstacle(['cause.catching-up'], []);
const STEP = createObstacle(['cause.no-owner'], []);

test('a stop outweighs a step, a step ordinary work, and that nothing', () => {
  expect([
    worstObstacle(null, WORK, down('a', 1), STEP),
    worstObstacle(WORK, STEP, null),
    worstObstacle(),
  ]).toEqual([down('a', 1), STEP, null]);
  expect([
    mildestObstacle([STEP, WORK, down('a', 1)]),
    mildestObstacle([STEP, null]),
    mildestObstacle([]),
  ]).toEqual([WORK, null, null]);
});

test('of two stops, one that needs a person counts, and then the older one', () => {
  expect(worstObstacle(withExpectedRecovery('election', down('a', 1)), down('b', 2))).toEqual(down('b', 2));
  expect(worstObstacle(down('a', 2), down('b', 1), down('c', 3))).toEqual(down('b', 1));
});

test('of two steps the first counts, whatever their ages', () => {
  expect(worstObstacle({ ...STEP, since: 2 }, { ...STEP, since: 1 })?.since).toBe(2);
});

test('on a path that is not late, only a stop counts', () => {
  expect([
    keepIfLateOrBlocking(false, STEP),
    keepIfLateOrBlocking(true, STEP),
    keepIfLateOrBlocking(false, down('a', 1)),
  ]).toEqual([null, STEP, down('a', 1)]);
});

test('a timer ends only a stop', () => {
  expect([withExpectedRecovery('lease', STEP, 9), withExpectedRecovery('lease', null)]).toEqual([STEP, null]);
});

test('a cause has its chain from the outside in, and its times in ms', () => {
  const found = prependCauseLink(
    ['via.owner'],
    prependCauseLink(['via.etcd'], withExpectedRecovery('lease', down('a', 2_000), 9_000)),
  );
  expect(causeOfObstacle(found, 5_000)).toMatchObject({
    chain: [['via.owner'], ['via.etcd']],
    sinceMs: 2,
    end: 'lease',
    endsAtMs: 9,
  });
});

test('where nothing is found, the cause is unknown since the wait began', () => {
  expect(causeOfObstacle(prependCauseLink(['via.pd'], null), 5_000)).toMatchObject({
    says: ['cause.unknown'],
    end: 'unknown',
    sinceMs: 5,
    endsAtMs: null,
  });
});

import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { US_PER_MS as MS, US_PER_S as S } from '../../model/time.ts';
import { totalDurationOf } from '../../model/waterfall.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { commandAt, engineCoreAdvancedTo, NO_CHANGEFEED, tinyScenario } from '../causes/testing.ts';
import { WriteReplay } from './replay.ts';

const AT = 300 * MS;
const PUT = 'put key=a value=v';

/** Replays the first write from `AT` on. The script's lines have their times in ms. */
function replayOf(script: readonly (readonly [number, string])[], more: Partial<ScenarioDoc> = {}) {
  const commands = script.map(([ms, line]) => commandAt(ms * MS, line));
  const core = engineCoreAdvancedTo({ ...tinyScenario(NO_CHANGEFEED), commands, ...more }, S);
  const write = must(
    core.journal(AT, S).writes.find(({ at }) => at >= AT),
    'write',
  );
  return { core, write, replay: new WriteReplay(core, write) };
}

function waterfallOf(...args: Parameters<typeof replayOf>) {
  const { write, replay } = replayOf(...args);
  while (!replay.advance(S, 20));
  return { write, ...must(replay.waterfall, 'waterfall') };
}

test('a healthy put is a request, Raft and a reply, which add up to its latency', () => {
  const { write, rows, ...waterfall } = waterfallOf([
    [100, PUT],
    [300, PUT],
    [300, 'put key=z value=v'],
  ]);
  expect(waterfall).toMatchObject({
    key: 'a',
    at: AT,
    to: write.until,
    ending: 'acked',
    retries: 0,
    obstacle: null,
  });
  expect(rows.map(({ phase, bars, stores }) => [phase, bars.map(({ is }) => is), stores])).toEqual(
    ['request', 'raft', 'reply'].map((wait) => [null, [wait], ['store-1']]),
  );
  expect(totalDurationOf(rows.flatMap(({ bars }) => bars))).toBe(waterfall.to - AT);
});

test('an obstacle lasts from when it is met until it is gone, within a hundredth of the write’s age', () => {
  const { obstacle } = waterfallOf([
    [100, PUT],
    [200, 'pause process=store-1'],
    [300, PUT],
    [700, 'resume process=store-1'],
  ]);
  expect(obstacle?.says).toEqual(['cause.paused', 'store-1']);
  expect(obstacle?.us).toBeCloseTo(400 * MS, -4);
});

test('an obstacle that is replaced within one wait ends there', () => {
  const { obstacle } = waterfallOf([
    [100, PUT],
    [200, 'stall-lane process=store-1 lane=storage'],
    [300, PUT],
    [400, 'pause process=client-1'],
  ]);
  expect(obstacle?.says).toEqual(['cause.paused', 'client-1']);
  expect(obstacle?.us).toBeCloseTo(600 * MS, -4);
});

test('a write that still waits is replayed up to the moment that is asked for', () => {
  const { replay } = replayOf([
    [200, 'pause process=store-1'],
    [300, PUT],
  ]);
  expect([replay.advance(500 * MS, 1), replay.advance(500 * MS, Infinity)]).toEqual([false, true]);
  expect(replay.waterfall).toMatchObject({ to: 500 * MS, ending: null });
});

test('an attempt at a former leader is a retry, and its backoff is no obstacle', () => {
  const { retries, rows, obstacle } = waterfallOf([
    [100, PUT],
    [200, 'transferLeader region=1 store=3'],
    [300, PUT],
  ]);
  expect([retries, obstacle]).toEqual([1, null]);
  expect([rows[0]?.stores, rows[0]?.error === null, rows.at(-1)?.stores]).toEqual([
    ['store-1'],
    false,
    ['store-3'],
  ]);
});

test('a transaction has its phases', () => {
  const { workload } = tinyScenario(
    {},
    { workload: [{ kind: 'bank', id: 'bank', threads: 1, accounts: 2, sumPercent: 0, thinkUs: '200ms' }] },
  );
  const { rows } = waterfallOf([], { workload });
  expect(rows.map(({ phase }) => phase)).toEqual(['start-ts', 'read', 'prewrite', 'commit-ts', 'commit']);
});

test('a write that the run does not have has no waterfall', () => {
  const { core, write } = replayOf([[300, PUT]]);
  const replay = new WriteReplay(core, { ...write, at: AT - 1 });
  expect([replay.advance(S, 20), replay.waterfall]).toEqual([true, null]);
});

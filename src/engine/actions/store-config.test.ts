// @module-tag long

import { describe, expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { US_PER_S } from '../../model/time.ts';
import { parseAction } from '../../scenario/actions/parse-action.ts';
import { changedScenario } from '../outcome/testing.ts';
import { QueryableTestRun } from '../recovery/testing.ts';
import { engineOf, refusalText, storyOf } from '../testing.ts';

function play(story: string, seconds: number, script: readonly string[], set: readonly string[] = []) {
  const scenario = storyOf(story, { commands: [], stopWhenDrained: false, untilUs: 60 * US_PER_S });
  // Two changefeeds must not write the same keys to one target.
  const sinks = story === 'two-feeds' ? [0, 1].map((i) => `cluster.changefeeds.${i}.sink=blackhole://`) : [];
  const run = new QueryableTestRun(changedScenario(scenario, script, [...sinks, ...set]), seconds);
  expect([...run.engine.refusals, ...run.violated]).toEqual([]);
  return run;
}

const secondsOf = (records: readonly { at: number }[]) => records.map(({ at }) => at / US_PER_S);
const first = (records: readonly { at: number }[]) => must(secondsOf(records)[0], 'a record');

describe('an incremental scan under way', () => {
  const scansEnd = (...script: string[]) =>
    secondsOf(play('two-feeds', 8.5, script, ['workload.endAtUs=2200ms']).all('cdc.initialized'));
  const LIMIT = 'storeConfig name=cdc.incremental-scan-speed-limit';

  test('reads what is left at the new speed', () => {
    const untouched = scansEnd();
    expect(untouched).toHaveLength(2);
    for (const [bytesPerS, factor] of [
      ['24000', 1 / 4],
      ['4000', 1.5],
      ['0', 0],
    ] as const) {
      const ends = scansEnd(`3s ${LIMIT} value=${bytesPerS}`);
      for (const [i, end] of untouched.entries()) expect(ends[i]).toBeCloseTo(3 + (end - 3) * factor, 3);
    }
    const [, last = 0] = scansEnd(`3s ${LIMIT} value=1`, `4s ${LIMIT} value=6000`);
    expect(last).toBeCloseTo(must(untouched[1], 'an end') + 1, 2);
  });

  test('keeps its place in the queue when the concurrency is raised, and only later scans gain', () => {
    const snapshotsAt = (...script: string[]) =>
      secondsOf(
        play('late-feed', 3, script)
          .all('cdc.snapshot-taken')
          .filter(({ store }) => store === 1),
      );
    const raise = 'storeConfig name=cdc.incremental-scan-concurrency value=6';
    const untouched = snapshotsAt();
    expect(must(untouched[1], 'a second scan')).toBeGreaterThan(2);
    expect(snapshotsAt(`1.8s ${raise}`)).toEqual(untouched);
    expect(snapshotsAt(`1s ${raise}`)[1]).toBeCloseTo(must(untouched[0], 'a first scan'), 2);
  });
});

describe('a snapshot under way', () => {
  const LIMIT = 'storeConfig name=server.snap-io-max-bytes-per-sec';
  const region = (leader: number) => ({ voters: [1, 2, 3], leader, mib: 8 });
  const SET = [
    'workload=[]',
    'cluster.changefeeds=[]',
    'cluster.stores=[{"az":"az-1"},{"az":"az-2"},{"az":"az-3"},{"az":"az-1"}]',
    'cluster.splitKeys=["m"]',
    `cluster.regions=${JSON.stringify([region(1), region(2)])}`,
    `config.store.snapshotBytesPerS=${2 * 1_048_576}`,
  ];
  const applied = (...script: string[]) =>
    secondsOf(
      play('two-feeds', 12, ['1s addPeer region=1 store=4', '1s addPeer region=2 store=4', ...script], SET)
        .all('raft.snapshot-applied')
        .filter(({ store }) => store === 4),
    );

  test('is sent, and written by its receiver, at the new speed', () => {
    // Two senders each take 4 s at 2 MiB/s, in parallel. The receiver then needs another 4 s to write the second snapshot.
    const [one = 0, two = 0] = applied();
    expect(two - one).toBeCloseTo(4, 1);
    expect(applied(`3s ${LIMIT} value=8MiB`)[0]).toBeCloseTo(3 + (one - 3) / 4, 1);
    expect(applied(`7s ${LIMIT} value=8MiB store=4`)[1]).toBeCloseTo(7 + (two - 7) / 4, 1);
    expect(applied(`7s ${LIMIT} value=1MiB store=4`)[1]).toBeCloseTo(7 + (two - 7) * 2, 1);
  });
});

test('a change outlives a restart; a store that is down, frozen or added later misses it', () => {
  const run = play('two-feeds', 2, [
    '0.5s kill process=store-2',
    '0.5s pause process=store-3',
    '0.6s storeConfig name=cdc.min-ts-interval value=1s',
    '0.7s restart process=store-2',
    '0.7s resume process=store-3',
    '0.8s kill process=store-1',
    '0.9s restart process=store-1',
    '1s addStore az=az-1',
  ]);
  const stores = run.engine.frame().stores.filter(({ cluster }) => cluster === 'upstream');
  expect(stores.map(({ changedOptions }) => changedOptions)).toEqual([
    { 'cdc.min-ts-interval': US_PER_S },
    undefined,
    undefined,
    undefined,
  ]);
  expect(run.all('command.applied')[2]?.says).toEqual([
    'do.set-store-option',
    'cdc.min-ts-interval',
    '1s',
    null,
    [2, 3],
  ]);
  expect(run.engine.act({ do: 'storeConfig', name: 'cdc.min-ts-interval', value: '2s' }).ok).toBe(true);
  run.engine.advance(2.1 * US_PER_S);
  expect(run.all('store.configured').map(({ was }) => was)).toEqual([
    200_000,
    US_PER_S,
    200_000,
    200_000,
    200_000,
  ]);
});

test('a bad value, an unknown store and a store that is down are refused', () => {
  const { engine } = play('two-feeds', 1, ['0.5s kill process=store-2']);
  const why = (fields: string) => {
    const action = parseAction(`storeConfig name=cdc.min-ts-interval ${fields}`);
    return action.ok ? refusalText(engine.impossible(action.value)) : action.error;
  };
  expect(why('value=200')).toBe(
    'cdc.min-ts-interval cannot be "200": expected a value with its unit, from 1ms to 60m',
  );
  expect(why('value=1s store=9')).toMatch(/no store 9/);
  expect(why('value=1s store=2')).toMatch(/store-2 is down/);
});

test('a longer min-ts-interval paces the rounds, and its wait is no cause, also just after it is shortened again', () => {
  const set = 'storeConfig name=cdc.min-ts-interval value=';
  const story = storyOf('late-feed', { commands: [], stopWhenDrained: false, untilUs: 20 * US_PER_S });
  const engine = engineOf(
    changedScenario(
      story,
      [`4s ${set}3s`, `13.5s ${set}200ms`],
      ['config.cdc.scanBytesPerS=1000000', 'workload.endAtUs=20s', 'workload.thinkUs=400ms'],
    ),
  );
  const rounds = new Set<number>();
  engine.observe({
    onRecord: ({ at, event }) => {
      if (event.kind === 'cdc.resolved' && at > 4.5 * US_PER_S && at < 16.5 * US_PER_S)
        rounds.add(Math.floor(at / US_PER_S));
    },
  });
  const seen = new Set<string>();
  for (let at = 4; at <= 20; at += 0.25) {
    engine.advance(at * US_PER_S);
    const { outcome } = engine.frame();
    seen.add(outcome.result);
    for (const { state } of outcome.delivery) seen.add(state);
  }
  expect([...rounds]).toEqual([7, 10, 13, 16]);
  expect([...seen]).toEqual(['ok', 'following']);
  expect(engine.journal(4 * US_PER_S, 20 * US_PER_S).costs).toEqual([]);
});

test('a lock wait that begins after a change times out by the new value', () => {
  const script = [
    '1s txnBegin txn=a',
    '1s txnBegin txn=b',
    '1.1s txnUpdate txn=a account=1',
    '1.2s storeConfig name=pessimistic-txn.wait-for-lock-timeout value=400ms',
    '1.3s txnUpdate txn=b account=1',
  ];
  const waits = play('txn-deadlock', 2, script).all('txn.waits');
  expect(first(waits.slice(1)) - first(waits)).toBeCloseTo(0.4, 1);
});

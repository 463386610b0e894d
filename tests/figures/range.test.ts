// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { changedScenario } from '../../src/engine/outcome/testing.ts';
import { storyOf } from '../../src/engine/testing.ts';
import { expectTrueRange, recorded } from './ranges.ts';

/** Ranges that the random ones of `recounted.test.ts` do not meet. */

const [MS, S] = [1_000, 1_000_000];

test('a range before the first write is empty, and one in an outage has only writes that wait or fail', () => {
  const script = ['2s kill process=store-2', '2s kill process=store-3'];
  const run = recorded(
    changedScenario(storyOf('a-store-dies', { commands: [], untilUs: 60 * S }), script, [
      'workload[0].endAtUs=60s',
    ]),
  );
  run.engine.advance(50 * S, Infinity, true);
  expect(expectTrueRange(run, { from: MS, to: 2 * MS })).toMatchObject({ latencyCount: 0, writeP99Ms: null });
  const waits = expectTrueRange(run, { from: 3 * S, to: 4 * S });
  expect([waits.answered, waits.waiting > 0, (waits.writeP50Ms ?? 0) > 1_000]).toEqual([0, true, true]);
  expect(expectTrueRange(run, { from: 3 * S, to: 50 * S }).failed).toBeGreaterThan(0);
});

test('a range that is older than the kept writes and records is exact, and the log finds its lines', () => {
  const cluster = { azs: [{ id: 'az-1', name: 'Hall' }], stores: [{ az: 'az-1' }], replicas: 1 };
  const bare = storyOf('one-write', { commands: [], beats: [], untilUs: 60 * S });
  const [load] = storyOf('a-store-dies').workload;
  const run = recorded({
    ...changedScenario(
      { ...bare, workload: [must(load, 'a load')] },
      [],
      ['workload.threads=64', 'workload.thinkUs=0'],
    ),
    cluster: { ...bare.cluster, ...cluster, captures: [], changefeeds: [] },
  });
  const { engine, records } = run;
  while (engine.journal(engine.at, engine.at).keptFrom === 0)
    engine.advance(engine.at + S / 10, Infinity, true);
  const { keptFrom } = engine.journal(engine.at, engine.at);
  const range = { from: keptFrom - 30 * MS, to: keptFrom - 20 * MS };
  expect(expectTrueRange(run, range).answered).toBeGreaterThan(50);

  const filter = {
    since: range.from,
    before: range.to,
    limit: 10_000,
    region: null,
    process: null,
    text: '',
  };
  const found = engine.search({ ...filter, kinds: ['client.acked'] });
  const acked = records.filter(
    ({ at, event }) => event.kind === 'client.acked' && range.from <= at && at <= range.to,
  );
  expect(found).toEqual({ records: acked, matched: acked.length, oldestKept: 0 });
});

import { env } from 'node:process';
import { describe, expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { Rng } from '../../src/base/rng.ts';
import type { EngineCore } from '../../src/engine/core.ts';
import { performClickedAction } from '../../src/engine/free-play.ts';
import { changedScenario } from '../../src/engine/outcome/testing.ts';
import { storyOf } from '../../src/engine/testing.ts';
import type { Action } from '../../src/model/command.ts';
import type { TimeRange } from '../../src/model/range.ts';
import type { TraceRecord } from '../../src/model/trace.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { withTimers } from '../../src/scenario/document/with-timers.ts';
import { engineOf, verbClicks } from './moment.ts';
import { recountWorstLagUs } from './recount.ts';

/** Holds the figures of a range against a recount of the run's records, which shares no code with the engine's. */

const [MS, S] = [1_000, 1_000_000];
/** `RANGES=50 npx vitest run tests/figures/range.test.ts` draws more runs. */
const SEEDS = Array.from({ length: Number(env['RANGES'] ?? 3) }, (_, i) => i + 1);
const FAULTS: readonly Action[][] = [
  [{ do: 'kill', process: 'store-1' }],
  [{ do: 'pause', process: 'store-2' }],
  [{ do: 'fault', id: 'cut', fault: 'partition-az', with: { az: 'az-2' } }],
];
const KINDS = /^(client\.|raw\.proposed|raft\.applied|changefeed\.checkpoint)/;

function recorded(scenario: ScenarioDoc) {
  const engine = engineOf(scenario);
  const records: TraceRecord[] = [];
  engine.onRecord = (record) => void (KINDS.test(record.event.kind) && records.push(record));
  return { engine, records };
}

function percentile(values: readonly number[], percent: number): number | null {
  const us = values.toSorted((a, b) => a - b)[Math.ceil((values.length * percent) / 100) - 1];
  return us === undefined ? null : us / MS;
}

/** Of the records up to the range's end. */
function recountWrites(records: readonly TraceRecord[], { from, to }: TimeRange, waitsUs: number) {
  const open = new Map<number, number>();
  const found = { answered: 0, failed: 0, latencies: [] as number[] };
  for (const { at, event } of records) {
    if (event.kind === 'client.invoked' && event.op !== 'get') open.set(event.request, at);
    if (event.kind !== 'client.acked' && event.kind !== 'client.failed' && event.kind !== 'client.unknown')
      continue;
    const since = open.get(event.request);
    open.delete(event.request);
    if (since === undefined || at < from) continue;
    found[event.kind === 'client.acked' ? 'answered' : 'failed']++;
    if (event.kind === 'client.acked' || at - since > waitsUs) found.latencies.push(at - since);
  }
  const ages = [...open.values()].map((since) => to - since).filter((us) => us > waitsUs);
  return { ...found, waiting: ages.length, latencies: [...found.latencies, ...ages] };
}

/** For each change that arrived from `from` on, the time from its first apply upstream to its first apply downstream. */
function recountChanges(records: readonly TraceRecord[], from: number): number[] {
  const proposed = new Map<string, { isCopy: boolean; ts: number }[]>();
  const appliedAt = new Map<number, number>();
  const latencies: number[] = [];
  for (const { at, event } of records) {
    if (event.kind === 'raw.proposed') {
      const [entry, isCopy] = [`${event.region} ${event.index} ${event.term}`, event.cluster !== 'upstream'];
      proposed.set(entry, [
        ...(proposed.get(entry) ?? []),
        { isCopy, ts: isCopy ? event.sourceTs : event.ts },
      ]);
    }
    if (event.kind !== 'raft.applied') continue;
    for (const entry of event.terms.map((term, i) => `${event.region} ${event.from + i} ${term}`)) {
      for (const { isCopy, ts } of proposed.get(entry) ?? []) {
        const since = appliedAt.get(ts);
        if (!isCopy) appliedAt.set(ts, at);
        else if (appliedAt.delete(ts) && since !== undefined && at >= from) latencies.push(at - since);
      }
      proposed.delete(entry);
    }
  }
  return latencies;
}

/** A percentile may be off by a bin of its sketch. */
const about = (ms: number | null) =>
  ms === null ? null : expect.toSatisfy((value: number) => Math.abs(value - ms) <= ms / 100, `about ${ms}`);

function expectTrue(
  { engine, records: all }: { engine: EngineCore; records: TraceRecord[] },
  range: TimeRange,
) {
  const { from, to } = range;
  const records = all.filter(({ at }) => at <= to);
  const { answered, failed, waiting, latencies } = recountWrites(
    records,
    range,
    engine.journal(to, to).waitsUs,
  );
  const changes = recountChanges(records, from);
  const figures = engine.measureRange(range);
  expect(figures, `${from} to ${to}`).toMatchObject({
    ...{ from, to, answered, failed, waiting, isExact: true },
    writesPerS: (answered * S) / (to - from),
    latencyCount: latencies.length,
    writeP50Ms: about(percentile(latencies, 50)),
    writeP99Ms: about(percentile(latencies, 99)),
    cdcCount: changes.length,
    cdcP99Ms: about(percentile(changes, 99)),
  });
  const [changefeed] = engine.doc.cluster.changefeeds;
  if (changefeed === undefined) return figures;
  const worstUs = recountWorstLagUs(records, changefeed.id, from, to);
  // PD's clock is off by a millisecond or so.
  expect(Math.abs(must(figures.worstLagMs, 'a lag') * MS - worstUs), `${from} to ${to}`).toBeLessThan(5 * MS);
  return figures;
}

describe.each([
  ['fast', storyOf('a-store-dies'), S],
  ['production', withTimers(storyOf('a-store-dies'), 'real'), 3 * S],
])('on %s timers', (_, story, unitUs) => {
  test.each(SEEDS)('random ranges of a run with random clicks agree with its trace (seed %i)', (seed) => {
    const rng = Rng.fromSeed(seed);
    const run = recorded({ ...story, seed });
    const { engine } = run;
    // By then the first changes have arrived downstream.
    engine.advance(3 * unitUs, Infinity, true);
    for (let clicks = 0; clicks < 3; clicks++) {
      engine.advance(engine.at + rng.between(unitUs / 2, 2 * unitUs), Infinity, true);
      const offered = [...verbClicks(engine), ...FAULTS];
      for (const action of offered[rng.below(offered.length)] ?? [])
        performClickedAction(engine, action, { keeps: 'nothing', continues: 'always' });
    }
    engine.advance(engine.at + 2 * unitUs, Infinity, true);
    const ranges = Array.from({ length: 25 }, () => {
      const from = rng.between(MS, engine.at - MS);
      return { from, to: Math.min(engine.at, from + rng.between(MS, 3 * unitUs)) };
    });
    const measured = ranges.map((range) => expectTrue(run, range));
    expect(Math.max(...measured.map(({ cdcCount }) => cdcCount))).toBeGreaterThan(0);
    // The same after a seek, where the run stands at the range's end.
    const range = must(ranges[0], 'a range');
    engine.seek(range.to);
    expect(expectTrue(run, range)).toEqual(measured[0]);
  });
});

test('a range before the first write is empty, and one in an outage has only writes that wait or fail', () => {
  const script = ['2s kill process=store-2', '2s kill process=store-3'];
  const run = recorded(
    changedScenario(storyOf('a-store-dies', { commands: [], untilUs: 60 * S }), script, [
      'workload[0].endAtUs=60s',
    ]),
  );
  run.engine.advance(50 * S, Infinity, true);
  expect(expectTrue(run, { from: MS, to: 2 * MS })).toMatchObject({ latencyCount: 0, writeP99Ms: null });
  const waits = expectTrue(run, { from: 3 * S, to: 4 * S });
  expect([waits.answered, waits.waiting > 0, (waits.writeP50Ms ?? 0) > 1_000]).toEqual([0, true, true]);
  expect(expectTrue(run, { from: 3 * S, to: 50 * S }).failed).toBeGreaterThan(0);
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
  expect(expectTrue(run, range).answered).toBeGreaterThan(50);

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

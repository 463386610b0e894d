import { describe, expect, test } from 'vitest';
import type { WriteResultKind } from '../../model/request.ts';
import { US_PER_MS as MS, US_PER_S as S } from '../../model/time.ts';
import type { Ts } from '../../model/ts.ts';
import { withTimers } from '../../scenario/document/with-timers.ts';
import {
  commandAt,
  engineCoreAdvancedTo,
  NO_CHANGEFEED,
  scriptRunnerFor,
  tinyScenario,
} from '../causes/testing.ts';
import { CheckpointAgeLog } from '../figures/age-log.ts';
import { RunMeter } from '../figures/meter.ts';
import type { WriteEvent } from '../outcome/service.ts';
import { WriteAndLagJournal } from './journal.ts';
import { fakeTraceRecord } from './testing.ts';

const atStart = scriptRunnerFor(tinyScenario(NO_CHANGEFEED), 0);

/** A write's start and latency in µs, and how it ended; null while it is under way. */
type Write = readonly [at: number, us: number, how?: WriteResultKind | null];

/** Builds a journal with these writes, whose request ids count from 0. A write counts as waiting from 50 ms on. */
function journalOf(writes: readonly Write[] = []) {
  const { run } = atStart();
  const journal = new WriteAndLagJournal(50 * MS, new RunMeter(run));
  const tell = (event: WriteEvent) => [journal, journal.meter].forEach((each) => each.onWrite(event));
  let n = 0;
  for (const [request, [at, tookUs, how = 'acked']] of writes.entries()) {
    tell({ is: 'began', n: n++, at, request, op: 'put', key: 'a' });
    if (how !== null) tell({ is: 'ended', n: n++, at: at + tookUs, request, how, tookUs });
  }
  return {
    run,
    journal,
    window: (from: number, to: number, shownFrom?: number) => journal.window(run, from, to, shownFrom),
  };
}

const evenly = (count: number, everyUs: number, us: number) =>
  Array.from({ length: count }, (_, i): Write => [i * everyUs, us]);

describe('the slowest write', () => {
  const slowest = (to: number, ...writes: Write[]) => journalOf(writes).journal.slowestWrite(0, to)?.request;

  test('is the answered one that took longest', () => {
    expect([slowest(S, [0, 3], [10, 9], [20, 4]), slowest(S)]).toEqual([1, undefined]);
  });

  test('can be one that has failed or is under way, but only if it has waited', () => {
    expect([40 * MS, 60 * MS].map((us) => slowest(S, [0, 3], [10, us, 'failed']))).toEqual([0, 1]);
    expect([40 * MS, 60 * MS].map((to) => slowest(to, [0, 3], [10, 0, null]))).toEqual([0, 1]);
    expect(slowest(40 * MS, [0, 3], [10, S])).toBe(0);
  });

  test('is found after the log has dropped it', () => {
    const { journal } = journalOf([[0, S], ...evenly(25_000, MS, MS).map(([at, us]): Write => [S + at, us])]);
    expect(journal.writes.keptFrom).toBeGreaterThan(2 * S);
    expect(journal.slowestWrite(0, 40 * S)).toEqual({ request: 0, at: 0 });
  });
});

describe('a window', () => {
  test('has up to 500 writes, and of more a sample that stays the same while it slides', () => {
    const { window } = journalOf(evenly(2_000, MS, 10));
    expect(window(0, 499 * MS).writes).toHaveLength(500);
    const [first, second] = [0, 100 * MS].map((from) =>
      window(from, from + 1_800 * MS).writes.filter(({ at }) => at >= 100 * MS && at < 1_700 * MS),
    );
    // The sample has every fourth of these 1,600 writes.
    expect(first?.length).toBeCloseTo(400, -2);
    expect(second).toEqual(first);
  });

  test('has all writes that waited, up to 150, and says if it has only a sample of them', () => {
    const withWaiters = (count: number) => {
      const { writes, isSample } = journalOf(
        evenly(2_000, 100 * MS, 10).map(([at, us], i) => [at, i < count ? 60 * MS : us]),
      ).window(0, 200 * S);
      return [writes.filter(({ request }) => request < count).length === count, isSample];
    };
    expect([withWaiters(150), withWaiters(151)]).toEqual([
      [true, false],
      [false, true],
    ]);
  });

  test('has more of the writes in the part that a zoomed chart shows', () => {
    const { window } = journalOf(evenly(2_000, MS, 10));
    const shown = (count: number) =>
      window(0, 2 * S, 2 * S - count * MS).writes.filter(({ request }) => request >= 2_000 - count).length;
    expect(shown(250)).toBe(250);
    expect(shown(400)).toBeCloseTo(200, -2);
  });

  test('has a point of the slowest writes every 250 ms, at least four in a zoomed chart, and none for a quick failure', () => {
    const { window } = journalOf([...evenly(100, 10 * MS, 10), [995 * MS, 40, 'failed']]);
    expect(window(0, S).slowest.map(({ us }) => us)).toEqual([10, 10, 10, 10]);
    expect(window(0, S, 500 * MS).slowest).toHaveLength(8);
  });

  test('has the last twelve copies, and the keys of all splits so far', () => {
    const { run, journal, window } = journalOf();
    const first = run.world.traceLength - 10;
    for (let at = 0; at < 20; at++) {
      journal.onRecord(fakeTraceRecord(at, { kind: 'sink.wrote', key: 'k' }, { n: first + at }));
      if (at % 8 === 0)
        journal.onRecord(
          fakeTraceRecord(at, { kind: 'region.split-proposed', splitKey: `s${at}` }, { n: first + at }),
        );
    }
    const upTo = (to: number) => {
      const { copies, splitKeys } = window(0, to);
      return [copies[0]?.at, copies.at(-1)?.at, splitKeys];
    };
    expect(upTo(15)).toEqual([4, 15, ['s0', 's8']]);
    // The run has only the first ten of these records.
    journal.truncate(run);
    expect(upTo(19)).toEqual([0, 9, ['s0', 's8']]);
  });
});

test('the worst lag is the highest peak of any changefeed or view, or of the one that is asked for', () => {
  const { journal } = journalOf();
  const steppingAt = (...moments: number[]) => {
    const log = new CheckpointAgeLog();
    for (const at of moments) log.note(at * S, { ts: at as Ts, ageUs: 0 });
    return log;
  };
  journal.meter.changefeeds.set('cf', steppingAt(1, 2, 5, 7));
  journal.meter.views.set('view', steppingAt(1, 2, 6, 7));
  expect([null, 'cf', 'other'].map((only) => journal.worstLag(S, 8 * S, only))).toEqual([
    { id: 'view', at: 6 * S - 1 },
    { id: 'cf', at: 5 * S - 1 },
    null,
  ]);
});

test('a run’s samples give writes their outage, and a changefeed its spike, from the moment of the failure', () => {
  const AT = 3_030 * MS;
  const commands = ['store-1', 'store-2'].map((process) => commandAt(AT, `kill process=${process}`));
  const engine = engineCoreAdvancedTo({ ...withTimers(tinyScenario(), 'watchable'), commands }, 5 * S);
  const causes = [{ says: ['cause.down', 'store-1, store-2'], isFailure: true }];
  expect(engine.journal(0, 5 * S).costs.toSorted((a, b) => a.id.length - b.id.length)).toMatchObject([
    { of: 'writes', from: AT, to: 5 * S, peak: null, causes },
    { of: 'changefeed', id: 'cf', from: AT, peak: { at: 5 * S }, causes },
  ]);
  expect(engine.lagWaterfall({ id: 'cf', at: 5 * S })).toMatchObject({
    of: 'changefeed',
    rows: [{ cause: null }, { cause: { says: causes[0]?.says }, bars: [{ to: 5 * S }] }],
  });
  expect(engine.lagWaterfall({ id: 'other', at: 5 * S })).toBeNull();

  const before = engine.journal(0, 5 * S).costs;
  engine.seek(4 * S);
  engine.advance(5 * S);
  expect(engine.journal(0, 5 * S).costs).toEqual(before);
});

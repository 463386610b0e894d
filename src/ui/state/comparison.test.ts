import { expect, it } from 'vitest';
import { must } from '../../base/assert.ts';
import { finished, unfinished } from '../../jobs/until-done.ts';
import type { SeriesWindow } from '../../model/series.ts';
import type { Report } from '../../model/report.ts';
import { NO_REPLICATION, outcomeWith } from '../../model/testing.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { testFrame } from '../base/testing.ts';
import { compareRuns, withMedians } from './comparison.ts';
import type { SpareEngine } from '../../worker/protocol.ts';
import { NO_SERIES } from './testing.ts';

const scenario = must(libraryDoc('first-light'), 'story');
const EFFECT = { figure: 'withoutService', subject: null, a: 0, b: 900 } as const;

/** A fake engine that advances one second with each call. Its report identifies the scenario that it ran. */
class FakeEngine implements SpareEngine {
  loaded: ScenarioDoc | null = null;
  closed = 0;
  readonly status = 'idle';
  readonly signal = new AbortController().signal;
  private at = 0;
  private comparisons = 0;

  constructor(private readonly refuses = '') {}

  async load(given: ScenarioDoc): ReturnType<SpareEngine['load']> {
    if (given.id === this.refuses) return { ok: false, error: `${given.id} cannot be built` };
    this.loaded = given;
    return { ok: true, value: { untilUs: given.untilUs, frame: testFrame(), commands: [] } };
  }

  async advance(until: number): ReturnType<SpareEngine['advance']> {
    if (this.closed > 0) throw new Error('closed');
    this.at = Math.min(until, this.at + 1_000_000);
    const frame = { ...testFrame(), at: this.at };
    return { frame, newest: this.at, keyframeAt: 0, marks: [], tryNext: '', differsFrom: null };
  }

  seek(at: number): ReturnType<SpareEngine['seek']> {
    return this.advance(at);
  }

  act = () => Promise.reject(new Error('not asked for'));
  findCaptions = this.act;

  async trace(): ReturnType<SpareEngine['trace']> {
    return { records: [], matched: 0, oldestKept: 0 };
  }

  prepare(): never {
    throw new Error('a comparison prepares no run');
  }

  rewrite(): never {
    throw new Error('a comparison rewrites no run');
  }

  measureRange(): never {
    throw new Error('a range is measured after the comparison');
  }

  summary(): never {
    throw new Error('a comparison reads reports');
  }

  async series(): Promise<SeriesWindow> {
    return NO_SERIES;
  }

  async report(): Promise<Report> {
    return {
      v: 1,
      timers: { name: 'production', changes: 0 },
      unanswered: null,
      streaming: null,
      reads: null,
      transactions: null,
      rehearsal: null,
      changefeeds: [],
      warnings: [],
      damage: [],
      notJudged: [],
      stoppedBy: null,
      outcome: outcomeWith(),
      scenario: this.loaded?.id ?? '',
      seed: 1,
      simMs: this.at / 1_000,
      events: 0,
      wallMs: null,
      fingerprint: '',
      ok: true,
      checks: [],
      workload: { issued: 0, acked: 0, failed: 0, unknown: 0 },
      latency: {
        write: null,
        read: null,
        prePropose: null,
        cdc: null,
        resolvedTsLag: null,
        checkpointLag: null,
      },
      throughput: null,
      downstream: null,
      traffic: { intraAzBytes: 0, crossAzBytes: 0, byKind: {}, byLink: [] },
      replication: NO_REPLICATION,
      recovery: null,
      operations: { splits: 0, merges: 0, transfers: 0, whileWriting: 0 },
      drained: false,
      incidents: [],
    };
  }

  findFork = this.act;
  findRule = this.act;
  tries = this.act;
  postmortem = this.act;
  assistTries = this.act;
  huntJob = this.act;
  layoutJob = this.act;
  pointJob = this.act;

  async compare(): ReturnType<SpareEngine['compare']> {
    return ++this.comparisons < 3 ? unfinished(null) : finished({ ok: true, value: [EFFECT] } as const);
  }

  close(): void {
    this.closed++;
  }
}

function starting(...engines: FakeEngine[]): () => SpareEngine {
  let next = 0;
  return () => must(engines[next++], 'engine');
}

it('runs both to the same moment, past any violation, and keeps both engines for measuring ranges', async () => {
  const engines = [new FakeEngine(), new FakeEngine()] as const;
  const heard: number[] = [];
  const docs = { a: { ...scenario, stopOnViolation: true }, b: { ...scenario, id: 'other' } };
  const both = await compareRuns(starting(...engines), docs, 3_500_000, (done) => heard.push(done));
  if (!both.ok) throw new Error(both.error);
  expect([both.value.a.report, both.value.b.report].map((report) => [report.scenario, report.simMs])).toEqual(
    [
      ['first-light', 3_500],
      ['other', 3_500],
    ],
  );
  expect(engines.map((engine) => engine.loaded?.stopOnViolation)).toEqual([false, false]);
  expect(engines.map((engine) => engine.closed)).toEqual([0, 0]);
  expect(both.value.effects).toEqual([EFFECT]);
  expect(heard.at(-1)).toBe(1);
  expect(heard.toSorted((a, b) => a - b)).toEqual(heard);
});

it('fails with the reason when a run cannot be built, or when it is stopped', async () => {
  const engines = [new FakeEngine(), new FakeEngine('broken')] as const;
  const scenarios = { a: scenario, b: { ...scenario, id: 'broken' } };
  const refused = await compareRuns(starting(...engines), scenarios, 1e6, () => undefined);
  expect(refused).toEqual({ ok: false, error: 'broken cannot be built' });
  expect(engines.every((engine) => engine.closed > 0)).toBe(true);

  const closed = new FakeEngine();
  const stopped = compareRuns(starting(closed, new FakeEngine()), { a: scenario, b: scenario }, 9e6, () =>
    closed.close(),
  );
  expect(await stopped).toEqual({ ok: false, error: 'closed' });
});

it('states a difference in the usual latency as medians, unless they hide it', () => {
  const effect = { figure: 'latency', subject: null, a: 3.3, b: 17, isUsual: true } as const;
  expect(withMedians(effect, { a: 3.3, b: 21 })).toMatchObject({ a: 3.3, b: 21, isMedian: true });
  expect(withMedians(effect, { a: 3.3, b: 3.4 })).toBe(effect);
});

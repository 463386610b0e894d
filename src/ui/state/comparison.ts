import { must } from '../../base/assert.ts';
import type { Result } from '../../base/result.ts';
import { fail, ok, messageOf } from '../../base/result.ts';
import type { Effect } from '../../model/outcome.ts';
import type { SeriesWindow } from '../../model/series.ts';
import type { Report } from '../../model/report.ts';
import type { SimTime } from '../../model/time.ts';
import { interactiveEndTime, settleTimeUs } from '../../scenario/document/continuation.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { ComparedEffect } from '../narration/describe-difference.ts';
import { significantRunDifferences } from './run-differences.ts';
import type { SpareEngine } from '../../worker/protocol.ts';
import { advanceTo } from './spare-runs.ts';

/** One of two compared runs, which have the same request arrivals and end at the same moment. */
export interface ComparedRunResult {
  readonly scenario: ScenarioDoc;
  readonly series: SeriesWindow;
  readonly report: Report;
  readonly measureRange: SpareEngine['measureRange'];
}

export interface RunComparison {
  readonly a: ComparedRunResult;
  readonly b: ComparedRunResult;
  /** The differences between the two runs that are beyond chance. */
  readonly effects: readonly ComparedEffect[];
}

const CHART_POINT_COUNT = 240;

/** A run that has hardly begun says little. */
const RUN_LENGTH_MIN_US = 10_000_000;

/**
 * Returns how far two runs are compared unless the user says otherwise: as far as the open run has been computed, and far enough for a
 * failure to be over, unless the scenario ends earlier.
 */
export function defaultComparisonEnd(scenario: ScenarioDoc, newest: SimTime): SimTime {
  return Math.min(
    interactiveEndTime(scenario),
    Math.max(newest, RUN_LENGTH_MIN_US, settleTimeUs(scenario.config)),
  );
}

/**
 * Runs two scenarios up to `to`, in parallel, each in its own engine. `progress` is called with the fraction done, before both runs are
 * repeated to rule out chance. Fails if the engines are closed. On success the engines stay open, so that any range can be measured, and
 * their owner closes them.
 */
export async function compareRuns(
  startEngine: () => SpareEngine,
  scenarios: { readonly a: ScenarioDoc; readonly b: ScenarioDoc },
  to: SimTime,
  progress: (done: number) => void,
): Promise<Result<RunComparison>> {
  const engines = [startEngine(), startEngine()] as const;
  const progressBySide = [0, 0];
  const runSide = async (which: 0 | 1, given: ScenarioDoc): Promise<Result<ComparedRunResult>> => {
    const engine = engines[which];
    // A run that stopped at its first violation could not be compared with one that goes on.
    const scenario = { ...given, stopOnViolation: false };
    const loadResult = await engine.load(scenario);
    if (!loadResult.ok) return loadResult;
    await advanceTo(engine, to, (fraction) => {
      progressBySide[which] = fraction;
      progress(((progressBySide[0] ?? 0) + (progressBySide[1] ?? 0)) / 2);
    });
    // Fetch the report first: once the report is ready, the chart's series are ready too.
    const report = await engine.report();
    const series = must(await engine.series(0, to, CHART_POINT_COUNT), 'series of a run that has ended');
    return ok({ scenario, series, report, measureRange: engine.measureRange });
  };
  const compare = async (): Promise<Result<RunComparison>> => {
    const [a, b] = await Promise.all([runSide(0, scenarios.a), runSide(1, scenarios.b)]);
    if (!a.ok) return a;
    if (!b.ok) return b;
    const [engine] = engines;
    const effects = await significantRunDifferences(
      engine,
      [compared(a.value), compared(b.value)],
      engine.signal,
    );
    if (!effects.ok) return effects;
    const medianOf = async (side: 0 | 1) =>
      (await engines[side].measureRange({ from: 0, to })).writeP50Ms ?? 0;
    const shown = effects.value.map(async (effect) =>
      effect.isUsual === true ? withMedians(effect, { a: await medianOf(0), b: await medianOf(1) }) : effect,
    );
    return ok({ a: a.value, b: b.value, effects: await Promise.all(shown) });
  };
  const sides = await compare().catch((error: unknown) => fail(messageOf(error)));
  if (!sides.ok) for (const engine of engines) engine.close();
  return sides;
}

/**
 * The engine compares the mean of the writes that did not stall, which the table does not show. If the medians have changed at least half
 * as much, they state the same difference in the table's figures.
 */
export function withMedians(effect: Effect, medians: { a: number; b: number }): ComparedEffect {
  const isShownByMedians = (medians.b - medians.a) / (effect.b - effect.a) >= 0.5;
  return isShownByMedians ? { ...effect, ...medians, isMedian: true } : effect;
}

function compared({ scenario, report: { checks, outcome } }: ComparedRunResult) {
  return { scenario, checks, outcome };
}

export const COMPARED_RUN_KEYS = ['a', 'b'] as const;

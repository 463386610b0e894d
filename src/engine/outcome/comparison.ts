import type { Result } from '../../base/result.ts';
import { ok } from '../../base/result.ts';

import type { ExperimentFigures } from '../../model/experiment.ts';
import type { Effect, Outcome } from '../../model/outcome.ts';
import { RUN_PAIRS_TO_CONFIRM } from '../../model/outcome.ts';
import type { SimTime } from '../../model/time.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { firstDivergenceOf } from '../../scenario/document/divergence.ts';
import type { Run } from '../run/run.ts';
import { startRun } from '../run/start.ts';
import {
  metricDifferencesOf,
  checkResultDifferences,
  reproducedDifferences,
  withFailedWritesDifference,
} from './effects.ts';
import type { CheckTotals } from './effects.ts';
import { computeFigures } from '../../model/figure-table.ts';
import type { FigureValues } from '../../model/figure-table.ts';
import { hasReadWorkloads } from '../../scenario/workloads/traits.ts';
import { RunMeter } from '../figures/meter.ts';
import { ReadsMeter } from '../reads/index.ts';

/** A scenario with the result of its run. Both a report and a frame have these fields. */
export interface ComparedRun {
  readonly scenario: ScenarioDoc;
  readonly checks: CheckTotals['checks'];
  readonly outcome: Pick<Outcome, 'atMs' | 'lost'>;
}

/** Compares two runs by replaying both side by side, possibly several times, from their first difference up to where the longer one stopped. */
export class PairedRunComparison {
  /** The differences between the runs; null until the comparison is done. */
  effects: readonly Effect[] | null = null;
  /** The metrics of the first pair of runs, from start to end. */
  readonly figures: FigureValues[] = [];
  private readonly work: Generator<void, readonly Effect[]>;
  private itemsMax = Infinity;

  private constructor(
    private readonly runs: readonly [a: Run, b: Run],
    private readonly until: SimTime,
    private readonly checkEffects: readonly Effect[],
  ) {
    this.work = this.compare();
  }

  /** Starts a comparison. Fails if a cluster cannot be built. */
  static of(a: ComparedRun, b: ComparedRun): Result<PairedRunComparison> {
    const until = Math.round(Math.max(a.outcome.atMs, b.outcome.atMs) * US_PER_MS);
    const checkEffects = checkResultDifferences(
      { checks: a.checks, lost: a.outcome.lost },
      { checks: b.checks, lost: b.outcome.lost },
    );
    const start = ({ scenario }: ComparedRun) =>
      startRun({ ...scenario, untilUs: until, stopWhenDrained: false, beats: [] }, false);
    const [first, second] = [start(a), start(b)];
    if (!first.ok) return first;
    return second.ok ? ok(new PairedRunComparison([first.value, second.value], until, checkEffects)) : second;
  }

  /** Handles about `itemsMax` items. Returns true once the comparison is done. */
  advance(itemsMax: number): boolean {
    this.itemsMax = itemsMax;
    const step = this.effects === null ? this.work.next() : null;
    if (step?.done === true)
      this.effects = [...this.checkEffects, ...withFailedWritesDifference(step.value, this.figures)];
    return this.effects !== null;
  }

  private *compare(): Generator<void, readonly Effect[]> {
    const [a, b] = this.runs;
    const from = firstDivergenceOf(a.scenario, b.scenario);
    if (from > this.until) return [];
    const sharedMeter = from > 0 ? new RunMeter(a) : null;
    if (sharedMeter !== null) {
      a.observe(sharedMeter);
      while (a.advance(from - 1, this.itemsMax) >= this.itemsMax) yield;
    }
    const waitThresholdUs = Math.max(a.watch.thresholds.waitsUs, b.watch.thresholds.waitsUs);
    let remainingEffects: readonly Effect[] = [];
    for (let pair = 0; pair < RUN_PAIRS_TO_CONFIRM && (pair === 0 || remainingEffects.length > 0); pair++) {
      const otherRun = Object.assign((from > 0 ? a : b).clone(), { scenario: b.scenario });
      const differences = metricDifferencesOf(
        yield* this.measure(a.clone(), pair, sharedMeter),
        yield* this.measure(otherRun, pair, sharedMeter),
        waitThresholdUs,
      );
      remainingEffects = pair === 0 ? differences : reproducedDifferences(remainingEffects, differences);
    }
    return remainingEffects;
  }

  /** Plays one of two compared runs and returns its metrics. `shared` holds the measurements of the beginning that both runs have in common. */
  private *measure(run: Run, pair: number, shared: RunMeter | null): Generator<void, ExperimentFigures> {
    if (pair > 0) run.world.reroll(pair);
    const from = shared === null ? 0 : run.world.now + 1;
    shared?.truncate(run);
    const meter = shared ?? new RunMeter(run);
    run.observe(meter);
    meter.sample(run);
    const reads = hasReadWorkloads(run.scenario) ? new ReadsMeter(run) : null;
    run.observe({ onSample: () => void reads?.sample() });
    while (run.advance(this.until, this.itemsMax) >= this.itemsMax) yield;
    const { now } = run.world;
    if (pair === 0) this.figures.push(computeFigures(meter.stretch(run, 0, now)));
    return { ...meter.figures(run, from, now), ...(reads && { readers: reads.sample() }) };
  }
}

/**
 * Runs a whole comparison without pausing. `onFigures` gets the metrics of both runs, or an empty list if the runs end before their
 * documents differ.
 */
export function differencesBetweenRuns(
  a: ComparedRun,
  b: ComparedRun,
  onFigures?: (figures: readonly FigureValues[]) => void,
): Result<readonly Effect[]> {
  const comparison = PairedRunComparison.of(a, b);
  if (!comparison.ok) return comparison;
  while (!comparison.value.advance(Infinity));
  onFigures?.(comparison.value.figures);
  return ok(comparison.value.effects ?? []);
}

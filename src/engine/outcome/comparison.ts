import type { Result } from '../../base/result.ts';
import { ok } from '../../base/result.ts';

import type { Figures } from '../../model/experiment.ts';
import type { Effect, Outcome } from '../../model/outcome.ts';
import { PAIRS } from '../../model/outcome.ts';
import type { SimTime } from '../../model/time.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { partingOf } from '../../scenario/document/parting.ts';
import { SAMPLE_US } from '../run/rates.ts';
import type { Run } from '../run/run.ts';
import { startRun } from '../run/start.ts';
import { differencesOf, harmOf, repeatedIn } from './effects.ts';
import type { Harm } from './effects.ts';
import { Meter } from './meter.ts';

/** A scenario, with what its run came to: a report and a frame both have that. */
export interface ComparedRun {
  readonly scenario: ScenarioDoc;
  readonly checks: Harm['checks'];
  readonly outcome: Pick<Outcome, 'atMs' | 'lost'>;
}

/** Compares two runs, by running both again in pairs from their first difference up to where the longer one stopped. */
export class Comparison {
  /** Null until it is done. */
  effects: readonly Effect[] | null = null;
  private readonly work: Generator<void, readonly Effect[]>;
  private itemsMax = Infinity;

  private constructor(
    private readonly runs: readonly [a: Run, b: Run],
    private readonly until: SimTime,
    private readonly harm: readonly Effect[],
  ) {
    this.work = this.compare();
  }

  /** Fails when a cluster cannot be built. */
  static of(a: ComparedRun, b: ComparedRun): Result<Comparison> {
    const until = Math.round(Math.max(a.outcome.atMs, b.outcome.atMs) * US_PER_MS);
    const harm = harmOf(
      { checks: a.checks, lost: a.outcome.lost },
      { checks: b.checks, lost: b.outcome.lost },
    );
    const start = ({ scenario }: ComparedRun) =>
      startRun({ ...scenario, untilUs: until, stopWhenDrained: false, beats: [] }, false);
    const [first, second] = [start(a), start(b)];
    if (!first.ok) return first;
    return second.ok ? ok(new Comparison([first.value, second.value], until, harm)) : second;
  }

  /** Handles about `itemsMax` items; true once it is done. */
  advance(itemsMax: number): boolean {
    this.itemsMax = itemsMax;
    const step = this.effects === null ? this.work.next() : null;
    if (step?.done === true) this.effects = [...this.harm, ...step.value];
    return this.effects !== null;
  }

  private *compare(): Generator<void, readonly Effect[]> {
    const [a, b] = this.runs;
    const from = partingOf(a.scenario, b.scenario);
    if (from > this.until) return [];
    if (from > 0) {
      while (a.advance(from - 1, this.itemsMax) >= this.itemsMax) yield;
    }
    const waitsUs = Math.max(a.watch.patience.waitsUs, b.watch.patience.waitsUs);
    let left: readonly Effect[] = [];
    for (let pair = 0; pair < PAIRS && (pair === 0 || left.length > 0); pair++) {
      const other = Object.assign((from > 0 ? a : b).clone(), { scenario: b.scenario });
      const differences = differencesOf(
        yield* this.measure(a.clone(), pair),
        yield* this.measure(other, pair),
        waitsUs,
      );
      left = pair === 0 ? differences : repeatedIn(left, differences);
    }
    return left;
  }

  private *measure(run: Run, pair: number): Generator<void, Figures> {
    if (pair > 0) run.world.reroll(pair);
    const meter = new Meter(run);
    run.onWrite = (event) => meter.note(event);
    run.listener = (record) => meter.observe(record);
    for (;;) {
      const next = Math.min(this.until, (Math.floor(run.world.now / SAMPLE_US) + 1) * SAMPLE_US);
      while (run.advance(next, this.itemsMax) >= this.itemsMax) yield;
      const figures = meter.sample();
      if (run.state !== 'running') return figures;
      yield;
    }
  }
}

/** The same without giving way. */
export function effectsBetween(a: ComparedRun, b: ComparedRun): Result<readonly Effect[]> {
  const comparison = Comparison.of(a, b);
  if (!comparison.ok) return comparison;
  while (!comparison.value.advance(Infinity));
  return ok(comparison.value.effects ?? []);
}

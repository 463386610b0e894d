import type { Result } from '../../base/result.ts';
import { ok } from '../../base/result.ts';
import { SETTINGS } from '../../model/settings/index.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import type { Io } from '../io.ts';
import {
  BUILD_WORDS,
  compared,
  costPercent,
  COSTS,
  GOAL_PERCENT,
  medians,
  sample,
  THREADS,
} from './overhead-runs.ts';
import type { Build, Compared, Figures, Setup } from './overhead-runs.ts';
import type { Parts } from '../parts.ts';

/**
 * The sweeps of `bench overhead`: how the overhead of change capture varies with the load and with each modelled cost, and where it exceeds
 * the goal.
 */

const THREAD_STEPS = [16, 64, 256, LIMITS.threads];
/** The values tried for each modelled cost, as multiples of its default. */
const COST_STEPS = [1, 4, 16, 64, 256, 1_024];
/** How often the interval in which the overhead crosses the goal is bisected. Steps are a factor of four apart; this leaves a factor of 1.4. */
const BISECTIONS = 2;

/**
 * The simulated time of a sample, summed over all threads: about 10,000 operations. With more threads the sample is shorter, down to a few
 * round trips.
 */
const THREAD_TIME_US = 20 * US_PER_S;
const WINDOW_MIN_US = 50 * US_PER_MS;

export type Point = Compared & { readonly value: number };

export interface Curve {
  /** The measured points, by ascending value of the swept parameter. */
  readonly points: readonly Point[];
  /**
   * The last value at which the overhead is within the goal (null if none is) and the first beyond it. Null if all values are within the
   * goal.
   */
  readonly crossing: { readonly within: number | null; readonly beyond: number } | null;
}

export interface Sweep extends Curve {
  readonly build: Build;
  readonly varies: 'threads' | (typeof COSTS)[number];
}

/** Measures the overhead at each step up to the first that exceeds the goal, and then bisects between that step and the one before. */
export function curveOf(
  steps: readonly number[],
  measure: (value: number) => Result<Compared>,
): Result<Curve> {
  const points: Point[] = [];
  let within: number | null = null;
  let beyond: number | null = null;
  for (let step = 0, bisections = 0; bisections < BISECTIONS;) {
    if (beyond !== null) bisections++;
    const value: number | undefined =
      beyond === null ? steps[step++] : Math.round(Math.sqrt((within ?? beyond) * beyond));
    if (value === undefined || value === within || value === beyond) break;
    const measured = measure(value);
    if (!measured.ok) return measured;
    points.push({ value, ...measured.value });
    if (costPercent(measured.value) < GOAL_PERCENT) within = value;
    else beyond = value;
  }
  return ok({
    points: points.toSorted((a, b) => a.value - b.value),
    crossing: beyond === null ? null : { within, beyond },
  });
}

export function overheadSweeps(seeds: number, io: Io, parts: Parts): Result<readonly Sweep[]> {
  const known = new Map<string, Figures>();
  const figuresOf = (setup: Setup): Result<Figures> => {
    const name = JSON.stringify(setup);
    const before = known.get(name);
    if (before !== undefined) return ok(before);
    const windowUs = Math.max(WINDOW_MIN_US, Math.floor(THREAD_TIME_US / setup.threads));
    const runs: Figures[] = [];
    for (let seed = 1; seed <= seeds; seed++) {
      const run = sample(setup, seed, windowUs, parts);
      if (!run.ok) return run;
      runs.push(run.value);
    }
    const figures = medians(runs);
    known.set(name, figures);
    return ok(figures);
  };
  const axes = [
    ...(['batch-tso', 'lock-free'] as const).map(
      (build) => ({ build, varies: 'threads', steps: THREAD_STEPS }) as const,
    ),
    ...COSTS.map((varies) => {
      const steps = COST_STEPS.map((times) => times * SETTINGS.store[varies].real);
      return { build: 'batch-tso', varies, steps } as const;
    }),
  ];
  const sweeps: Sweep[] = [];
  for (const { build, varies, steps } of axes) {
    const curve = curveOf(steps, (value) => {
      io.err(`measuring ${BUILD_WORDS[build]}, ${varies} = ${value} …\n`);
      const setup: Setup =
        varies === 'threads'
          ? { build, threads: value }
          : { build, threads: THREADS, costs: { [varies]: value } };
      const base = figuresOf({ build: 'off', threads: setup.threads });
      if (!base.ok) return base;
      const own = figuresOf(setup);
      return own.ok ? ok(compared(own.value, base.value)) : own;
    });
    if (!curve.ok) return curve;
    sweeps.push({ build, varies, ...curve.value });
  }
  return ok(sweeps);
}

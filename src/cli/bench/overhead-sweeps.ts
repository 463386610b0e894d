import type { Result } from '../../base/result.ts';
import { ok } from '../../base/result.ts';
import { SETTINGS } from '../../model/settings/index.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import type { Io } from '../io.ts';
import {
  VARIANT_LABELS,
  compareWithBaseline,
  overheadPercent,
  COST_SETTINGS,
  OVERHEAD_GOAL_PERCENT,
  medianMetrics,
  sampleOverhead,
  CLIENT_THREADS,
} from './overhead-runs.ts';
import type {
  CdcOverheadVariant,
  MetricsWithRatios,
  OverheadMetrics,
  OverheadSetup,
} from './overhead-runs.ts';
import type { CliDependencies } from '../dependencies.ts';

/**
 * The sweeps of `bench overhead`: how the overhead of change capture varies with the load and with each modelled cost, and where it exceeds
 * the goal.
 */

const THREAD_STEPS = [16, 64, 256, LIMITS.threads];
/** The values tried for each modelled cost, as multiples of its default. */
const COST_STEPS = [1, 4, 16, 64, 256, 1_024];
/**
 * How many times to bisect the interval in which the overhead crosses its goal. The measured values are a factor of four apart; this
 * narrows that to 1.4.
 */
const BISECTION_STEPS = 2;

/**
 * The simulated duration of one sample times its number of client threads, which gives about 10,000 operations. With more threads a sample
 * is shorter, down to a few round trips.
 */
const THREAD_TIME_US = 20 * US_PER_S;
const WINDOW_MIN_US = 50 * US_PER_MS;

type SweepPoint = MetricsWithRatios & { readonly value: number };

export interface OverheadCurve {
  /** The measured points, by ascending value of the swept parameter. */
  readonly points: readonly SweepPoint[];
  /**
   * Where the overhead crosses its goal: the last value of the swept parameter that is within the goal (null if none is), and the first
   * beyond it. Null if all values are within the goal.
   */
  readonly crossing: { readonly within: number | null; readonly beyond: number } | null;
}

export interface OverheadSweep extends OverheadCurve {
  readonly build: CdcOverheadVariant;
  readonly varies: 'threads' | (typeof COST_SETTINGS)[number];
}

/** Measures the overhead at each step up to the first that exceeds the goal, and then bisects between that step and the one before. */
export function measureCurve(
  steps: readonly number[],
  measure: (value: number) => Result<MetricsWithRatios>,
): Result<OverheadCurve> {
  const points: SweepPoint[] = [];
  let lastWithinLimit: number | null = null;
  let firstOverLimit: number | null = null;
  for (let step = 0, bisections = 0; bisections < BISECTION_STEPS;) {
    if (firstOverLimit !== null) bisections++;
    const value: number | undefined =
      firstOverLimit === null
        ? steps[step++]
        : Math.round(Math.sqrt((lastWithinLimit ?? firstOverLimit) * firstOverLimit));
    if (value === undefined || value === lastWithinLimit || value === firstOverLimit) break;
    const measurement = measure(value);
    if (!measurement.ok) return measurement;
    points.push({ value, ...measurement.value });
    if (overheadPercent(measurement.value) < OVERHEAD_GOAL_PERCENT) lastWithinLimit = value;
    else firstOverLimit = value;
  }
  return ok({
    points: points.toSorted((a, b) => a.value - b.value),
    crossing: firstOverLimit === null ? null : { within: lastWithinLimit, beyond: firstOverLimit },
  });
}

export function overheadSweeps(
  seeds: number,
  io: Io,
  deps: CliDependencies,
): Result<readonly OverheadSweep[]> {
  const metricsCache = new Map<string, OverheadMetrics>();
  const figuresOf = (setup: OverheadSetup): Result<OverheadMetrics> => {
    const name = JSON.stringify(setup);
    const cachedMetrics = metricsCache.get(name);
    if (cachedMetrics !== undefined) return ok(cachedMetrics);
    const windowUs = Math.max(WINDOW_MIN_US, Math.floor(THREAD_TIME_US / setup.threads));
    const runs: OverheadMetrics[] = [];
    for (let seed = 1; seed <= seeds; seed++) {
      const run = sampleOverhead(setup, seed, windowUs, deps);
      if (!run.ok) return run;
      runs.push(run.value);
    }
    const figures = medianMetrics(runs);
    metricsCache.set(name, figures);
    return ok(figures);
  };
  const axes = [
    ...(['batch-tso', 'lock-free'] as const).map(
      (build) => ({ build, varies: 'threads', steps: THREAD_STEPS }) as const,
    ),
    ...COST_SETTINGS.map((varies) => {
      const steps = COST_STEPS.map((times) => times * SETTINGS.store[varies].real);
      return { build: 'batch-tso', varies, steps } as const;
    }),
  ];
  const sweeps: OverheadSweep[] = [];
  for (const { build, varies, steps } of axes) {
    const curve = measureCurve(steps, (value) => {
      io.err(`measuring ${VARIANT_LABELS[build]}, ${varies} = ${value} …\n`);
      const setup: OverheadSetup =
        varies === 'threads'
          ? { build, threads: value }
          : { build, threads: CLIENT_THREADS, costs: { [varies]: value } };
      const baseline = figuresOf({ build: 'off', threads: setup.threads });
      if (!baseline.ok) return baseline;
      const setupMetrics = figuresOf(setup);
      return setupMetrics.ok ? ok(compareWithBaseline(setupMetrics.value, baseline.value)) : setupMetrics;
    });
    if (!curve.ok) return curve;
    sweeps.push({ build, varies, ...curve.value });
  }
  return ok(sweeps);
}

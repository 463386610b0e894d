import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';
import type { Report } from '../../model/report.ts';
import { SETTINGS } from '../../model/settings/index.ts';
import { US_PER_S } from '../../model/time.ts';
import { runScenario } from '../run-scenario.ts';
import type { Io } from '../io.ts';
import {
  VARIANT_LABELS,
  CDC_OVERHEAD_VARIANTS,
  compareWithBaseline,
  overheadPercent,
  OVERHEAD_GOAL_PERCENT,
  medianMetrics,
  overheadScenario,
  CLIENT_THREADS,
} from './overhead-runs.ts';
import type { CdcOverheadVariant, MetricsWithRatios, OverheadMetrics } from './overhead-runs.ts';
import { overheadSweeps } from './overhead-sweeps.ts';
import type { OverheadSweep } from './overhead-sweeps.ts';
import type { CliDependencies } from '../dependencies.ts';
import { formatTable } from '../table.ts';

/**
 * `bench overhead`: what change capture costs writers. First each variant runs under one load with every check on; then the load and each
 * modelled cost are varied. All times are simulated, so the results are the same on every machine.
 */

/** The simulated length of each run's load: about 15,000 operations. */
const RUN_US = US_PER_S;

/** The p99 overhead that the real system claims (rfcs: text/0083-rawkv-change-data-capture.md). */
const CLAIM_PERCENT = 3;

type Row = MetricsWithRatios & { readonly build: CdcOverheadVariant };

export async function benchOverhead(
  seeds: number,
  json: boolean,
  io: Io,
  deps: CliDependencies,
): Promise<Result<number>> {
  const rows: Row[] = [];
  for (const build of CDC_OVERHEAD_VARIANTS) {
    const runs: OverheadMetrics[] = [];
    for (let seed = 1; seed <= seeds; seed++) {
      io.err(`measuring ${VARIANT_LABELS[build]}, seed ${seed} of ${seeds} …\n`);
      const scenario = overheadScenario({ build, threads: CLIENT_THREADS }, seed, RUN_US);
      const report = await runScenario(scenario, deps, io, { progress: false });
      if (!report.ok) return report;
      if (!report.value.ok) return fail(`${VARIANT_LABELS[build]}, seed ${seed}: a check was violated`);
      runs.push(figuresOf(report.value));
    }
    const figures = medianMetrics(runs);
    rows.push({ build, ...compareWithBaseline(figures, rows[0] ?? figures) });
  }
  const sweeps = overheadSweeps(seeds, io, deps);
  if (!sweeps.ok) return sweeps;
  if (json) {
    const goals = { goalPercent: OVERHEAD_GOAL_PERCENT, claimPercent: CLAIM_PERCENT };
    await io.out(`${JSON.stringify({ seeds, ...goals, rows, sweeps: sweeps.value })}\n`);
    return ok(0);
  }
  const sections = [
    figuresTable(
      'YCSB A',
      rows.map((row) => [VARIANT_LABELS[row.build], row]),
    ),
    `medians of ${seeds} seeds; ${CLIENT_THREADS} threads, ${RUN_US / US_PER_S} s of simulated time`,
    rows
      .filter((row) => row.build !== 'off')
      .map(verdict)
      .join('\n'),
    ...sweeps.value.map(sweepText),
    EXPLANATION,
  ];
  await io.out(`${sections.join('\n\n')}\n`);
  return ok(0);
}

const EXPLANATION =
  'Why: with batched TSO a write takes two timestamps and a memory lock in the storage layer, with an HLC or in a lock-free store one\n' +
  'timestamp; the observer copies each applied write. These are modeled microseconds (store.stampUs, guardUs, observeEntryUs), beside two disk\n' +
  'writes and a round trip. They count once writes queue for the worker that pays them: timestamps and locks then show before propose, the\n' +
  'observer after it. A store has one storage worker and one apply worker here, where TiKV has pools. Not modeled: that cores, caches and disks\n' +
  'are shared with the endpoint, which is most of what the real measurements show. "Capture off" pays for neither timestamps nor capture,\n' +
  'and never waits for PD: a hybrid clock stands in for a TiKV without timestamps.\n' +
  'The sweeps are short runs without checks, each against capture off with as many threads; their p99 varies by a few percent between seeds.';

function figuresTable(title: string, rows: readonly (readonly [string, MetricsWithRatios])[]): string {
  const headings = [title, 'operations/s', 'write p50', 'write p99', 'before propose p50', 'p99'];
  const lines = rows.map(([name, row]) => [
    name,
    row.opsPerS.toFixed(0),
    ...[row.p50Ms, row.p99Ms, row.beforeProposeMs, row.beforeProposeP99Ms].map((ms) => `${ms.toFixed(3)} ms`),
    ...[row.throughputRatio, row.p50Ratio, row.p99Ratio].map((ratio) => ratio.toFixed(3)),
  ]);
  return formatTable(
    [[...headings, 'throughput ratio', 'p50 ratio', 'p99 ratio'], ...lines],
    [1, 2, 3, 4, 5, 6, 7, 8],
  );
}

export function sweepText({ build, varies, points, crossing }: OverheadSweep): string {
  const variesThreads = varies === 'threads';
  const formatAmount = (value: number): string => `${value} ${variesThreads ? 'threads' : 'µs'}`;
  const title = variesThreads
    ? `${VARIANT_LABELS[build]}, by load`
    : `${VARIANT_LABELS[build]}, by store.${varies} (modeled: ${formatAmount(SETTINGS.store[varies].real)}), with ${CLIENT_THREADS} threads`;
  return `${title}: the cost ${crossingText(crossing, points, formatAmount)}\n${figuresTable(
    '',
    points.map((point) => [formatAmount(point.value), point]),
  )}`;
}

function crossingText(
  crossing: OverheadSweep['crossing'],
  points: OverheadSweep['points'],
  amount: (value: number) => string,
): string {
  if (crossing === null)
    return `stays below ${OVERHEAD_GOAL_PERCENT}% up to ${amount(points.at(-1)?.value ?? 0)}`;
  if (crossing.within === null)
    return `is above ${OVERHEAD_GOAL_PERCENT}% from ${amount(crossing.beyond)} on`;
  return `crosses ${OVERHEAD_GOAL_PERCENT}% between ${crossing.within} and ${amount(crossing.beyond)}`;
}

function verdict(row: Row): string {
  const slowdownPercent = (row.p99Ratio - 1) * 100;
  return (
    `${VARIANT_LABELS[row.build]}: p99 ${signed(slowdownPercent)}%, throughput ${signed((row.throughputRatio - 1) * 100)}%: ` +
    `${overheadPercent(row) < OVERHEAD_GOAL_PERCENT ? 'within' : 'NOT within'} the prototype's goal of less than ${OVERHEAD_GOAL_PERCENT}% regression, ` +
    `p99 ${slowdownPercent < CLAIM_PERCENT ? 'within' : 'NOT within'} the ${CLAIM_PERCENT}% that the shipped system claims`
  );
}

function signed(percent: number): string {
  return `${percent < 0 ? '−' : '+'}${Math.abs(percent).toFixed(2)}`;
}

function figuresOf({ throughput, latency: { write, prePropose } }: Report): OverheadMetrics {
  return {
    opsPerS: throughput?.opsPerS ?? NaN,
    p50Ms: write?.p50Ms ?? NaN,
    p99Ms: write?.p99Ms ?? NaN,
    beforeProposeMs: prePropose?.p50Ms ?? NaN,
    beforeProposeP99Ms: prePropose?.p99Ms ?? NaN,
  };
}

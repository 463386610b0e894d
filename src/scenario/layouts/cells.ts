import type {
  CityReadLatencies,
  FailureRunResult,
  LayoutRunResult,
  SeedMinMax,
  OperatorRemedy,
  HealthyRunResult,
} from '../../model/layouts.ts';
import { isDeliveryStuck } from '../../model/outcome.ts';
import { citiesOf } from '../document/cities.ts';
import type { ScenarioDoc } from '../document/document.ts';
import type { LayoutFailure } from './failures.ts';
import { READS_RUN_ID, healthyRunId } from './runs.ts';

/** The finished runs of a layout by run id, each list in the order of the seeds. */
export type FinishedLayoutRuns = Readonly<Record<string, readonly LayoutRunResult[] | undefined>>;

/** One cell of the layouts table: the result of one failure in one layout, over all seeds. */
export interface LayoutFailureResult {
  readonly failure: LayoutFailure;
  readonly runs: readonly [FailureRunResult, ...FailureRunResult[]];
  readonly violated: readonly string[];
  /** What an operator must do, in the first seed that needs one; null if no seed does. */
  readonly remedy: OperatorRemedy | null;
  /** How many of the layout's Regions stop serving in this failure. If recovery needs an operator in any seed, only those seeds count. */
  readonly stoppedRegions: SeedMinMax;
  readonly regions: number;
  /** How long writes were not served, and the write latency afterwards. Both are null if recovery needs an operator in any seed. */
  readonly withoutServiceMs: SeedMinMax | null;
  readonly writeMsAfter: SeedMinMax | null;
  readonly slowestMsAfter: SeedMinMax | null;
  readonly lostWrites: SeedMinMax | null;
  /** Whether the failure makes writes clearly slower in any seed: `most` writes, or only those of `some` Regions; null if not. */
  readonly slower: 'most' | 'some' | null;
  /** True if the slowest Region ends clearly slower than the median write, in some seed. */
  readonly isUneven: boolean;
  /** The slowest Region's latency in a slowdown that passed before the end, and how long it lasted, over the seeds that have one. */
  readonly slowdown: { readonly writeMs: SeedMinMax; readonly lastsMs: SeedMinMax } | null;
  /** The run that the cell's charts show: among those that need the cell's remedy, the one with the longest outage, or else the slowest. */
  readonly shown: FailureRunResult;
  /** True if a changefeed is stuck at the end of the run, in some seed. */
  readonly isStandbyStuck: boolean;
}

export interface HealthyMetrics {
  /** The write latency from each zone; null if no write was answered, and absent until it has been measured. */
  readonly writeMs: Readonly<Record<string, number | null>>;
  /** The bytes between zones and between cities per write, with clients in the application's zone. */
  readonly crossZoneBytesPerWrite: number | null;
  readonly crossCityBytesPerWrite: number | null;
  /** The read latencies from each city; empty until they have been measured. */
  readonly reads: Readonly<Record<string, CityReadLatencies>>;
  readonly violated: readonly string[];
}

/**
 * The ratio above which a median latency counts as slower. Medians differ by up to a fifth between seeds, and between the zones of one
 * city.
 */
export const NOTABLE_SLOWDOWN_RATIO = 1.3;

/** A slowdown counts if it lasts for this many seconds in a row. One second has few writes, so its median is noisy. */
const SLOWDOWN_SECONDS_MIN = 5;

/** Summarizes the runs of one failure as a table cell; null until one seed has finished. */
export function layoutFailureResultOf(
  failure: LayoutFailure,
  known: FinishedLayoutRuns,
): LayoutFailureResult | null {
  const [first, ...others] = (known[failure.id] ?? []).filter((run) => run.is === 'failure');
  if (first === undefined) return null;
  const runs = [first, ...others] as const;
  const runsNeedingRemedy = runs.filter(({ remedy }) => remedy !== null);
  const stoppedRegionCounts = (runsNeedingRemedy.length > 0 ? runsNeedingRemedy : runs).map(
    (run) => run.stoppedRegions,
  );
  const remedy = runsNeedingRemedy[0]?.remedy ?? null;
  const slowdowns = runs.flatMap((run) => slowdownOf(run) ?? []);
  const writeMs = minMaxOf(slowdowns.map((each) => each.writeMs));
  const lastsMs = minMaxOf(slowdowns.map((each) => each.lastsMs));
  const [shown = first] = runs
    .filter((run) => run.remedy === remedy)
    .sort((a, b) => (b.withoutServiceMs ?? 0) - (a.withoutServiceMs ?? 0) || peakMsOf(b) - peakMsOf(a));
  return {
    failure,
    runs,
    shown,
    isUneven: runs.some((run) => isAbove(run.slowestMsAfter, run.writeMsAfter)),
    slowdown: writeMs && lastsMs && { writeMs, lastsMs },
    violated: violatedIn(runs),
    remedy,
    stoppedRegions: { min: Math.min(...stoppedRegionCounts), max: Math.max(...stoppedRegionCounts) },
    regions: first.regions,
    withoutServiceMs: minMaxOf(runs.map((run) => run.withoutServiceMs)),
    writeMsAfter: minMaxOf(runs.map((run) => run.writeMsAfter)),
    slowestMsAfter: minMaxOf(runs.map((run) => run.slowestMsAfter)),
    lostWrites: minMaxOf(runs.map((run) => run.lostWrites)),
    slower: slowerIn(
      runs,
      known[healthyRunId(failure.home)]?.find((run) => run.is === 'rest')?.writeMs ?? null,
    ),
    isStandbyStuck: runs.some(({ standby }) => standby !== null && isDeliveryStuck(standby)),
  };
}

/**
 * Returns whether most or some writes are slower after the failure. The latency is also compared with `homeMs`, that from the application's
 * normal zone, since an application that ran elsewhere throughout was already slow before the failure.
 */
function slowerIn(runs: readonly FailureRunResult[], homeMs: number | null): LayoutFailureResult['slower'] {
  if (runs.some((run) => isAbove(run.writeMsAfter, run.writeMsBefore) || isAbove(run.writeMsAfter, homeMs)))
    return 'most';
  return runs.some((run) => isAbove(run.slowestMsAfter, run.slowestMsBefore)) ? 'some' : null;
}

function isAbove(ms: number | null, usualMs: number | null): boolean {
  return (ms ?? 0) > NOTABLE_SLOWDOWN_RATIO * (usualMs ?? Infinity);
}

/** Returns the longest stretch of a run's curve that lies clearly above both its start and its end, outages aside; null if there is none. */
function slowdownOf({ curve, gaps, slowestMsBefore, slowestMsAfter }: FailureRunResult) {
  if (slowestMsAfter === null) return null;
  const baselineLatencyMs = Math.max(slowestMsBefore ?? 0, slowestMsAfter);
  let [longest, current]: [number[], number[]] = [[], []];
  for (const [second, ms] of curve.entries()) {
    const isOutage = gaps.some(
      ([from, until]) => from < 1_000 * (second + 1) && 1_000 * second <= (until ?? Infinity),
    );
    current = ms !== null && !isOutage && isAbove(ms, baselineLatencyMs) ? [...current, ms] : [];
    if (current.length > longest.length) longest = current;
  }
  return longest.length < SLOWDOWN_SECONDS_MIN
    ? null
    : { writeMs: medianOf(longest), lastsMs: 1_000 * longest.length };
}

/** Returns the latency of a run's slowest Region while it was slower than before the failure; 0 if it never was. */
function peakMsOf(run: FailureRunResult): number {
  return (
    slowdownOf(run)?.writeMs ??
    (isAbove(run.slowestMsAfter, run.slowestMsBefore) ? (run.slowestMsAfter ?? 0) : 0)
  );
}

/** Returns the minimum and maximum of the values; null if there are none or any is null. */
export function minMaxOf(values: readonly (number | null)[]): SeedMinMax | null {
  const knownValues = values.filter((value) => value !== null);
  return knownValues.length === 0 || knownValues.length < values.length
    ? null
    : { min: Math.min(...knownValues), max: Math.max(...knownValues) };
}

/**
 * Returns the worst cell, judged in this order: a violated check, an operator is needed, writes are lost, a longer outage, more Regions
 * stop, slower writes, a standby that falls behind.
 */
export function worstLayoutFailureResult(
  cells: readonly LayoutFailureResult[],
): LayoutFailureResult | undefined {
  const weights = (cell: LayoutFailureResult) => [
    cell.violated.length,
    Number(cell.remedy !== null),
    cell.lostWrites?.max ?? Number.MAX_SAFE_INTEGER,
    // Compare outage durations in steps of 10 s: elections differ by seconds between seeds, which says nothing about which failure is
    // worse.
    Math.round((cell.withoutServiceMs?.max ?? 0) / 10_000),
    cell.stoppedRegions.max,
    Math.max(cell.slower === null ? 0 : (cell.slowestMsAfter?.max ?? 0), cell.slowdown?.writeMs.max ?? 0),
    Number(cell.isStandbyStuck),
    cell.withoutServiceMs?.max ?? 0,
  ];
  const worseFirst = (a: LayoutFailureResult, b: LayoutFailureResult) => {
    const ofA = weights(a);
    return (
      weights(b)
        .map((weight, i) => weight - (ofA[i] ?? 0))
        .find((difference) => difference !== 0) ?? 0
    );
  };
  return cells.toSorted(worseFirst)[0];
}

/** Returns a layout's metrics without a failure, each the median over the seeds. */
export function healthyMetricsOf(layout: ScenarioDoc, known: FinishedLayoutRuns): HealthyMetrics {
  const { azs, clientAz } = layout.cluster;
  const from = (zone: string) => (known[healthyRunId(zone)] ?? []).filter((run) => run.is === 'rest');
  const atHome = (figure: (run: HealthyRunResult) => number | null) => medianOf(from(clientAz).map(figure));
  const reads = (known[READS_RUN_ID] ?? []).filter((run) => run.is === 'reads');
  const readsIn = (city: string): CityReadLatencies => ({
    leaderMs: medianOf(reads.map(({ cities }) => cities[city]?.leaderMs ?? null)),
    staleMs: medianOf(reads.map(({ cities }) => cities[city]?.staleMs ?? null)),
  });
  const zones = azs.filter(({ id }) => from(id).length > 0);
  const cities = citiesOf(layout).filter(({ id }) => reads.some((run) => Object.hasOwn(run.cities, id)));
  return {
    writeMs: Object.fromEntries(zones.map(({ id }) => [id, medianOf(from(id).map((run) => run.writeMs))])),
    crossZoneBytesPerWrite: atHome((run) => run.crossZoneBytesPerWrite),
    crossCityBytesPerWrite: atHome((run) => run.crossCityBytesPerWrite),
    reads: Object.fromEntries(cities.map(({ id }) => [id, readsIn(id)])),
    violated: violatedIn([...zones.flatMap(({ id }) => from(id)), ...reads]),
  };
}

/** Returns the median of the values; null if there are none or any is null. */
export function medianOf(values: readonly (number | null)[]): number | null {
  const knownValues = values.filter((value) => value !== null).sort((a, b) => a - b);
  return knownValues.length < values.length
    ? null
    : (knownValues[Math.floor(knownValues.length / 2)] ?? null);
}

function violatedIn(runs: readonly LayoutRunResult[]): string[] {
  return [...new Set(runs.flatMap(({ violated }) => violated))];
}

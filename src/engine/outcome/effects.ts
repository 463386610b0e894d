import type { ExperimentFigures, WriteLatencyInBothRuns } from '../../model/experiment.ts';
import type { Effect } from '../../model/outcome.ts';
import { SIGNIFICANT_TRAFFIC_CHANGE } from '../../model/outcome.ts';
import { US_PER_MS } from '../../model/time.ts';
import { readClientDifferences } from './reader-effects.ts';
import type { FigureValues } from '../../model/figure-table.ts';

/**
 * Decides which differences between two runs are real. Two runs of one seed diverge after any action, so their metrics also differ by
 * chance. A difference is an effect only if it repeats, in the same direction, in further pairs of runs with other random draws.
 */

/**
 * The smallest difference in time without service that counts between two runs, as a multiple of the slow-write threshold `waitsUs`. One
 * election more or less already costs several times the normal wait.
 */
const WAITS_MIN = 4;
const SERVICE_SHARE = 0.25;
const LATENCY_MIN_US = 300;
const LATENCY_SHARE = 0.1;
const FEW_FAILURES_SHARE = 0.05;
/** The smallest difference in lag that counts: two healthy lags differ by up to one step of the checkpoint, or one barrier. */
export const LAG_DIFFERENCE_MIN_US = 500_000;
/**
 * The fewest writes, matched between two runs, that can show a shift in latency; most of them must move the same way. Jitter alone makes
 * matched writes differ by up to 2 ms.
 */
const TWINS_MIN = 6;
const TWINS_SHARE = 0.8;

/** Returns the metrics in which two runs differ by more than their thresholds, the most serious first. */
export function metricDifferencesOf(a: ExperimentFigures, b: ExperimentFigures, waitsUs: number): Effect[] {
  const waitThresholdMs = (WAITS_MIN * waitsUs) / US_PER_MS;
  const serviceEffects = [
    ...differing('withoutService', a.withoutServiceMs, b.withoutServiceMs, waitThresholdMs, SERVICE_SHARE),
    ...differing('failedWrites', a.failedWrites, b.failedWrites, 0, SERVICE_SHARE),
  ];
  const differsInSlowWrites =
    (serviceEffects.length === 0 || [a, b].some(isAlwaysSlow)) &&
    differ(a.waitingMs, b.waitingMs, waitThresholdMs, SERVICE_SHARE);
  const differsInService = serviceEffects.length > 0 || differsInSlowWrites;
  const readers = readClientDifferences(a.readers, b.readers);
  const foundEffects = [
    ...serviceEffects,
    ...readers.lacks,
    ...restartDifferences(a, b),
    ...lagDifferences(a, b),
    ...latencyDifferences(a, b, differsInSlowWrites, serviceEffects.length > 0),
  ];
  // Do not compare traffic if the runs differ in availability: heartbeats continue while writes wait, so an outage would look like more
  // bytes per write. A change in the read clients' traffic is reported separately.
  const isOfReaders = readers.lacks.length > 0 || readers.costs.some(({ figure }) => figure === 'readBytes');
  return [
    ...foundEffects,
    ...(differsInService || isOfReaders ? [] : trafficDifferences(a, b)),
    ...readers.costs,
  ];
}

/**
 * True if all of a run's writes are slow, and outages explain little of that. Such a run has no quick writes whose latency could be
 * compared, so a short outage would hide that it is slow.
 */
function isAlwaysSlow({ quickWriteMs, waitingMs, withoutServiceMs }: ExperimentFigures): boolean {
  return quickWriteMs === null && withoutServiceMs < SERVICE_SHARE * waitingMs;
}

function differing(
  figure: Effect['figure'],
  a: number | null,
  b: number | null,
  least: number,
  share: number,
): Effect[] {
  return a !== null && b !== null && differ(a, b, least, share) ? [{ figure, subject: null, a, b }] : [];
}

function lagDifferences(a: ExperimentFigures, b: ExperimentFigures): Effect[] {
  return b.lags
    .flatMap((own): Effect | [] => {
      const otherLag = a.lags.find(({ id }) => id === own.id) ?? own;
      if (!differ(otherLag.worstUs, own.worstUs, LAG_DIFFERENCE_MIN_US, 0)) return [];
      const isAfterStart = own.isAfterStart ?? otherLag.isAfterStart;
      return {
        figure: 'lag',
        subject: own.id,
        a: otherLag.worstUs / US_PER_MS,
        b: own.worstUs / US_PER_MS,
        ...(isAfterStart && { isAfterStart }),
      };
    })
    .sort((one, next) => Math.abs(next.b - next.a) - Math.abs(one.b - one.a));
}

/**
 * Returns the difference in mean latency: of all writes if the runs differ in their slow ones, or else of the usual writes. A run that is
 * faster because its writes fail has gained nothing. One failure can lower the mean of all writes, but it takes many to move the usual one.
 */
function latencyDifferences(
  a: ExperimentFigures,
  b: ExperimentFigures,
  differsInSlowWrites: boolean,
  differsInOutage: boolean,
): Effect[] {
  const latencyEffectsOf = (mean: 'meanWriteMs' | 'quickWriteMs', failuresMax: number) =>
    differing('latency', a[mean], b[mean], LATENCY_MIN_US / US_PER_MS, LATENCY_SHARE).filter(
      (effect) => Math.sign(effect.b - effect.a) * (a.failedWrites - b.failedWrites) <= failuresMax,
    );
  const ofAll = latencyEffectsOf('meanWriteMs', 0);
  const quickWriteEffects = latencyEffectsOf(
    'quickWriteMs',
    FEW_FAILURES_SHARE * Math.min(a.writes, b.writes),
  );
  // An unfair queue serves a few writes sooner and the rest much later. Unless an outage explains the slow ones, they count.
  const isReversed =
    !differsInOutage && ofAll.some((all) => quickWriteEffects.some((few) => few.b > few.a !== all.b > all.a));
  if (ofAll.length > 0 && (differsInSlowWrites || isReversed)) return ofAll;
  const leavesOut = a.waitedWrites + b.waitedWrites > 0;
  return quickWriteEffects.map((effect) => (leavesOut ? { ...effect, isUsual: true } : effect));
}

/**
 * If two runs differ at all, adds their difference in failed writes (from the first pair of reruns), so that a run with more failures never
 * looks simply better.
 */
export function withFailedWritesDifference(
  effects: readonly Effect[],
  [a, b]: readonly FigureValues[],
): Effect[] {
  const failures = differing('failedWrites', a?.failedWrites ?? null, b?.failedWrites ?? null, 0, 0);
  return effects.length === 0
    ? []
    : [...effects.filter(({ figure }) => figure !== 'failedWrites'), ...failures];
}

function restartDifferences(a: ExperimentFigures, b: ExperimentFigures): Effect[] {
  return b.restarts.flatMap(({ id, views }): Effect[] => {
    const otherViews = a.restarts.find((each) => each.id === id)?.views ?? views;
    return otherViews === views ? [] : [{ figure: 'viewsRestarted', subject: id, a: otherViews, b: views }];
  });
}

/**
 * Returns the difference in cross-zone traffic between two runs, unless the cheaper run spent more time with faults or stopped processes,
 * which is no gain.
 */
function trafficDifferences(a: ExperimentFigures, b: ExperimentFigures): Effect[] {
  const [x, y] = [a.crossZoneBytes, b.crossZoneBytes];
  if (x === null || y === null || !differ(x, y, 0, SIGNIFICANT_TRAFFIC_CHANGE)) return [];
  const [cheaper, dearer] = x < y ? [a, b] : [b, a];
  return cheaper.impairment > dearer.impairment
    ? []
    : [{ figure: 'crossZoneBytes', subject: null, a: x, b: y }];
}

function differ(x: number, y: number, least: number, share: number): boolean {
  return Math.abs(y - x) > Math.max(least, share * Math.min(x, y));
}

/** Returns those of `differences` that another pair of runs (`others`) shows too, in the same direction. */
export function reproducedDifferences(differences: readonly Effect[], others: readonly Effect[]): Effect[] {
  return differences.filter(({ figure, subject, a, b }) =>
    others.some(
      (other) => other.figure === figure && other.subject === subject && other.b > other.a === b > a,
    ),
  );
}

/**
 * Detects a shift in the latency of one Region, which is too small to show in the mean of all writes. `twins` are the matched writes of all
 * pairs of runs.
 */
export function latencyShiftOf(subject: string, twins: readonly WriteLatencyInBothRuns[]): Effect[] {
  const [a, b] = meansOf(twins);
  const hasSameDirection = (without: number, withIt: number) =>
    Math.sign(withIt - without) === Math.sign(b - a);
  const agreeingCount = twins.filter(({ withUs, withoutUs }) => hasSameDirection(withoutUs, withUs)).length;
  if (
    twins.length < TWINS_MIN ||
    Math.abs(b - a) < LATENCY_MIN_US ||
    agreeingCount < TWINS_SHARE * twins.length
  )
    return [];
  return [{ figure: 'latency', subject, a: a / US_PER_MS, b: b / US_PER_MS }];
}

function meansOf(twins: readonly WriteLatencyInBothRuns[]): [without: number, withIt: number] {
  const mean = (side: 'withUs' | 'withoutUs') =>
    twins.reduce((sum, twin) => sum + twin[side], 0) / twins.length;
  return [mean('withoutUs'), mean('withUs')];
}

/** What the checks found in a run: the violations of each check, and the number of lost writes and changes. */
export interface CheckTotals {
  readonly checks: readonly { readonly id: string; readonly violations: number }[];
  readonly lost: number;
}

/** Returns the differences in violations and lost data. These are always reported, and need no second pair of runs. */
export function checkResultDifferences(a: CheckTotals, b: CheckTotals): Effect[] {
  const violationsIn = ({ checks }: CheckTotals, check: string) =>
    checks.find(({ id }) => id === check)?.violations ?? 0;
  const ids = new Set([...a.checks, ...b.checks].map(({ id }) => id));
  const allEffects = [...ids].map((id): Effect => ({
    figure: 'violation',
    subject: id,
    a: violationsIn(a, id),
    b: violationsIn(b, id),
  }));
  allEffects.push({ figure: 'lost', subject: null, a: a.lost, b: b.lost });
  return allEffects.filter((effect) => effect.a !== effect.b);
}

import type { SimTime } from '../../model/time.ts';
import { WHOLE_CLUSTER } from '../../model/tries.ts';
import { HOLD_ELECTIONS } from '../../scenario/document/tries.ts';
import { SAMPLE_INTERVAL_US } from '../run/rates.ts';
import { divertedChangefeeds } from './destinations.ts';
import { LAG_DIFFERENCE_MIN_US } from './effects.ts';
import type { HealthSample } from './health.ts';
import type { TimeThresholds } from './thresholds.ts';
import { UsualLags } from './usual.ts';

/**
 * Decides when a run has recovered: when it is as healthy as the same run without the incident (its reference). No single metric suffices:
 * lag looks normal before it has had time to grow, or while a slow disk halves the writes. So lag, latency and throughput must all be
 * normal from some moment to the end, under the original load and with the original downstreams.
 */

/** Latency has a long tail, so a write is slow only if it takes this many times as long as the slowest without the incident. */
const TAIL_FACTOR = 4;
/** Writes are slow as a whole if their mean latency is more than this many times that of the run without the incident. */
const MEAN_FACTOR = 4;
/** Throughput is too low if it is under this fraction of that of the run without the incident. */
const RATE_SHARE = 0.6;
/** Write counts vary by chance, so a shortfall against the reference run counts only beyond this many standard deviations. */
const RATE_DEVIATIONS = 4;
/** The quantile of a view's staleness that is taken as its normal peak. Higher samples may come from its backfill. */
const HIGH_AGE_QUANTILE = 0.9;

/** The limits for normal lag and latency at one moment, derived from the run without the incident. */
export interface Usual {
  readonly sample: HealthSample;
  readonly lagLimitsUs: ReadonlyMap<string, number>;
  readonly slowUs: number;
  /** The limit for the mean latency over the holding time that starts at this sample. */
  readonly slowMeanUs: number;
  readonly hasFailures: boolean;
}

export interface RecoveryCriteria {
  readonly usual: readonly Usual[];
  readonly electionUs: number;
  /** The samples of the run without a remedy. A changefeed that has ended there too is not expected to recover. */
  readonly untouched: readonly HealthSample[];
  /** The ids of the changefeeds and views, or `WHOLE_CLUSTER`, that are ignored when judging a recovery. */
  readonly leftOut: readonly string[];
  /** The ids of subjects that are unhealthy even without the incident. They count as recovered only while nothing blocks them. */
  readonly judgedByWaits: readonly string[];
}

/** The times of the last samples after the remedy with abnormal lag, and with abnormal writes or reads; null if there is none. */
export interface LastTrouble {
  readonly lagAt: SimTime | null;
  readonly serviceAt: SimTime | null;
}

/**
 * Returns the limits for normal behaviour at each sample of the run without the incident. With `hasLocks`, writes wait for each other at
 * rare, random moments, so the slowest write and any failure apply to the whole run. So does the peak staleness of `views`, since it
 * depends on the drifting phases of the changefeed and the barriers.
 */
export function usualOf(
  samples: readonly HealthSample[],
  { electionUs, waitsUs }: Pick<TimeThresholds, 'electionUs' | 'waitsUs'>,
  hasLocks: boolean,
  views: readonly string[] = [],
): Usual[] {
  const lags = new UsualLags(electionUs);
  const hold = holdSamplesOf(electionUs);
  // The first writes wait for routes and timestamps, so they are left out.
  const settled = samples.findIndex(({ answered }) => answered > 0) + 1;
  const serviceBetween = (from: number, to: number) => {
    const near = samples.slice(Math.max(settled, from), to + 1);
    const slowestUs = near.reduce((most, sample) => Math.max(most, sample.slowestUs ?? 0), 0);
    const hasFailures = (near.at(-1)?.failed ?? 0) > (samples[from - 1]?.failed ?? 0);
    return { slowUs: Math.max(waitsUs, TAIL_FACTOR * slowestUs), hasFailures };
  };
  const always = hasLocks ? serviceBetween(0, samples.length) : null;
  const meansUs = samples.map((_, i) => meanLatencyUs(samples, i, hold));
  const highestMeanUs = (from: number, to: number) =>
    meansUs.slice(Math.max(0, from), to + 1).reduce<number>((most, us) => Math.max(most, us ?? 0), 0);
  const alwaysMeanUs = hasLocks ? highestMeanUs(0, samples.length) : null;
  const highAgesUs = views.map((id) => {
    const ages = samples.flatMap(({ lagsUs }) => lagsUs.get(id) ?? []).sort((a, b) => a - b);
    return [id, ages[Math.floor(HIGH_AGE_QUANTILE * ages.length)] ?? 0] as const;
  });
  return samples.map((sample, i) => {
    const { slowUs, hasFailures } = always ?? serviceBetween(i - hold, i + hold);
    const lagLimitsUs = lags.limitsAt(sample.at, sample.lagsUs);
    for (const [id, us] of highAgesUs.filter(([each]) => lagLimitsUs.has(each)))
      lagLimitsUs.set(id, Math.max(lagLimitsUs.get(id) ?? 0, us + LAG_DIFFERENCE_MIN_US));
    // A reference without writes at this time sets no limit.
    const slowMeanUs = MEAN_FACTOR * (alwaysMeanUs ?? highestMeanUs(i - hold, i + hold)) || Infinity;
    return { sample, lagLimitsUs, hasFailures, slowMeanUs, slowUs: Math.max(slowUs, sample.slowestUs ?? 0) };
  });
}

/** Returns when lag and service were last abnormal after `from`. `samples` must cover the whole run, from time 0. */
export function lastTroubleOf(
  samples: readonly HealthSample[],
  from: SimTime,
  criteria: RecoveryCriteria,
): LastTrouble {
  const lastWhere = (isBad: typeof isLagUnusual) =>
    samples.findLast((sample, i) => sample.at > from && isBad(samples, i, criteria))?.at ?? null;
  return {
    lagAt: isLagRising(samples, from, criteria) ? (samples.at(-1)?.at ?? null) : lastWhere(isLagUnusual),
    serviceAt: lastWhere((...args) => isServiceUnusual(...args) || isRateLow(...args) || isMeanHigh(...args)),
  };
}

/**
 * Returns the time from which lag, latency and throughput stay normal; null if that has not lasted long enough when the run ends. No
 * minimum applies to a run that has finished its work (`isAtRest`).
 */
export function recoveredAt(
  samples: readonly HealthSample[],
  from: SimTime,
  isAtRest: boolean,
  criteria: RecoveryCriteria,
): SimTime | null {
  const { lagAt, serviceAt } = lastTroubleOf(samples, from, criteria);
  const troubleAt = Math.max(lagAt ?? -1, serviceAt ?? -1);
  const end = Math.max(from, samples.at(-1)?.at ?? 0);
  const at = troubleAt < 0 ? from : (samples.find((sample) => sample.at > troubleAt)?.at ?? null);
  if (isAtRest) return at ?? end;
  return at !== null && end - at >= HOLD_ELECTIONS * criteria.electionUs ? at : null;
}

/** True if a run looks healthy at its end, but has not been so for long enough to count as recovered. */
export function isRecoveryUnconfirmed(
  samples: readonly HealthSample[],
  from: SimTime,
  isAtRest: boolean,
  criteria: RecoveryCriteria,
): boolean {
  const { lagAt, serviceAt } = lastTroubleOf(samples, from, criteria);
  const calmUs = (samples.at(-1)?.at ?? 0) - Math.max(lagAt ?? from, serviceAt ?? from);
  return calmUs >= criteria.electionUs && recoveredAt(samples, from, isAtRest, criteria) === null;
}

/** Returns the changefeeds that, at sample `i`, no longer replicate what they do without the incident or without a mitigation. */
export function divertedAt(
  samples: readonly HealthSample[],
  i: number,
  { usual, untouched }: RecoveryCriteria,
) {
  const baselines = [atOrLast(usual, i)?.sample, atOrLast(untouched, i)].flatMap(
    (each) => each?.destinations ?? [],
  );
  return divertedChangefeeds(samples[i]?.destinations ?? new Map(), ...baselines);
}

/** True if the clients offer less load at sample `i` than they do without a mitigation. */
export function shedsLoadAt(samples: readonly HealthSample[], i: number, { untouched }: RecoveryCriteria) {
  return (samples[i]?.load ?? Infinity) < (atOrLast(untouched, i)?.load ?? 0);
}

/** Returns the mean latency of the writes that end in the `count` samples after sample `i`; null if there are none. */
function meanLatencyUs(samples: readonly HealthSample[], i: number, count: number): number | null {
  const [first, last] = [samples[i], atOrLast(samples, i + count)];
  if (first === undefined || last === undefined || last.ended === first.ended) return null;
  return (last.totalLatencyUs - first.totalLatencyUs) / (last.ended - first.ended);
}

function holdSamplesOf(electionUs: number): number {
  return Math.round((HOLD_ELECTIONS * electionUs) / SAMPLE_INTERVAL_US);
}

/** Returns `items[i]`, or the last item if the list is shorter because its run ended earlier. */
function atOrLast<T>(items: readonly T[], i: number): T | undefined {
  return items[i] ?? items.at(-1);
}

function isHeldUp({ waits }: HealthSample, subject: string, { leftOut, judgedByWaits }: RecoveryCriteria) {
  if (leftOut.includes(subject)) return false;
  return judgedByWaits.includes(subject) ? waits.has(subject) : waits.get(subject) === 'lasting';
}

function isLagUnusual(samples: readonly HealthSample[], i: number, criteria: RecoveryCriteria): boolean {
  const sample = samples[i];
  if (sample === undefined) return false;
  if (divertedAt(samples, i, criteria).length > 0) return true;
  const limitsUs = atOrLast(criteria.usual, i)?.lagLimitsUs;
  return (atOrLast(criteria.untouched, i) ?? sample).lagsUs.keys().some((id) => {
    if (criteria.leftOut.includes(id)) return false;
    const lagUs = sample.lagsUs.get(id);
    // A changefeed that the remedy has removed has no lag, but has not recovered.
    return lagUs === undefined || lagUs > (limitsUs?.get(id) ?? Infinity) || isHeldUp(sample, id, criteria);
  });
}

/** True if a lag is heading for its limit at the run's end: its troughs are rising, and already above the reference run's peaks. */
function isLagRising(samples: readonly HealthSample[], from: SimTime, criteria: RecoveryCriteria): boolean {
  const { usual, electionUs, leftOut } = criteria;
  const hold = holdSamplesOf(electionUs);
  if ((samples.at(-1)?.at ?? 0) - from < 2 * HOLD_ELECTIONS * electionUs) return false;
  return [...(atOrLast(usual, samples.length - 1)?.lagLimitsUs ?? [])].some(([id, limitUs]) => {
    const troughOf = (some: readonly HealthSample[]) =>
      Math.min(...some.flatMap(({ lagsUs }) => lagsUs.get(id) ?? []));
    const [before, last] = [troughOf(samples.slice(-2 * hold, -hold)), troughOf(samples.slice(-hold))];
    const isAbovePeaks = last < Infinity && last > limitUs - LAG_DIFFERENCE_MIN_US;
    return !leftOut.includes(id) && isAbovePeaks && last > before + SAMPLE_INTERVAL_US;
  });
}

function isServiceUnusual(samples: readonly HealthSample[], i: number, criteria: RecoveryCriteria): boolean {
  const [sample, usual] = [samples[i], atOrLast(criteria.usual, i)];
  if (sample === undefined || usual === undefined) return false;
  return (
    (sample.slowestUs ?? 0) > usual.slowUs ||
    (sample.hasOutage && !usual.sample.hasOutage) ||
    (sample.failed > (samples[i - 1]?.failed ?? 0) && !usual.hasFailures) ||
    shedsLoadAt(samples, i, criteria) ||
    isHeldUp(sample, WHOLE_CLUSTER, criteria)
  );
}

/**
 * True if the mean latency is too high over the holding time that ends at sample `i`, and a write that has just ended is slow too. The
 * second condition keeps one long wait from counting for a whole holding time after it has ended.
 */
function isMeanHigh(samples: readonly HealthSample[], i: number, { usual, electionUs }: RecoveryCriteria) {
  const from = Math.max(0, i - holdSamplesOf(electionUs));
  const limitUs = atOrLast(usual, from)?.slowMeanUs ?? Infinity;
  return (samples[i]?.slowestUs ?? 0) > limitUs && (meanLatencyUs(samples, from, i - from) ?? 0) > limitUs;
}

/** True if far fewer writes are answered than in the reference run during the `HOLD_ELECTIONS` election timeouts after sample `i`. */
function isRateLow(samples: readonly HealthSample[], i: number, { usual, electionUs }: RecoveryCriteria) {
  const end = i + holdSamplesOf(electionUs);
  const [first, last, usualFirst, usualLast] = [
    samples[i],
    samples[end],
    usual[i]?.sample,
    usual[end]?.sample,
  ];
  if (!first || !last || !usualFirst || !usualLast) return false;
  const [answered, expected] = [last.answered - first.answered, usualLast.answered - usualFirst.answered];
  const shortfall = expected - answered;
  return (
    answered < RATE_SHARE * expected &&
    shortfall * shortfall > RATE_DEVIATIONS * RATE_DEVIATIONS * (expected + answered)
  );
}

import { US_PER_S, type SimTime } from '../../model/time.ts';
import { HOLD_ELECTIONS } from '../../scenario/document/tries.ts';
import type { HealthSample } from './health.ts';
import type { Usual } from './usual.ts';

/**
 * When a run is usual again. No single sign will do: the lag looks usual before it has had time to grow, or while a slow disk halves the
 * writes, and a changefeed still follows while its backlog grows. So all signs must hold, from some moment to the end.
 */

/** A lag is usual up to this factor, plus this share of an election timeout. */
const LAG = { factor: 1.5, slack: 0.3 };
/** The share of the usual writes that must be answered. */
const RATE_SHARE = 0.6;
/** A light load's count of writes scatters. A shortfall counts only beyond this many standard deviations. */
const RATE_DEVIATIONS = 3;

export interface RecoveryCriteria {
  readonly usual: Usual;
  readonly electionUs: number;
  /** The highest usual lag of each changefeed and view that is judged. */
  readonly lagLimitsUs: ReadonlyMap<string, number>;
  /** The samples of the run in which nothing is done. They say what its script has ended or lowered by itself. */
  readonly untouched: readonly HealthSample[];
}

/** The time of the last sample after the fork at which the lags, and the writes and reads, were not usual; null if there is none. */
export interface LastTrouble {
  readonly lagAt: SimTime | null;
  readonly serviceAt: SimTime | null;
}

export function usualLagLimitUs(usualUs: number, electionUs: number): number {
  return LAG.factor * usualUs + LAG.slack * electionUs;
}

/** `samples` are a whole run's, from time 0. */
export function lastTroubleOf(
  samples: readonly HealthSample[],
  from: SimTime,
  criteria: RecoveryCriteria,
): LastTrouble {
  const lastWhere = (isBad: typeof isLagUnusual) =>
    samples.findLast((sample, i) => sample.at > from && isBad(samples, i, criteria))?.at ?? null;
  return {
    lagAt: isLagRising(samples, from, criteria) ? (samples.at(-1)?.at ?? null) : lastWhere(isLagUnusual),
    serviceAt: lastWhere((...args) => isServiceUnusual(...args) || isRateLow(...args)),
  };
}

/**
 * Returns the moment from which all is usual, or null if that has not lasted long enough by the end. A run that has come to rest has nothing
 * left to go wrong, so it need not last.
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

function isLagUnusual(
  samples: readonly HealthSample[],
  i: number,
  { lagLimitsUs, untouched }: RecoveryCriteria,
): boolean {
  return [...lagLimitsUs].some(([id, limitUs]) => {
    const lagUs = samples[i]?.lagsUs.get(id);
    // A changefeed that a try has removed has no lag, but has not recovered.
    return lagUs === undefined
      ? (untouched[i] ?? untouched.at(-1))?.lagsUs.has(id) === true
      : lagUs > limitUs;
  });
}

/** True if a lag is still under its limit at the end, but on its way there. A lag is a sawtooth, so its troughs are compared. */
function isLagRising(samples: readonly HealthSample[], from: SimTime, criteria: RecoveryCriteria): boolean {
  const { usual, electionUs, lagLimitsUs } = criteria;
  const [end, holdUs] = [samples.at(-1)?.at ?? 0, HOLD_ELECTIONS * electionUs];
  if (end - from < 2 * holdUs) return false;
  return [...lagLimitsUs.keys()].some((id) => {
    const troughBy = (to: SimTime) =>
      Math.min(
        ...samples.flatMap(({ at, lagsUs }) => (at > to - holdUs && at <= to ? (lagsUs.get(id) ?? []) : [])),
      );
    const trough = troughBy(end);
    return (
      trough < Infinity &&
      trough > (usual.lagsUs.get(id) ?? 0) &&
      trough > troughBy(end - holdUs) + (LAG.slack * electionUs) / 2
    );
  });
}

function isServiceUnusual(samples: readonly HealthSample[], i: number, { usual }: RecoveryCriteria): boolean {
  const [before, sample] = [samples[i - 1], samples[i]];
  if (before === undefined || sample === undefined) return false;
  return (
    (sample.slowestUs ?? 0) > usual.slowUs ||
    sample.hasReadGap ||
    (!usual.hasFailures && sample.failed > before.failed) ||
    (!usual.hasGaps && sample.withoutServiceUs > before.withoutServiceUs)
  );
}

/** True if too few writes are answered in the election timeouts that follow a sample. The load is that of the run in which nothing is done. */
function isRateLow(
  samples: readonly HealthSample[],
  i: number,
  { usual, untouched, electionUs }: RecoveryCriteria,
): boolean {
  const [first, next] = [samples[i], samples[i + 1]];
  if (first === undefined || next === undefined) return false;
  const end = i + Math.round((HOLD_ELECTIONS * electionUs) / (next.at - first.at));
  const last = samples[end];
  if (last === undefined) return false;
  const load = Math.min(usual.load, ...[i, end].map((each) => untouched[each]?.load ?? 0));
  const expected = (usual.ratePerLoad * load * (last.at - first.at)) / US_PER_S;
  const answered = last.answered - first.answered;
  const shortfall = expected - answered;
  return (
    answered < RATE_SHARE * expected && shortfall * shortfall > RATE_DEVIATIONS * RATE_DEVIATIONS * expected
  );
}

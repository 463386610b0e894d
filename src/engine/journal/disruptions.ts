import { must } from '../../base/assert.ts';
import { haveSameRoot, rootCausesOf } from '../../model/cause.ts';
import type { Disruption, DisruptionCause, SpikePeak } from '../../model/disruption.ts';
import type { LagPoint } from '../../model/journal.ts';
import type { SimTime } from '../../model/time.ts';
import { totalDurationOf } from '../../model/waterfall.ts';
import type { CheckpointAgeLog } from '../figures/age-log.ts';
import { SAMPLE_INTERVAL_US } from '../run/rates.ts';
import { lagBreakdownRows, HEALTHY_LAG_CAUSES } from '../waterfall/lag.ts';
import type { WaitCausePeriod, WaitCauseTrack } from './cause-log.ts';

type Said = Pick<DisruptionCause, 'says'>;

/**
 * A lag peak is a spike if it exceeds the normal lag by `us`, and by the fraction `share`. Without a failure or a slow view as its cause,
 * it needs twice that.
 */
const SPIKE_THRESHOLD = { us: 150_000, share: 1 / 8 };
/**
 * The lag allowed at a changefeed's start. Its first checkpoints also wait for elections and for a scan, for up to about this long on any
 * timers.
 */
const STARTUP_LAG_MAX_US = 2_200_000;
/**
 * Two thresholds for naming the causes of an outage or lag spike. A second failure is named if it lasted this fraction of the first one's
 * time. A recovery step is named as the sole cause if it explains this fraction of the lag's rise.
 */
const CAUSE_SHARE_MIN = 1 / 4;
/** The start of a lag spike is searched for at most this many peaks back, since a lasting fault can keep a spike going for an hour. */
const EARLIER_PEAKS_MAX = 100;

/** Returns the periods in which writes, or a read client, were kept waiting. A period that began before `from` is returned whole. */
export function outagesOf(track: WaitCauseTrack, from: SimTime, to: SimTime): Disruption[] {
  const outages: { from: SimTime; to: SimTime; holds: WaitCausePeriod[] }[] = [];
  for (const waitPeriod of track.between(0, to).sort((a, b) => a.from - b.from)) {
    const last = outages.at(-1);
    if (last === undefined || waitPeriod.from > last.to + SAMPLE_INTERVAL_US)
      outages.push({ ...waitPeriod, holds: [waitPeriod] });
    else Object.assign(last, { to: Math.max(last.to, waitPeriod.to), holds: [...last.holds, waitPeriod] });
  }
  return outages.flatMap((outage) => {
    if (outage.to <= from) return [];
    const firstPeriods = outage.holds.filter(
      (hold, i, all) => all.findIndex((each) => haveSameRoot(each, hold)) === i,
    );
    const causes = firstPeriods.map(({ says, chain, from: since, isFailure }) => {
      const durationUs = totalDurationOf(outage.holds.filter((each) => haveSameRoot(each, { says })));
      return { says, chain, from: since, us: durationUs, isFailure };
    });
    return {
      of: track.of,
      id: track.id,
      from: outage.from,
      to: outage.to,
      peak: null,
      // Prefer the failure that began the outage as its cause: it may still last even while a later failure is being reported.
      causes: mainOf(
        causes,
        causes.find(({ isFailure }) => isFailure),
      ),
    };
  });
}

/**
 * Returns the spikes of a lag. A spike ends when the lag is normal again, or when another failure takes over. A spike that began before
 * `from` is returned whole.
 */
export function lagSpikesOf(
  track: WaitCauseTrack,
  log: CheckpointAgeLog,
  from: SimTime,
  to: SimTime,
): Disruption[] {
  const spikes: (Disruption & { readonly peak: SpikePeak })[] = [];
  let isOpen = false;
  for (const point of log.peaksAndPresent(calmBefore(track, log, from), to)) {
    const usualUs = track.usualUs(point.at);
    const peak = { ...point, usualUs };
    const height = heightOf(track, point);
    const causes = height > 1 ? mainOf(causesAt(track, peak)) : [];
    const [main] = causes;
    const last = isOpen ? spikes.at(-1) : undefined;
    isOpen = main !== undefined && (main.isFailure || isRaisedBy(main, peak, height, isOpen));
    if (main === undefined || !isOpen) continue;
    const beginsAt = Math.min(...causes.map((cause) => cause.from));
    if (last === undefined || (main.isFailure && !last.causes.some((each) => haveSameRoot(each, main)))) {
      spikes.push({ of: track.of, id: track.id, from: beginsAt, to: peak.at, peak, causes });
      continue;
    }
    // Keep the lag spike's earlier causes: the oldest pending change may now be younger than the failure, but the failure still caused the
    // backlog.
    const mergedCauses = [
      ...causes,
      ...last.causes.filter((old) => !causes.some((each) => haveSameRoot(each, old))),
    ];
    const startTimeOf = (cause: DisruptionCause) =>
      last.causes.find((old) => haveSameRoot(old, cause))?.from ?? cause.from;
    const higherPeak = peak.us > last.peak.us && {
      peak,
      causes: mainOf(mergedCauses.map((each) => ({ ...each, from: startTimeOf(each) }))),
    };
    spikes[spikes.length - 1] = { ...last, to: peak.at, ...higherPeak };
  }
  return spikes.filter((spike) => spike.to > from);
}

/** Sets `until` on each cause of an outage or lag spike that ended before the outage or spike did. */
export function withEndsOfCauses(cost: Disruption, track: WaitCauseTrack): Disruption {
  const causes = cost.causes.map((cause) => {
    const until = track.between(cause.from, cost.to).findLast((each) => haveSameRoot(each, cause))?.to;
    return until !== undefined && until < cost.to ? { ...cause, until } : cause;
  });
  return { ...cost, causes };
}

/** Returns how far a lag peak exceeds the normal lag, as a multiple of the threshold for a spike. Above 1 the peak counts as abnormal. */
function heightOf(track: WaitCauseTrack, peak: LagPoint): number {
  const usualUs = Math.max(track.usualUs(peak.at), track.isStarting(peak) ? STARTUP_LAG_MAX_US : 0);
  return (peak.us - usualUs) / Math.max(SPIKE_THRESHOLD.us, SPIKE_THRESHOLD.share * usualUs);
}

/**
 * True if a cause other than a failure, such as a slow view, explains an unusually high lag peak. Within an ongoing spike (`isWithin`) the
 * cause may be brief, since earlier causes account for part of the lag.
 */
function isRaisedBy(
  { says, us }: DisruptionCause,
  peak: SpikePeak,
  height: number,
  isWithin: boolean,
): boolean {
  return (
    (height > 2 || says[0] === 'cause.view-slow') &&
    (isWithin || us > CAUSE_SHARE_MIN * (peak.us - peak.usualUs))
  );
}

/** Returns when the lag was last normal before `from`: the time just before the earliest of the consecutive higher-than-normal peaks. */
function calmBefore(track: WaitCauseTrack, log: CheckpointAgeLog, from: SimTime): SimTime {
  let at = from;
  for (let i = 0; i < EARLIER_PEAKS_MAX; i++) {
    const peak = log.curve(at + 1, at)?.points[0];
    if (peak === undefined || heightOf(track, peak) <= 1) break;
    at = peak.at - 1;
  }
  return at;
}

/** Returns the causes of the lag at a peak, leaving out ordinary work and unknown causes. */
function causesAt(track: WaitCauseTrack, { at, us: lagUs }: LagPoint): DisruptionCause[] {
  const causePeriods = track.between(at - lagUs, at);
  // A small backlog is ordinary: rows also queue behind each barrier in a healthy cluster.
  const isOrdinary = ({ says: [kind] }: WaitCausePeriod) =>
    HEALTHY_LAG_CAUSES.has(kind) ||
    kind === 'cause.unknown' ||
    (kind === 'cause.backlog' && lagUs <= track.boundUs);
  return lagBreakdownRows(track, at, lagUs).flatMap(({ cause, bars }) => {
    const first = cause && causePeriods.find((hold) => haveSameRoot(hold, cause));
    if (first === null || first === undefined || isOrdinary(first)) return [];
    if (isCovered(first, causePeriods)) return [];
    const { says, chain, from, isFailure } = first;
    const durationUs = totalDurationOf(bars);
    return { says, chain, from, us: durationUs, isFailure: isFailure && durationUs >= SAMPLE_INTERVAL_US };
  });
}

/** True if another cause blocked all progress anyway for as long as the cause of `first` lasted. */
function isCovered(first: WaitCausePeriod, holds: readonly WaitCausePeriod[]): boolean {
  const end = holds.findLastIndex((hold) => haveSameRoot(hold, first));
  const previousPeriod = holds[holds.indexOf(first) - 1];
  if (
    previousPeriod !== undefined &&
    previousPeriod.blocksUntil > must(holds[end], 'last hold').to &&
    !isAmong(previousPeriod, first)
  )
    return first.isFailure;
  return holds.slice(end + 1).some(({ blocksSince }) => blocksSince < first.from);
}

/**
 * Returns the one or two main causes of an outage or lag spike. Failures come first. A recovery step, such as an election, is listed second
 * only if it took longer than the first cause or was the earliest.
 */
function mainOf(causes: readonly DisruptionCause[], earliest?: DisruptionCause): DisruptionCause[] {
  const [first, ...rest] = causes.toSorted(
    (a, b) => Number(b.isFailure) - Number(a.isFailure) || b.us - a.us,
  );
  if (first === undefined) return [];
  const secondCause = rest.find(
    (each) =>
      (each === earliest || each.us > (each.isFailure ? CAUSE_SHARE_MIN : 1) * first.us) &&
      !isAmong(each, first),
  );
  return secondCause === undefined ? [first] : [first, secondCause];
}

/**
 * True if `other` already covers `cause`: “store 2 is down” adds nothing to “store 2 and store 3 are down”, nor a second process to a zone
 * that is cut off.
 */
function isAmong(cause: Said, other: Said): boolean {
  const failures = failuresOf(other);
  return failuresOf(cause).every((each) => failures.includes(each));
}

function failuresOf(cause: Said): string[] {
  return rootCausesOf(cause).flatMap((statement) => {
    if (statement[0] === 'cause.down' || statement[0] === 'cause.paused')
      return statement[1].split(', ').map((process) => `${statement[0]} ${process}`);
    return statement.slice(0, statement[0] === 'cause.zone-cut-off' ? 2 : undefined).join(' ');
  });
}

import { must } from '../../base/assert.ts';
import { haveSameRoot, rootsOf } from '../../model/cause.ts';
import type { Cost, CostCause, Peak } from '../../model/cost.ts';
import type { LagPoint } from '../../model/journal.ts';
import type { SimTime } from '../../model/time.ts';
import { durationOf } from '../../model/waterfall.ts';
import type { AgeLog } from '../figures/age-log.ts';
import { SAMPLE_US } from '../run/rates.ts';
import { lagRows, ORDINARY } from '../waterfall/lag.ts';
import type { Hold, Track } from './cause-log.ts';

type Said = Pick<CostCause, 'says'>;

/** A peak is a spike if it exceeds the usual lag by this much, and by this share. Without a failure or a slow view behind it, by twice that. */
const SPIKE = { us: 150_000, share: 1 / 8 };
/** The first checkpoints also wait for elections and for a scan, on any timers for up to about this long. */
const START_US = 2_200_000;
/** A second failure is named if it has held for this share of the first one's time, and a step alone for this share of the rise. */
const SHARE = 1 / 4;
/** A spike is followed back for at most so many peaks, since a lasting fault can keep it open for an hour. */
const EARLIER_PEAKS_MAX = 100;

/** The times in which something kept writes, or a reader, waiting. One that began before `from` is told whole. */
export function outagesOf(track: Track, from: SimTime, to: SimTime): Cost[] {
  const outages: { from: SimTime; to: SimTime; holds: Hold[] }[] = [];
  for (const hold of track.between(0, to).sort((a, b) => a.from - b.from)) {
    const last = outages.at(-1);
    if (last === undefined || hold.from > last.to + SAMPLE_US) outages.push({ ...hold, holds: [hold] });
    else Object.assign(last, { to: Math.max(last.to, hold.to), holds: [...last.holds, hold] });
  }
  return outages.flatMap((outage) => {
    if (outage.to <= from) return [];
    const firsts = outage.holds.filter(
      (hold, i, all) => all.findIndex((each) => haveSameRoot(each, hold)) === i,
    );
    const causes = firsts.map(({ says, chain, from: since, isFailure }) => {
      const us = durationOf(outage.holds.filter((each) => haveSameRoot(each, { says })));
      return { says, chain, from: since, us, isFailure };
    });
    return {
      of: track.of,
      id: track.id,
      from: outage.from,
      to: outage.to,
      peak: null,
      // A later failure may hide the one that began the outage, although that still holds.
      causes: mainOf(
        causes,
        causes.find(({ isFailure }) => isFailure),
      ),
    };
  });
}

/**
 * The spikes of a lag. One ends when the lag is as usual again, or when another failure takes over. One that began before `from` is
 * told whole.
 */
export function spikesOf(track: Track, log: AgeLog, from: SimTime, to: SimTime): Cost[] {
  const spikes: (Cost & { readonly peak: Peak })[] = [];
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
    const begins = Math.min(...causes.map((cause) => cause.from));
    if (last === undefined || (main.isFailure && !last.causes.some((each) => haveSameRoot(each, main)))) {
      spikes.push({ of: track.of, id: track.id, from: begins, to: peak.at, peak, causes });
      continue;
    }
    // The oldest change may be younger than the failure by now, but the backlog that it left is still its doing.
    const merged = [
      ...causes,
      ...last.causes.filter((old) => !causes.some((each) => haveSameRoot(each, old))),
    ];
    const since = (cause: CostCause) =>
      last.causes.find((old) => haveSameRoot(old, cause))?.from ?? cause.from;
    const higher = peak.us > last.peak.us && {
      peak,
      causes: mainOf(merged.map((each) => ({ ...each, from: since(each) }))),
    };
    spikes[spikes.length - 1] = { ...last, to: peak.at, ...higher };
  }
  return spikes.filter((spike) => spike.to > from);
}

/** Above 1, a peak is raised. */
function heightOf(track: Track, peak: LagPoint): number {
  const usualUs = Math.max(track.usualUs(peak.at), track.isStarting(peak) ? START_US : 0);
  return (peak.us - usualUs) / Math.max(SPIKE.us, SPIKE.share * usualUs);
}

/** Of a cause that is no failure. Within a spike it need not explain much, since the causes before it have a share. */
function isRaisedBy({ says, us }: CostCause, peak: Peak, height: number, isWithin: boolean): boolean {
  return (height > 2 || says[0] === 'cause.view-slow') && (isWithin || us > SHARE * (peak.us - peak.usualUs));
}

/** Goes back from a moment for as long as the peaks are raised. */
function calmBefore(track: Track, log: AgeLog, from: SimTime): SimTime {
  let at = from;
  for (let i = 0; i < EARLIER_PEAKS_MAX; i++) {
    const peak = log.curve(at + 1, at)?.points[0];
    if (peak === undefined || heightOf(track, peak) <= 1) break;
    at = peak.at - 1;
  }
  return at;
}

/** Leaves out ordinary work, and what is not known. */
function causesAt(track: Track, { at, us: lagUs }: LagPoint): CostCause[] {
  const holds = track.between(at - lagUs, at);
  // Rows also queue in a healthy cluster, behind each barrier.
  const isOrdinary = ({ says: [kind] }: Hold) =>
    ORDINARY.has(kind) || kind === 'cause.unknown' || (kind === 'cause.backlog' && lagUs <= track.boundUs);
  return lagRows(track, at, lagUs).flatMap(({ cause, bars }) => {
    const first = cause && holds.find((hold) => haveSameRoot(hold, cause));
    if (first === null || first === undefined || isOrdinary(first)) return [];
    if (isCovered(first, holds)) return [];
    const { says, chain, from, isFailure } = first;
    const us = durationOf(bars);
    return { says, chain, from, us, isFailure: isFailure && us >= SAMPLE_US };
  });
}

/** For as long as a cause held, another let nothing through anyway. */
function isCovered(first: Hold, holds: readonly Hold[]): boolean {
  const end = holds.findLastIndex((hold) => haveSameRoot(hold, first));
  const before = holds[holds.indexOf(first) - 1];
  if (
    before !== undefined &&
    before.blocksUntil > must(holds[end], 'last hold').to &&
    !isAmong(before, first)
  )
    return first.isFailure;
  return holds.slice(end + 1).some(({ blocksSince }) => blocksSince < first.from);
}

/** The steps of a recovery follow from a failure, so they are named after it, and only if they took longer. */
function mainOf(causes: readonly CostCause[], earliest?: CostCause): CostCause[] {
  const [first, ...rest] = causes.toSorted(
    (a, b) => Number(b.isFailure) - Number(a.isFailure) || b.us - a.us,
  );
  if (first === undefined) return [];
  const second = rest.find(
    (each) =>
      (each === earliest || each.us > (each.isFailure ? SHARE : 1) * first.us) && !isAmong(each, first),
  );
  return second === undefined ? [first] : [first, second];
}

/** “Store 2 is down” adds nothing to “store 2 and store 3 are down”, nor a second process to a zone that is cut off. */
function isAmong(cause: Said, other: Said): boolean {
  const told = failuresOf(other);
  return failuresOf(cause).every((each) => told.includes(each));
}

function failuresOf(cause: Said): string[] {
  return rootsOf(cause).flatMap((says) => {
    if (says[0] === 'cause.down' || says[0] === 'cause.paused')
      return says[1].split(', ').map((process) => `${says[0]} ${process}`);
    return says.slice(0, says[0] === 'cause.zone-cut-off' ? 2 : undefined).join(' ');
  });
}

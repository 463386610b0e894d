import { haveSameRoot } from '../../model/cause.ts';
import type { Cost, CostCause } from '../../model/cost.ts';
import type { LagPoint } from '../../model/journal.ts';
import type { SimTime } from '../../model/time.ts';
import { durationOf } from '../../model/waterfall.ts';
import type { AgeLog } from '../figures/age-log.ts';
import { SAMPLE_US } from '../run/rates.ts';
import { lagRows } from '../waterfall/lag.ts';
import type { Hold, Track } from './cause-log.ts';

/** A peak is a spike if it exceeds the usual lag by this much, and by this share. Without a failure behind it, by twice that. */
const SPIKE = { us: 150_000, share: 1 / 8 };
/** A second failure is named if it has held for this share of the first one's time. */
const SECOND_SHARE = 1 / 4;

/** The times between two moments in which something kept writes, or a reader, waiting. */
export function outagesOf(track: Track, from: SimTime, to: SimTime): Cost[] {
  const outages: { from: SimTime; to: SimTime; holds: Hold[] }[] = [];
  for (const hold of track.between(from, to).sort((a, b) => a.from - b.from)) {
    const last = outages.at(-1);
    if (last === undefined || hold.from > last.to + SAMPLE_US) outages.push({ ...hold, holds: [hold] });
    else Object.assign(last, { to: Math.max(last.to, hold.to), holds: [...last.holds, hold] });
  }
  return outages.map((outage) => {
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

/** The spikes of a lag between two moments. One ends when the lag is as usual again, or when another failure takes over. */
export function spikesOf(track: Track, log: AgeLog, from: SimTime, to: SimTime): Cost[] {
  const spikes: (Cost & { readonly peak: LagPoint })[] = [];
  let isOpen = false;
  for (const peak of log.peaksAndPresent(from, to)) {
    const usualUs = track.usualUs(peak.at);
    const height = (peak.us - usualUs) / Math.max(SPIKE.us, SPIKE.share * usualUs);
    const causes = height > 1 ? mainOf(causesAt(track, peak)) : [];
    const [main] = causes;
    const last = isOpen ? spikes.at(-1) : undefined;
    // The first checkpoints also wait for elections and for a scan.
    const isStart = !track.knowsUsual(peak.at) && peak.us < 2 * usualUs;
    isOpen = main !== undefined && (main.isFailure || (height > 2 && !isStart));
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
  return spikes;
}

function causesAt(track: Track, { at, us: lagUs }: LagPoint): CostCause[] {
  const holds = track.between(at - lagUs, at);
  return lagRows(track, at, lagUs).flatMap(({ cause, bars }) => {
    const first = cause && holds.find((hold) => haveSameRoot(hold, cause));
    if (first === null || first === undefined) return [];
    const { says, chain, from, isFailure } = first;
    const us = durationOf(bars);
    return { says, chain, from, us, isFailure: isFailure && us >= SAMPLE_US };
  });
}

/** The steps of a recovery follow from a failure, so they are named after it, and only if they took longer. */
function mainOf(causes: readonly CostCause[], earliest?: CostCause): CostCause[] {
  const [first, ...rest] = causes.toSorted(
    (a, b) => Number(b.isFailure) - Number(a.isFailure) || b.us - a.us,
  );
  if (first === undefined) return [];
  const second = rest.find(
    (each) =>
      (each === earliest || each.us > (each.isFailure ? SECOND_SHARE : 1) * first.us) &&
      !isAmong(each, first),
  );
  return second === undefined ? [first] : [first, second];
}

/** “Store 2 is down” adds nothing to “store 2 and store 3 are down”. */
function isAmong({ says }: CostCause, { says: other }: CostCause): boolean {
  const isList = (says[0] === 'cause.down' || says[0] === 'cause.paused') && other[0] === says[0];
  return isList && says[1].split(', ').every((process) => other[1].split(', ').includes(process));
}

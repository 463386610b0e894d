import { isFailureCause } from '../../model/cause.ts';
import { computeFigures } from '../../model/figure-table.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { Incident, LagImpact, ReaderImpact, WriteImpact } from '../../model/postmortem.ts';
import type { TimeRange } from '../../model/range.ts';
import { US_PER_MS, type SimTime } from '../../model/time.ts';
import type { CheckpointAgeLog } from '../figures/age-log.ts';
import { LAG_DIFFERENCE_MIN_US } from '../outcome/effects.ts';
import { lastTroubleOf } from '../outcome/recovered.ts';
import { SAMPLE_INTERVAL_US } from '../run/rates.ts';
import { clientProcesses } from '../servers/clients.ts';
import { regionsOf } from '../servers/regions.ts';
import { fromMs, sortedIds } from './numbers.ts';
import { outagesIn, samplesUntil } from './periods.ts';
import { keyScopeOf, realCountOf, type PlayedRun } from './played-run.ts';

export type Impact = Pick<Incident, 'writes' | 'lags' | 'readers' | 'failedReads' | 'shortage'>;

/** Writes are worse than without the incident if their slowest one or their number differs by this factor. */
const DEGRADED_FACTOR = 1.5;

/** Measures what clients, changefeeds, views and Regions went through during one incident. */
export function impactOf(range: TimeRange, played: PlayedRun): Impact {
  const { meter } = played.recorder.recorded;
  const writes = writeImpactOf(range, played);
  const failedBy = (at: SimTime) => samplesUntil(played.final.samples, at).at(-1)?.failed ?? 0;
  const { service, reads } = played.final.outcome;
  const hasFailedReads = service.failedReads + (reads?.failed ?? 0) > 0;
  const lagsOf = (kind: LagImpact['kind'], logs: ReadonlyMap<string, CheckpointAgeLog>) =>
    [...logs].flatMap(([id, log]) => lagImpactOf({ kind, id }, log, range, played) ?? []);
  return {
    writes,
    lags: [...lagsOf('changefeed', meter.changefeeds), ...lagsOf('view', meter.views)].sort(
      (a, b) => b.peakMs - a.peakMs,
    ),
    readers: readerImpactsOf(range, played),
    failedReads: hasFailedReads ? Math.max(0, failedBy(range.to) - failedBy(range.from) - writes.failed) : 0,
    shortage: shortageOf(range, played),
  };
}

function writeImpactOf(range: TimeRange, played: PlayedRun): WriteImpact {
  const { run, recorder, reference, final, criteria } = played;
  const { from, to } = range;
  const figures = computeFigures(recorder.recorded.meter.stretch(run, from, to));
  const referenceEnd = reference.run.world.now;
  const normal = computeFigures(
    reference.meter.stretch(reference.run, Math.min(from, referenceEnd), Math.min(to, referenceEnd)),
  );
  // Service also counts as abnormal while only readers suffer.
  const isWorse =
    (figures.failedWrites ?? 0) > (normal.failedWrites ?? 0) ||
    (figures.slowestWriteMs ?? 0) > DEGRADED_FACTOR * (normal.slowestWriteMs ?? 0) ||
    DEGRADED_FACTOR * (figures.writes ?? 0) < (normal.writes ?? 0) ||
    reference === recorder.recorded;
  return {
    count: figures.writes ?? 0,
    normalCount: reference === recorder.recorded || referenceEnd < to ? null : normal.writes,
    failed: figures.failedWrites ?? 0,
    waiting: figures.waitingWrites ?? 0,
    slowestMs: figures.slowestWriteMs,
    normalSlowestMs: reference === recorder.recorded ? null : normal.slowestWriteMs,
    isDegraded: isWorse && lastTroubleOf(samplesUntil(final.samples, to), from, criteria).serviceAt !== null,
    outage: outageOf(range, figures.withoutServiceMs ?? 0, played),
  };
}

function outageOf(range: TimeRange, totalMs: number, played: PlayedRun): WriteImpact['outage'] {
  const { run } = played;
  const outages = outagesIn(range, played);
  if (outages.length === 0) return null;
  const unionOf = <T>(sets: readonly (ReadonlySet<T> | null)[]) =>
    sets.includes(null) ? null : new Set(sets.flatMap((set) => [...(set ?? [])]));
  const zones = unionOf(outages.map((outage) => outage.zones));
  const isEveryZone = zones === null || clientProcesses(run.world).every(({ zone }) => zones.has(zone));
  return {
    totalMs,
    periods: outages.length,
    keys: keyScopeOf(unionOf(outages.map(({ regions }) => regions)), run),
    zones: isEveryZone ? [] : [...zones].sort(),
    clients: isolatedClientsOf(range, played),
    isOpen: outages.some(({ until }) => until === null),
  };
}

/** Returns the clients at which every failure that blocked writes lay, such as one end of a partition; empty unless there are other clients. */
function isolatedClientsOf({ from, to }: TimeRange, { run, recorder }: PlayedRun): ProcessId[] {
  const all = clientProcesses(run.world).map(({ id }) => id);
  const ofEachWait = recorder.waits
    .filter((wait) => wait.what[0] === 'waiter.writes' && wait.to > from && wait.from <= to)
    .flatMap(({ cause }) => (isFailureCause(cause) ? [all.filter((id) => cause.who.includes(id))] : []));
  const clients = all.filter((id) => ofEachWait.some((own) => own.includes(id)));
  return clients.length < all.length && ofEachWait.every((own) => own.length > 0) ? clients : [];
}

/** Returns what happened to the lag of a changefeed or view; null if it stayed normal. */
function lagImpactOf(
  subject: Pick<LagImpact, 'kind' | 'id'>,
  log: CheckpointAgeLog,
  { from, to }: TimeRange,
  played: PlayedRun,
): LagImpact | null {
  const { id } = subject;
  const { final, criteria } = played;
  if (criteria.leftOut.includes(id)) return null;
  const limitAt = (at: SimTime) =>
    (criteria.usual[Math.floor(at / SAMPLE_INTERVAL_US) - 1] ?? criteria.usual.at(-1))?.lagLimitsUs.get(id) ??
    Infinity;
  const samples = samplesUntil(final.samples, to);
  const lastAbnormal = samples.findLast(
    ({ at, lagsUs, waits }) =>
      at > from && ((lagsUs.get(id) ?? 0) > limitAt(at) || waits.get(id) === 'lasting'),
  );
  if (lastAbnormal === undefined) return null;
  const advances = log.curve(from, to)?.points ?? [];
  const finalUs = log.ageAt(to);
  const peaks = [
    ...advances.filter(({ at }) => at > from),
    ...(finalUs === null ? [] : [{ at: to, us: finalUs }]),
  ];
  const peak = peaks.reduce((a, b) => (b.us > a.us ? b : a), { at: from, us: 0 });
  const isKnown = limitAt(peak.at) < Infinity && !criteria.judgedByWaits.includes(id);
  const normalUs = isKnown ? limitAt(peak.at) - LAG_DIFFERENCE_MIN_US : null;
  const times = advances.map(({ at }) => at);
  const isOpen = lastAbnormal === samples.at(-1);
  const pauses = times.flatMap((at, i) => {
    const until = times[i + 1] ?? null;
    return until === null && (finalUs === null || !isOpen) ? [] : { from: at, until, us: (until ?? to) - at };
  });
  const isElevated = !isKnown || peak.us > limitAt(peak.at);
  const stallUs = Math.max(
    normalPauseUsOf(subject, played) + LAG_DIFFERENCE_MIN_US,
    (peak.us - (normalUs ?? 0)) / 2,
  );
  const stalls = pauses
    .filter((pause) => isElevated && pause.us >= stallUs && pause.from < lastAbnormal.at)
    .map((pause) => ({ from: pause.from, until: pause.until }));
  const settledAt = Math.max(lastAbnormal.at, stalls.at(-1)?.until ?? 0);
  const canCatchUp = isElevated && !isOpen && finalUs !== null;
  return {
    ...subject,
    peakMs: peak.us / US_PER_MS,
    normalMs: normalUs && normalUs / US_PER_MS,
    isElevated,
    stalls,
    caughtUpAt: canCatchUp
      ? (times.find((at) => at >= settledAt && (log.ageAt(at) ?? 0) <= limitAt(at)) ?? null)
      : null,
    finalMs: finalUs && finalUs / US_PER_MS,
  };
}

/** Returns the median time between two advances of a changefeed or view without the incident; 0 if that is not known. */
function normalPauseUsOf(
  { kind, id }: Pick<LagImpact, 'kind' | 'id'>,
  { reference, recorder }: PlayedRun,
): number {
  if (reference === recorder.recorded) return 0;
  const log = reference.meter[kind === 'view' ? 'views' : 'changefeeds'].get(id);
  const times = log?.curve(0, reference.run.world.now)?.points.map(({ at }) => at) ?? [];
  const pausesUs = times.flatMap((at, i) => at - (times[i - 1] ?? at) || []).sort((a, b) => a - b);
  return pausesUs[Math.floor(pausesUs.length / 2)] ?? 0;
}

function readerImpactsOf({ from, to }: TimeRange, { recorder, final }: PlayedRun): ReaderImpact[] {
  const open = final.outcome.reads?.openGaps ?? [];
  const gaps = [...recorder.readGaps.values()].filter((gap) => {
    const end = fromMs(gap.fromMs + gap.lengthMs);
    return end > from && end <= to;
  });
  return [...Map.groupBy(gaps, ({ reader }) => reader)].map(([reader, own]) => ({
    reader,
    longestGapMs: Math.max(...own.map(({ lengthMs }) => lengthMs)),
    isOpen: own.some((gap) => open.some((each) => each.reader === reader && each.fromMs === gap.fromMs)),
  }));
}

function shortageOf({ from, to }: TimeRange, { run, recorder }: PlayedRun): Incident['shortage'] {
  const own = recorder.shortages.filter(
    (each) => each.from >= from && (each.from < to || to === run.world.now),
  );
  const last = own.at(-1);
  // After a disaster, the upstream cluster is not repaired.
  if (last === undefined || run.schedule.lost) return null;
  const down = recorder.storeChanges.filter(
    ({ at, state }) => state === 'Down' && at > from && at <= (last.until ?? to),
  );
  return {
    regions: realCountOf(Math.max(...own.map(({ regions }) => regions)), run),
    allRegions: realCountOf(regionsOf(run.world).size, run),
    until: last.until,
    isRebuilt: last.isRebuilt,
    down:
      down.length === 0
        ? null
        : {
            at: Math.min(...down.map(({ at }) => at)),
            stores: sortedIds(down.map(({ store }) => store)),
          },
  };
}

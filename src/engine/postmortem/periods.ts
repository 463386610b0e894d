import { isFailureCause } from '../../model/cause.ts';
import type { Incident, Recovery, Step } from '../../model/postmortem.ts';
import type { TimeRange } from '../../model/range.ts';
import type { SimTime } from '../../model/time.ts';
import { HOLD_ELECTIONS } from '../../scenario/document/tries.ts';
import type { HealthSample } from '../outcome/health.ts';
import { lastTroubleOf } from '../outcome/recovered.ts';
import { SAMPLE_INTERVAL_US } from '../run/rates.ts';
import type { WriteOutage } from './outages.ts';
import type { PlayedRun } from './played-run.ts';

/** The part of a run that belongs to one incident: from its first fault to the next incident, or to the end of the run. */
export interface IncidentPeriod extends TimeRange {
  readonly steps: readonly Step[];
  readonly recovery: Recovery;
}

/** The most incidents in one report. The last one takes all later faults. */
const INCIDENTS_MAX = 6;

export function samplesUntil(samples: readonly HealthSample[], to: SimTime): readonly HealthSample[] {
  return samples.slice(0, Math.floor(to / SAMPLE_INTERVAL_US));
}

/** Returns the write outages that end in a period, or are open at the end of the run. */
export function outagesIn({ from, to }: TimeRange, { recorder, run }: PlayedRun): WriteOutage[] {
  const end = run.world.now;
  return recorder.outages.filter(
    (outage) => (outage.until ?? Infinity) > from && (outage.until ?? end) <= to,
  );
}

/** Splits a run into incidents. A command starts a new one if the cluster had recovered before it, and it is a fault or does harm. */
export function incidentPeriodsOf(played: PlayedRun): IncidentPeriod[] {
  const { run, origin, roles, criteria } = played;
  const steps = played.steps.filter(({ command }) => roles.get(command) !== 'routine');
  const firstAt = Math.min(origin, steps[0]?.command.at ?? origin);
  // Commands that precede the first fault belong to the incident only if they did harm.
  const starts = [recoveryIn({ from: firstAt, to: origin }, played).is === 'unaffected' ? origin : firstAt];
  for (const { command, isFault } of steps) {
    const from = starts.at(-1) ?? origin;
    if (command.at - from < criteria.electionUs) continue;
    const recovery = recoveryIn({ from, to: command.at }, played);
    const isOver =
      recovery.is === 'recovered' ||
      (recovery.is === 'unconfirmed' && isFault && command.at - recovery.at >= criteria.electionUs / 2) ||
      (recovery.is === 'unaffected' && command.at - from >= holdUsOf(played));
    if (isOver) starts.push(command.at);
  }
  const periodsFrom = (times: readonly SimTime[]) =>
    times.map((from, i): IncidentPeriod => {
      const next = times[i + 1];
      const range = { from, to: next ?? run.world.now };
      const own = steps.filter(({ command: { at } }) => at >= from && at < (next ?? Infinity));
      const recovery = recoveryIn(range, played);
      // A recovery that lasts until the next fault needs no further confirmation.
      const isCutShort = next !== undefined && recovery.is === 'unconfirmed';
      return { ...range, steps: own, recovery: isCutShort ? { is: 'recovered', at: recovery.at } : recovery };
    });
  const harmful = periodsFrom(starts)
    .filter(isHarmful)
    .map(({ from }) => from);
  return periodsFrom(harmful.length === 0 ? [origin] : harmful.slice(0, INCIDENTS_MAX));
}

/** True if a time lies between the start of an incident that affected service and its recovery. */
export function isDuringImpact(at: SimTime, incidents: readonly Incident[]): boolean {
  return incidents.some(
    ({ from, to, recovery }) =>
      recovery.is !== 'unaffected' && at >= from && at < ('at' in recovery ? recovery.at : to),
  );
}

export function isHarmful({ steps, recovery }: IncidentPeriod): boolean {
  return recovery.is !== 'unaffected' || steps.some(({ isFault }) => isFault);
}

function holdUsOf({ criteria }: PlayedRun): number {
  return HOLD_ELECTIONS * criteria.electionUs;
}

/** Returns whether and when the cluster had recovered by the end of a period, by the criteria that also judge mitigations. */
function recoveryIn(range: TimeRange, played: PlayedRun): Recovery {
  const { final, criteria, run, recorder } = played;
  const { from, to } = range;
  const samples = samplesUntil(final.samples, to);
  const { lagAt, serviceAt } = lastTroubleOf(samples, from, criteria);
  const troubleAt = Math.max(lagAt ?? -1, serviceAt ?? -1);
  // A wait can be too recent to show in the metrics, as when the run ends just after a fault.
  const isBlocked = recorder.waits.some(
    (wait) =>
      wait.from < to &&
      wait.to >= to - (to === run.world.now ? 0 : SAMPLE_INTERVAL_US) &&
      isFailureCause(wait.cause) &&
      !criteria.leftOut.some((id) => id === wait.what[1]),
  );
  if (troubleAt < 0) return { is: isBlocked && to - from < holdUsOf(played) ? 'ongoing' : 'unaffected' };
  const at = troubleAt + SAMPLE_INTERVAL_US;
  const lastSampleAt = samples.at(-1)?.at ?? 0;
  if (to === run.world.now && final.isAtRest && final.outcome.atRest)
    return { is: 'recovered', at: Math.min(at, to) };
  if (lastSampleAt - at >= holdUsOf(played)) return { is: 'recovered', at };
  return at > lastSampleAt || isBlocked ? { is: 'ongoing' } : { is: 'unconfirmed', at };
}

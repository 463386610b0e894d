import { ok, type Result } from '../../base/result.ts';
import { isFailureCause } from '../../model/cause.ts';
import type { Outcome } from '../../model/outcome.ts';
import type { DataSafety, Incident, Postmortem } from '../../model/postmortem.ts';
import type { SimTime } from '../../model/time.ts';
import { incidentStartOf, suggestedTogglesOf } from '../../scenario/document/incident.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import { skippedWaitsOf } from '../../scenario/document/load-pause.ts';
import type { PostmortemRequest } from '../../scenario/write-up/source.ts';
import type { Refusal } from '../api.ts';
import { startRun } from '../run/start.ts';
import { playedTryOf } from '../tries/played-try.ts';
import { Reference } from '../tries/reference.ts';
import { detectionOf } from './detection.ts';
import { followUpsOf } from './follow-ups.ts';
import { impactOf } from './impact.ts';
import { incidentPeriodsOf, isHarmful } from './periods.ts';
import { picturesOf } from './pictures.ts';
import type { PlayedRun } from './played-run.ts';
import { IncidentRecorder } from './recorder.ts';
import { play, playReference } from './replay.ts';
import { responsesOf, triggersAndAttemptsOf, type Snapshots } from './responses.ts';
import { rootCausesIn } from './root-causes.ts';
import { stepsOf } from './steps.ts';
import { timelineOf } from './timeline.ts';

export interface InvestigatedRun {
  /** Null if the run has no incident. */
  readonly postmortem: Postmortem | null;
  readonly outcome: Outcome;
  readonly refusals: readonly Refusal[];
  readonly fingerprint: string;
}

/** The share of the work that is done once the run has been played, and once the run without the incident has. */
const PROGRESS = { played: 0.65, reference: 0.95 };

/**
 * Plays a run from its start, and returns the facts of its incident report. It also plays the run without the incident, to learn what is
 * normal, and short reruns without the operator's responses. It yields the fraction of the work that is done.
 */
export function* investigate(
  request: PostmortemRequest,
  memoryBytes: number = LIMITS.memoryBytes,
): Generator<number, Result<InvestigatedRun>> {
  const { until } = request;
  const run = startRun(
    { ...request.scenario, untilUs: Math.max(request.scenario.untilUs, until) },
    false,
    memoryBytes,
  );
  if (!run.ok) return run;
  const { scenario, world } = run.value;
  const toggled = request.toggled ?? suggestedTogglesOf(scenario, until);
  const recorder = new IncidentRecorder(run.value);
  const { roles, snapshots, beforeIncident } = yield* withProgress(
    play(recorder, toggled, until),
    0,
    PROGRESS.played,
    until,
  );
  const hasIncident = beforeIncident !== null || scenario.rules.off.length > 0;
  const reference = hasIncident
    ? yield* withProgress(
        playReference(recorder.recorded, beforeIncident, toggled, roles),
        PROGRESS.played,
        PROGRESS.reference,
        until,
      )
    : recorder.recorded;
  const origin = Math.min(
    world.now,
    incidentStartOf(scenario, toggled, world.now) ?? firstSymptomAt(recorder),
  );
  const baseline = new Reference(reference, origin);
  const steps = stepsOf(recorder.records, scenario.commands, roles);
  const final = playedTryOf(
    recorder.recorded,
    origin,
    steps.map(({ command }) => command),
    baseline,
  );
  const played = {
    run: run.value,
    recorder,
    reference,
    criteria: baseline.criteriaFor(final.samples),
    final,
    origin,
    steps,
    roles,
  };
  const postmortem = yield* withProgress(
    postmortemOf(played, snapshots),
    PROGRESS.reference,
    PROGRESS.reference,
    until,
  );
  const { outcome, refusals, fingerprint } = final;
  return ok({ postmortem, outcome, refusals, fingerprint });
}

function* withProgress<T>(
  work: Generator<SimTime, T>,
  from: number,
  to: number,
  until: SimTime,
): Generator<number, T> {
  for (let step = work.next(); ; step = work.next()) {
    if (step.done === true) return step.value;
    yield from + (to - from) * Math.min(1, step.value / until);
  }
}

/** Returns the start of an incident that no command has caused: its first violation, or the first failure that blocked something. */
function firstSymptomAt({ records, waits }: IncidentRecorder): SimTime {
  const violation = records.find(({ event }) => event.kind === 'check.violated');
  return violation?.at ?? waits.find(({ cause }) => isFailureCause(cause))?.from ?? 0;
}

function* postmortemOf(played: PlayedRun, snapshots: Snapshots): Generator<SimTime, Postmortem | null> {
  const { run, origin, criteria, final } = played;
  const periods = incidentPeriodsOf(played);
  const data = dataSafetyOf(played);
  if (
    !periods.some(isHarmful) &&
    data.violations.length + data.damage.length + final.stuckStores.length === 0
  )
    return null;
  const incidents: Incident[] = [];
  for (const period of periods) {
    const { from, to, recovery } = period;
    const { triggers, attempts } = triggersAndAttemptsOf(period, criteria.electionUs);
    const impact = impactOf(period, played);
    const responses = yield* responsesOf(period.recovery, triggers, attempts, played, snapshots);
    incidents.push({
      from,
      to,
      recovery,
      triggers,
      responses,
      ...impact,
      causes: rootCausesIn(period, impact, played),
    });
  }
  const until = run.world.now;
  const skips = skippedWaitsOf(run.scenario).flatMap(({ from, to }) =>
    to > origin && from < until ? { from, to: Math.min(to, until) } : [],
  );
  const detection = detectionOf(incidents, played);
  const { timeline, omittedEntries } = timelineOf({ incidents, skips, detection }, played);
  return {
    origin,
    until,
    stoppedBy: ({ violated: 'violation', full: 'memory', running: null, ended: null } as const)[run.state],
    incidents,
    skips,
    data,
    detection,
    timeline,
    omittedEntries,
    pictures: picturesOf({ timeline, incidents, skips, until }, played),
    followUps: followUpsOf(incidents.at(-1)?.recovery.is === 'ongoing', played),
  };
}

function dataSafetyOf({ final: { outcome }, recorder }: PlayedRun): DataSafety {
  const { safety, lost, damage, notJudged } = outcome;
  const violations = recorder.records.flatMap(({ at, event }) =>
    event.kind === 'check.violated' ? { at, check: event.check, says: event.says } : [],
  );
  return {
    checks: safety.judged,
    violations: [...Map.groupBy(violations, ({ check }) => check).values()].flatMap((same) =>
      same.slice(0, 1),
    ),
    possibleCauses: safety.possibleCauses?.map(({ says }) => says) ?? [],
    lost,
    damage,
    // A report can be saved at any time, so the rest of the script and the end of the load are not missed.
    notChecked: notJudged.flatMap(({ why, says }) => (why === 'check' || why === 'recovery' ? [says] : [])),
  };
}

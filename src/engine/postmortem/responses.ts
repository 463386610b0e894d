import type { Recovery, Response, Step } from '../../model/postmortem.ts';
import type { SimTime } from '../../model/time.ts';
import { undoes } from '../../scenario/actions/inverse.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { HOLD_ELECTIONS } from '../../scenario/document/tries.ts';
import { lastTroubleOf } from '../outcome/recovered.ts';
import type { RecordedRun } from '../tries/recorded-run.ts';
import type { IncidentPeriod } from './periods.ts';
import type { PlayedRun } from './played-run.ts';

/** Copies of the run from just before some of its commands, by the command's time. */
export type Snapshots = ReadonlyMap<SimTime, RecordedRun>;

/** Separates an incident's commands into its triggers and the operator's attempts. Commands in quick succession form one attempt. */
export function triggersAndAttemptsOf({ steps, from }: IncidentPeriod, electionUs: number) {
  const hasFault = steps.some(({ isFault }) => isFault);
  const triggers = steps.filter(
    (step) => step.isFault || (step.command.at === from && (!hasFault || steps[0]?.isFault === false)),
  );
  const attempts: [Step, ...Step[]][] = [];
  for (const [i, step] of steps.entries()) {
    if (triggers.includes(step)) continue;
    const [attempt, previous] = [attempts.at(-1), steps[i - 1]];
    if (
      previous !== undefined &&
      attempt?.at(-1) === previous &&
      step.command.at - previous.command.at < electionUs
    )
      attempt.push(step);
    else attempts.push([step]);
  }
  return { triggers, attempts };
}

/**
 * Finds out which attempt resolved an incident. Starting with the last one before the recovery, it reruns the incident without each
 * attempt and the later ones, until a rerun fails to recover in time.
 */
export function* responsesOf(
  recovery: Recovery,
  triggers: readonly Step[],
  attempts: readonly Response['steps'][],
  played: PlayedRun,
  snapshots: Snapshots,
): Generator<SimTime, Response[]> {
  const isRepair = (steps: readonly Step[]) =>
    steps.some((step) => triggers.some((trigger) => undoes(step.command, trigger.command)));
  const shortfallOf = (steps: readonly Step[]) => (isRepair(steps) ? 'partial' : 'insufficient');
  if (!('at' in recovery))
    return attempts.map((steps) => ({
      steps,
      effect: recovery.is === 'ongoing' ? shortfallOf(steps) : 'afterward',
    }));
  const responses: Response[] = [];
  for (const steps of attempts.toReversed()) {
    const { at } = steps[0].command;
    const [later, snapshot] = [responses[0]?.effect, snapshots.get(at)];
    let effect: Response['effect'];
    let unhealthyAt: SimTime | null = null;
    if (at >= recovery.at) effect = isRepair(steps) ? 'repair' : 'afterward';
    else if (responses.some((each) => each.effect === 'resolved')) effect = shortfallOf(steps);
    else if (later === 'untested' || snapshot === undefined) effect = 'untested';
    else {
      const dropped = [steps, ...responses.map((each) => each.steps)].flat().map(({ command }) => command);
      unhealthyAt = yield* troubleWithout(dropped, snapshot, recovery.at, played);
      effect = unhealthyAt === null ? 'unneeded' : 'resolved';
    }
    responses.unshift({ steps, effect, ...(unhealthyAt !== null && { unhealthyAt }) });
  }
  return responses;
}

/**
 * Continues the run from `snapshot` without some commands. Returns a time at which it is still unhealthy, or null if it recovers at most
 * half an election timeout after `recoveredAt`.
 */
function* troubleWithout(
  dropped: readonly ScenarioCommand[],
  snapshot: RecordedRun,
  recoveredAt: SimTime,
  { run: { scenario }, criteria }: PlayedRun,
): Generator<SimTime, SimTime | null> {
  const { electionUs } = criteria;
  const deadline = recoveredAt + electionUs / 2;
  const untilUs = recoveredAt + HOLD_ELECTIONS * electionUs;
  const commands = scenario.commands.filter(
    (each) => !dropped.includes(each) && (each.at <= recoveredAt || each.do === 'setLoad'),
  );
  const rerun = snapshot.fork({
    ...scenario,
    commands,
    untilUs,
    stopWhenDrained: false,
    stopOnViolation: false,
  });
  rerun.watchClosely();
  for (let to = deadline + electionUs / 2; to <= untilUs; to += electionUs) {
    yield* rerun.playTo(Math.floor(to));
    const { lagAt, serviceAt } = lastTroubleOf(rerun.health.samples, deadline, criteria);
    if ((lagAt ?? serviceAt) !== null) return Math.max(lagAt ?? 0, serviceAt ?? 0);
  }
  return null;
}

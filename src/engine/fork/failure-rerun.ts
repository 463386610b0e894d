import { VIOLATION_GRACE_US } from '../../model/fork.ts';
import type { TimedViolation } from '../../model/fork.ts';
import type { ScenarioCommand, ScenarioDoc } from '../../scenario/document/document.ts';
import { isSameFailure } from './same-failure.ts';
import { advanceRuleTrial } from './search.ts';
import { RunWithRuleSwitch } from './trial.ts';
import type { TimeSlicedTask } from './time-slicing.ts';

const KEYFRAMES_MAX = 24;

/**
 * Reruns a scenario with fewer commands. Returns whether the same failure occurs, and how many events that took. While it works, it yields
 * `share` as its progress.
 */
export type FailureRerun = (
  scenario: ScenarioDoc,
  share: number,
) => TimeSlicedTask<{ readonly fails: boolean; readonly events: number }>;

/**
 * Returns a function that reruns a scenario with fewer commands and looks for the same violation. Runs that share their first commands
 * agree up to the next one, so each continues from a saved copy of an earlier run.
 */
export function createFailureRerun({ commands }: ScenarioDoc, violation: TimedViolation): FailureRerun {
  const keyframes = new Map<string, RunWithRuleSwitch>();
  const isViolation = (candidate: TimedViolation) => isSameFailure(candidate, violation, commands);
  return function* (scenario, share) {
    const until = violation.at + VIOLATION_GRACE_US;
    const keyframeTimes = [
      ...new Set(scenario.commands.flatMap(({ at }) => (at > 0 && at <= until ? at - 1 : []))),
    ];
    const keyAt = (moment: number) => keyOf(scenario.commands, moment);
    const validKeyframes = [...keyframes].filter(([key, { run }]) => key === keyAt(run.world.now));
    const [newest] = validKeyframes.map(([, each]) => each).sort((a, b) => b.run.world.now - a.run.world.now);
    const trial = newest?.withCommandsOf(scenario) ?? RunWithRuleSwitch.of(scenario, '', false);
    const { world } = trial.run;
    const handledBefore = world.handled;
    const hasFailed = () => trial.violations.some(isViolation);
    for (const moment of keyframeTimes.filter((each) => each > world.now)) {
      yield* advanceRuleTrial(trial, moment, hasFailed, share);
      if (world.now === moment && !hasFailed() && keyframes.size < KEYFRAMES_MAX)
        keyframes.set(keyAt(moment), trial.fork(Infinity));
    }
    yield* advanceRuleTrial(trial, until, hasFailed, share);
    return { fails: hasFailed(), events: world.handled - handledBefore };
  };
}

function keyOf(commands: readonly ScenarioCommand[], moment: number): string {
  return JSON.stringify([moment, commands.filter(({ at }) => at <= moment)]);
}

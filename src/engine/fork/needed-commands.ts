import { faultEndingCommands } from '../../hunt/fault-repairs.ts';
import { Shrinker } from '../../hunt/shrink.ts';
import { VIOLATION_GRACE_US } from '../../model/fork.ts';
import type { TimedViolation } from '../../model/fork.ts';
import { sortCommands } from '../../scenario/document/commands.ts';
import { isContinueRunCommand } from '../../scenario/document/continuation.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { FailureRerun } from './failure-rerun.ts';
import type { TimeSlicedTask } from './time-slicing.ts';

const NO_PRINT = { steps: 0, digits: [] };

export interface MinimalFailingCommands {
  /** The indexes of the document's commands that suffice to reproduce the violation. */
  readonly kept: readonly number[];
  /** True if leaving out any one of the kept commands avoids the violation. False if the search reached its bound first. */
  readonly isProved: boolean;
}

/**
 * Finds the commands needed to cause a violation, by leaving some out and asking `retry` whether the same failure still occurs. The
 * commands at the indexes `witnessed` are always kept, because the violation's explanation shows their results.
 */
export function* minimiseFailingCommands(
  scenario: ScenarioDoc,
  violation: TimedViolation,
  witnessed: readonly number[],
  retry: FailureRerun,
): TimeSlicedTask<MinimalFailingCommands> {
  const { at, check, says } = violation;
  const commandIndexes = scenario.commands.flatMap((each, i) =>
    each.at <= at && !isContinueRunCommand(each) ? i : [],
  );
  const endingCommands = faultEndingCommands(scenario.commands).filter((_, i) => commandIndexes.includes(i));
  // Never leave out `continueRun`, without which the load differs, or commands after the violation, without which the run may end too
  // early. Postpone the latter until after the rerun, so that none can stand in for a command that is left out.
  const fixedCommands = scenario.commands
    .filter((_, i) => !commandIndexes.includes(i))
    .map((each) =>
      isContinueRunCommand(each) || endingCommands.includes(each)
        ? each
        : { ...each, at: Math.max(each.at, at + VIOLATION_GRACE_US + 1) },
    );
  const finding = { check, says, words: '', at, seenAt: at };
  const commands = scenario.commands.filter((_, i) => commandIndexes.includes(i));
  const shrinker = new Shrinker(
    { scenario: { ...scenario, commands }, finding, linkFingerprint: NO_PRINT },
    { goal: { on: 'violation' }, control: null },
  );
  let remainingShare = 1;
  for (const jobs of shrinker.dropCommands())
    for (const [i, job] of jobs.entries()) {
      remainingShare *= 0.85;
      const fullScenario = {
        ...scenario,
        commands: sortCommands([...fixedCommands, ...job.scenario.commands]),
      };
      const isAlike = scenario.commands.every(
        (each, place) => !witnessed.includes(place) || fullScenario.commands.includes(each),
      );
      const { fails, events } = isAlike
        ? yield* retry(fullScenario, 1 - remainingShare)
        : { fails: false, events: 0 };
      const answer = { scenario: job.scenario, finding: fails ? finding : null, control: null };
      if (!shrinker.hear({ ...answer, linkFingerprint: NO_PRINT, events, refused: [] }, i)) break;
    }
  return {
    kept: shrinker.best.kept.flatMap((i) => commandIndexes[i] ?? []),
    isProved: !shrinker.isExhausted,
  };
}

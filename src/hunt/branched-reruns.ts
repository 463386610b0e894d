import type { SimTime } from '../model/time.ts';
import { US_PER_MS } from '../model/time.ts';
import type { ScenarioCommand, ScenarioDoc } from '../scenario/document/document.ts';
import { migrationCommandsOf } from '../scenario/document/migration-commands.ts';
import { LIMITS } from '../scenario/document/limits.ts';
import { noProgressTimeoutUs } from '../scenario/document/no-progress-timeout.ts';
import { faultEndingCommands, isFaultRepairCommand } from './fault-repairs.ts';
import type { HuntJob } from './job.ts';
import type { HuntJobRunner } from './runner.ts';
import type {
  BranchPointResults,
  FailingRun,
  BranchedRerunResults,
  CommandsAfterBranchPoint,
} from './state.ts';

export const RERUNS_PER_BRANCH_POINT = 12;
const BRANCH_POINT_COUNT = 12;
/** When a failing run is rerun with new random draws, branch points are placed around at most this many of its last command times. */
const COMMANDS_MAX = 5;
const RESOLUTION_US = 10 * US_PER_MS;

/**
 * Returns a scenario that replays `scenario` up to and including `at`, and continues with other random draws. `future` numbers that
 * continuation, from 0.
 */
export function scenarioReseededAt(
  scenario: ScenarioDoc,
  at: SimTime,
  later: CommandsAfterBranchPoint,
  future: number,
): ScenarioDoc {
  const laterCommands = later === 'kept' ? scenario.commands : neededToRecover(scenario, at);
  // Allow extra time: the verdict on a hang comes a fixed time after the last progress, which other random draws may delay.
  const graceUs = expectsRecovery(scenario) ? noProgressTimeoutUs(scenario) : 0;
  return {
    ...scenario,
    untilUs: Math.min(LIMITS.untilUs, scenario.untilUs + graceUs),
    commands: [
      ...scenario.commands.filter((command) => command.at <= at),
      { at, do: 'reroll', salt: future + 1 },
      ...laterCommands.filter((command) => command.at > at),
    ],
  };
}

/**
 * True if the scenario has an `expectRecovery` command. Shrinking tries to drop that command, so it mainly remains if the failure is a hang
 * or shows only at rest.
 */
export function expectsRecovery({ commands }: ScenarioDoc): boolean {
  return commands.some((command) => command.do === 'expectRecovery');
}

/**
 * Returns the commands that must stay when a failing run is rerun from `at` without its later commands; none if it has no `expectRecovery`.
 * That command stays, or no rerun could hang. The healing of faults begun by then and the rest of a recovery under way stay, or every rerun
 * would hang.
 */
function neededToRecover(scenario: ScenarioDoc, at: SimTime): readonly ScenarioCommand[] {
  if (!expectsRecovery(scenario)) return [];
  const { commands } = scenario;
  const needlessEndings = faultEndingCommands(commands).filter((_, i) => (commands[i]?.at ?? 0) > at);
  const earlierCommands = commands.filter((command) => command.at <= at);
  const migrationCommands = migrationCommandsOf(scenario);
  const hasMigrationBegun = migrationCommands.some((step) => step.at <= at);
  return commands.filter(
    (command) =>
      command.do === 'expectRecovery' ||
      (isFaultRepairCommand(command, earlierCommands) && !needlessEndings.includes(command)) ||
      (hasMigrationBegun && migrationCommands.includes(command)),
  );
}

/**
 * Returns the times from which a failing run is rerun with new random draws: its start, its failure, just before and after its last few
 * commands, and the middles of the widest gaps between those.
 */
export function branchTimesOfFailingRun({ scenario, finding }: FailingRun): readonly SimTime[] {
  const { commands } = scenario;
  const steps = expectsRecovery(scenario)
    ? commands.filter((each) => !isFaultRepairCommand(each, commands) && each.do !== 'expectRecovery')
    : commands;
  const commandTimes = [...new Set(steps.map(({ at }) => at))].slice(-COMMANDS_MAX);
  const timesAroundCommands = commandTimes.flatMap((at) => [Math.max(0, at - 1), at]);
  const branchTimes = [...new Set([0, ...timesAroundCommands, finding.seenAt])].sort((a, b) => a - b);
  while (branchTimes.length < BRANCH_POINT_COUNT) {
    const gaps = branchTimes.slice(1).map((at, i) => at - (branchTimes[i] ?? 0));
    const widestGapIndex = gaps.indexOf(Math.max(...gaps));
    const midpointTime = middleOf(branchTimes[widestGapIndex] ?? 0, branchTimes[widestGapIndex + 1] ?? 0);
    if (midpointTime === null) break;
    branchTimes.splice(widestGapIndex + 1, 0, midpointTime);
  }
  return branchTimes;
}

/** Returns a round time about halfway between two times; null if there is none between them. */
function middleOf(from: SimTime, to: SimTime): SimTime | null {
  const middle = Math.round((from + to) / 2 / RESOLUTION_US) * RESOLUTION_US;
  return middle > from && middle < to ? middle : null;
}

/**
 * Branches off a failing run at several times, each time with new random draws, and reports the results as they arrive. The branches run
 * first without the commands that follow the branch point, and then with them.
 */
export async function rerunFromBranchPoints(
  run: FailingRun,
  judged: Pick<HuntJob, 'goal' | 'checks'>,
  runner: HuntJobRunner,
  onFutures: (futures: BranchedRerunResults) => void,
): Promise<void> {
  const { scenario } = run;
  let rerunResults: BranchedRerunResults = { dropped: [], kept: [], inevitable: null };
  const update = (change: Partial<BranchedRerunResults>) => {
    rerunResults = { ...rerunResults, ...change };
    onFutures(rerunResults);
  };
  const addBranchResult = (later: CommandsAfterBranchPoint, branching: BranchPointResults) =>
    update({ [later]: [...rerunResults[later], branching].sort((a, b) => a.at - b.at) });
  const jobsAt = (at: SimTime, later: CommandsAfterBranchPoint): HuntJob[] =>
    Array.from({ length: RERUNS_PER_BRANCH_POINT }, (_, future) => ({
      ...judged,
      scenario: scenarioReseededAt(scenario, at, later, future),
      nemesis: false,
      control: null,
    }));
  const rerunFromTimes = (moments: readonly SimTime[], later: CommandsAfterBranchPoint) => {
    const failureFlags: boolean[] = [];
    return runner.each(
      moments.flatMap((at) => jobsAt(at, later)),
      ({ finding }, i) => {
        failureFlags.push(finding !== null);
        if (failureFlags.length === RERUNS_PER_BRANCH_POINT)
          addBranchResult(later, {
            at: moments[Math.floor(i / RERUNS_PER_BRANCH_POINT)] ?? 0,
            fails: failureFlags.splice(0),
          });
        return true;
      },
    );
  };

  update({});
  const branchTimes = branchTimesOfFailingRun(run);
  await rerunFromTimes(branchTimes, 'dropped');
  if (runner.halted) return;

  const lastEscape = rerunResults.dropped.findLastIndex(({ fails }) => fails.includes(false));
  let inevitableAt = branchTimes[lastEscape + 1];
  if (inevitableAt !== undefined) {
    let avoidableAt = branchTimes[lastEscape] ?? inevitableAt;
    for (
      let at = middleOf(avoidableAt, inevitableAt);
      at !== null;
      at = middleOf(avoidableAt, inevitableAt)
    ) {
      let failedCount = 0;
      await runner.each(jobsAt(at, 'dropped'), ({ finding }) => finding !== null && ++failedCount > 0);
      if (runner.halted) return;
      if (failedCount === RERUNS_PER_BRANCH_POINT) inevitableAt = at;
      else avoidableAt = at;
    }
    if (!branchTimes.includes(inevitableAt))
      addBranchResult('dropped', {
        at: inevitableAt,
        fails: Array.from({ length: RERUNS_PER_BRANCH_POINT }, () => true),
      });
    const command = scenario.commands.findLast(({ at }) => at === inevitableAt) ?? null;
    update({ inevitable: { at: inevitableAt, command } });
  }

  // Reruns that branch off after the last command are the same whether later commands are kept or dropped, so reuse their results.
  const lastCommandAt = scenario.commands.at(-1)?.at ?? 0;
  update({ kept: rerunResults.dropped.filter(({ at }) => at >= lastCommandAt) });
  await rerunFromTimes(
    branchTimes.filter((at) => at < lastCommandAt),
    'kept',
  );
}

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
const MOMENTS = 12;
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
  const after = later === 'kept' ? scenario.commands : neededToRecover(scenario, at);
  // Allow extra time: the verdict on a hang comes a fixed time after the last progress, which other random draws may delay.
  const graceUs = expectsRecovery(scenario) ? noProgressTimeoutUs(scenario) : 0;
  return {
    ...scenario,
    untilUs: Math.min(LIMITS.untilUs, scenario.untilUs + graceUs),
    commands: [
      ...scenario.commands.filter((command) => command.at <= at),
      { at, do: 'reroll', salt: future + 1 },
      ...after.filter((command) => command.at > at),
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
  const needless = faultEndingCommands(commands).filter((_, i) => (commands[i]?.at ?? 0) > at);
  const earlier = commands.filter((command) => command.at <= at);
  const ending = migrationCommandsOf(scenario);
  const isEnding = ending.some((step) => step.at <= at);
  return commands.filter(
    (command) =>
      command.do === 'expectRecovery' ||
      (isFaultRepairCommand(command, earlier) && !needless.includes(command)) ||
      (isEnding && ending.includes(command)),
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
  const given = [...new Set(steps.map(({ at }) => at))].slice(-COMMANDS_MAX);
  const around = given.flatMap((at) => [Math.max(0, at - 1), at]);
  const moments = [...new Set([0, ...around, finding.seenAt])].sort((a, b) => a - b);
  while (moments.length < MOMENTS) {
    const gaps = moments.slice(1).map((at, i) => at - (moments[i] ?? 0));
    const widest = gaps.indexOf(Math.max(...gaps));
    const between = middleOf(moments[widest] ?? 0, moments[widest + 1] ?? 0);
    if (between === null) break;
    moments.splice(widest + 1, 0, between);
  }
  return moments;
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
  let futures: BranchedRerunResults = { dropped: [], kept: [], inevitable: null };
  const update = (change: Partial<BranchedRerunResults>) => {
    futures = { ...futures, ...change };
    onFutures(futures);
  };
  const add = (later: CommandsAfterBranchPoint, branching: BranchPointResults) =>
    update({ [later]: [...futures[later], branching].sort((a, b) => a.at - b.at) });
  const jobsAt = (at: SimTime, later: CommandsAfterBranchPoint): HuntJob[] =>
    Array.from({ length: RERUNS_PER_BRANCH_POINT }, (_, future) => ({
      ...judged,
      scenario: scenarioReseededAt(scenario, at, later, future),
      nemesis: false,
      control: null,
    }));
  const curve = (moments: readonly SimTime[], later: CommandsAfterBranchPoint) => {
    const fails: boolean[] = [];
    return runner.each(
      moments.flatMap((at) => jobsAt(at, later)),
      ({ finding }, i) => {
        fails.push(finding !== null);
        if (fails.length === RERUNS_PER_BRANCH_POINT)
          add(later, { at: moments[Math.floor(i / RERUNS_PER_BRANCH_POINT)] ?? 0, fails: fails.splice(0) });
        return true;
      },
    );
  };

  update({});
  const moments = branchTimesOfFailingRun(run);
  await curve(moments, 'dropped');
  if (runner.halted) return;

  const lastEscape = futures.dropped.findLastIndex(({ fails }) => fails.includes(false));
  let doomed = moments[lastEscape + 1];
  if (doomed !== undefined) {
    let open = moments[lastEscape] ?? doomed;
    for (let at = middleOf(open, doomed); at !== null; at = middleOf(open, doomed)) {
      let failed = 0;
      await runner.each(jobsAt(at, 'dropped'), ({ finding }) => finding !== null && ++failed > 0);
      if (runner.halted) return;
      if (failed === RERUNS_PER_BRANCH_POINT) doomed = at;
      else open = at;
    }
    if (!moments.includes(doomed))
      add('dropped', { at: doomed, fails: Array.from({ length: RERUNS_PER_BRANCH_POINT }, () => true) });
    const command = scenario.commands.findLast(({ at }) => at === doomed) ?? null;
    update({ inevitable: { at: doomed, command } });
  }

  // Reruns that branch off after the last command are the same whether later commands are kept or dropped, so reuse their results.
  const lastCommandAt = scenario.commands.at(-1)?.at ?? 0;
  update({ kept: futures.dropped.filter(({ at }) => at >= lastCommandAt) });
  await curve(
    moments.filter((at) => at < lastCommandAt),
    'kept',
  );
}

import { US_PER_S } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import type { ScenarioCommand, ScenarioDoc } from './document.ts';
import { LIMITS } from './limits.ts';

/** How long a run with the command `continueRun` lasts. */

/**
 * How many election timeouts a run with `continueRun` is given to settle after its last command, if that exceeds `AFTERMATH_MIN_US`: enough
 * for an election and a lease to expire, and for waiting work to catch up.
 */
const AFTERMATH_ELECTIONS = 4;
const AFTERMATH_MIN_US = 8 * US_PER_S;

export function isContinueRunCommand(command: { readonly do: string } | undefined): boolean {
  return command?.do === 'continueRun';
}

/** Returns the time of the first `continueRun` command; Infinity if there is none. */
export function firstContinueRunTime(commands: readonly ScenarioCommand[]): SimTime {
  return commands.find(isContinueRunCommand)?.at ?? Infinity;
}

/**
 * True if the run must not count as finished (drained) while this command is pending. False only for a `continueRun` without a script,
 * since adding one must not change when the run first finished.
 */
export function keepsRunFromFinishing(command: ScenarioCommand): boolean {
  return command.do !== 'continueRun' || command.script !== undefined;
}

/** The time of the last command that the run must carry out before it can drain; −1 if there is none. */
export function lastCommandAt({ commands, untilUs }: ScenarioDoc): SimTime {
  const end = commands.findIndex((command) => command.at > untilUs || !keepsRunFromFinishing(command));
  return commands[(end < 0 ? commands.length : end) - 1]?.at ?? -1;
}

/** Returns the end time of a run on the page. A run with `continueRun` lasts as long as allowed, since the user ends it by leaving. */
export function interactiveEndTime({
  commands,
  untilUs,
}: Pick<ScenarioDoc, 'commands' | 'untilUs'>): SimTime {
  return commands.some(isContinueRunCommand) ? LIMITS.untilUs : untilUs;
}

/**
 * Returns the simulated time at which a command-line run ends: normally `untilUs`. With a `continueRun` command, it ends soon after its
 * last command or `moment`, whichever is later.
 */
export function headlessEndTime({ commands, untilUs, config }: ScenarioDoc, moment: SimTime | null): SimTime {
  if (!commands.some(isContinueRunCommand)) return untilUs;

  return Math.min(LIMITS.untilUs, Math.max(moment ?? 0, commands.at(-1)?.at ?? 0) + settleTimeUs(config));
}

/**
 * Returns the time that a link to a run with `continueRun` must name, so that a command-line replay ends at its `untilUs`. A replay
 * never ends before its last command has had time to settle, so an earlier end also needs `--until`. Null for any other run.
 */
export function linkTimeToReplayWholeRun({ commands, untilUs, config }: ScenarioDoc): SimTime | null {
  return commands.some(isContinueRunCommand) ? Math.max(0, untilUs - settleTimeUs(config)) : null;
}

export function settleTimeUs({ raft }: ScenarioDoc['config']): number {
  return Math.max(AFTERMATH_MIN_US, AFTERMATH_ELECTIONS * raft.electionTicks * raft.tickUs);
}

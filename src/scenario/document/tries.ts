import { formatTimeToMs, type SimTime } from '../../model/time.ts';
import type { TimerPreset } from '../../model/timers.ts';
import { TRIES_MAX, type SearchScope } from '../../model/tries.ts';
import { sortCommands } from './commands.ts';
import type { ScenarioCommand, ScenarioDoc } from './document.ts';
import { LIMITS } from './limits.ts';
import { recoveryHorizonUs } from './observation.ts';

type Commands = readonly ScenarioCommand[];

export interface Try {
  /** The name that the visitor gave it; '' if its commands name it. */
  readonly name: string;
  readonly commands: Commands;
}

/** The tries that a visitor has kept. Their run's other commands happen in every try, so an edit of those applies to all of them. */
export interface KeptTries {
  /** The fork: the visitor's commands from here on are a try. */
  readonly at: SimTime;
  /** How many of the visitor's commands at that very moment still come before the fork. */
  readonly after: number;
  /** How far the tries are played; by default until a recovery has had time to last. */
  readonly until?: SimTime;
  /** The timers on which all these times were taken. */
  readonly timers: TimerPreset;
  readonly kept: readonly Try[];
  /** The commands that the visitor has moved into the incident, or out of it. */
  readonly toggled?: Commands;
}

export interface TriesRequest {
  /** The run in which nothing is done. */
  readonly scenario: ScenarioDoc;
  readonly at: SimTime;
  readonly until: SimTime;
  /** The commands of each try, none before `at`. Doing nothing is not among them. */
  readonly tries: readonly Commands[];
  /** The commands that belong to the incident although their kind is routine, or the other way round. */
  readonly toggled?: Commands | undefined;
  /** Whether to look for more remedies, and how far. */
  readonly search?: SearchScope | undefined;
}

/** A recovery counts only if it lasts for this many election timeouts. */
export const HOLD_ELECTIONS = 3;

/**
 * Returns how long tries are played by default: until the last command has had time to work, and a recovery time to last. It grows in steps,
 * so that a slightly later command does not make all tries run again.
 */
export function defaultTriesEnd(scenario: ScenarioDoc, at: SimTime, tries: readonly Commands[]): SimTime {
  const { electionTicks, tickUs } = scenario.config.raft;
  const holdUs = HOLD_ELECTIONS * electionTicks * tickUs;
  const commands = tries.flat();
  const lastAt = Math.max(at, ...commands.map((command) => command.at));
  const delayUs = Math.floor((lastAt - at) / holdUs) * holdUs;
  return Math.min(LIMITS.untilUs, at + delayUs + recoveryHorizonUs(scenario, commands) + holdUs);
}

/** Returns the end that tries must name to be played up to `until`; nothing if that is their default. */
export function explicitEnd({ scenario, at, until, tries }: TriesRequest): Pick<KeptTries, 'until'> {
  return until === defaultTriesEnd(scenario, at, tries) ? {} : { until };
}

/** Returns the document of one try's run. At the same moment, its commands follow the scenario's. A violation does not end it. */
export function scenarioOfTry(
  { scenario, until }: Pick<TriesRequest, 'scenario' | 'until'>,
  commands: Commands,
): ScenarioDoc {
  return {
    ...scenario,
    untilUs: until,
    stopOnViolation: false,
    commands: sortCommands([...scenario.commands, ...commands]),
  };
}

/** Returns which limit a program's request exceeds; null if none. */
export function whyUnplayable({ scenario, at, until, tries }: TriesRequest): string | null {
  const last = Math.max(at, ...tries.flat().map((command) => command.at));
  if (tries.length > TRIES_MAX) return `expected at most ${TRIES_MAX} tries, got ${tries.length}`;
  if (until <= last)
    return `until: expected an end after ${formatTimeToMs(last)}, got ${formatTimeToMs(until)}`;
  const isTooLong = tries.some((commands) => scenario.commands.length + commands.length > LIMITS.commands);
  return isTooLong ? `a run has at most ${LIMITS.commands} commands` : null;
}

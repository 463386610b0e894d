import { hash32 } from '../../base/hash.ts';
import { formatTimeToMs, type SimTime } from '../../model/time.ts';
import type { TimerPreset } from '../../model/timers.ts';
import { TRIES_MAX, type SearchCounts, type SearchScope } from '../../model/tries.ts';
import { sortCommands } from './commands.ts';
import type { ScenarioCommand, ScenarioDoc } from './document.ts';
import { LIMITS } from './limits.ts';
import { recoveryHorizonUs } from './observation.ts';

type Commands = readonly ScenarioCommand[];

export interface Try {
  /** The name that the user gave the remedy; '' if it is named after its commands. */
  readonly name: string;
  readonly commands: Commands;
}

/** The tries (alternative remedies) that a user has saved. All tries share the run's other commands, so editing those affects each. */
export interface KeptTries {
  /** The time at which the alternatives part. The user's commands from then on form one remedy. */
  readonly at: SimTime;
  /** How many of the user's commands at exactly `at` still belong to the incident, and so to no remedy. */
  readonly after: number;
  /** The time at which the remedies' runs end; by default late enough to confirm a recovery. */
  readonly until?: SimTime;
  /** The timer preset, fast or production, to which the times of these remedies refer. */
  readonly timers: TimerPreset;
  readonly kept: readonly Try[];
  /** The commands that the user has reclassified: from routine to part of the incident, or the reverse. */
  readonly toggled?: Commands;
  /** The counts of the last search for mitigations, which hold only for the incident that was searched. Links do not carry them. */
  readonly searched?: { readonly counts: SearchCounts; readonly incidentHash: number };
}

export interface TriesRequest {
  /** The scenario with the incident, but without any remedy. */
  readonly scenario: ScenarioDoc;
  readonly at: SimTime;
  readonly until: SimTime;
  /** The commands of each remedy, none before `at`. Doing nothing is not among them. */
  readonly tries: readonly Commands[];
  /** The commands that are reclassified: from routine to part of the incident, or the reverse. */
  readonly toggled?: Commands | undefined;
  /** If set, further remedies are searched for, within this scope. */
  readonly search?: SearchScope | undefined;
  /** The counts of an earlier search for this incident. The report has them unless a new search replaces them. */
  readonly searched?: SearchCounts | undefined;
}

/** Returns a hash of what a search for mitigations starts from. */
export function incidentHashOf({ scenario, at, toggled }: TriesRequest): number {
  return hash32(JSON.stringify([scenario, at, toggled]));
}

/** A recovery counts only if it lasts for this many election timeouts. */
export const HOLD_ELECTIONS = 3;

/**
 * Returns when remedies' runs end by default: late enough for the last command to take effect and for a recovery to be confirmed. It grows
 * in steps, so that a slightly later command does not invalidate the cached runs.
 */
export function defaultTriesEnd(scenario: ScenarioDoc, at: SimTime, tries: readonly Commands[]): SimTime {
  const { electionTicks, tickUs } = scenario.config.raft;
  const holdUs = HOLD_ELECTIONS * electionTicks * tickUs;
  const commands = tries.flat();
  const lastAt = Math.max(at, ...commands.map((command) => command.at));
  const delayUs = Math.floor((lastAt - at) / holdUs) * holdUs;
  return Math.min(LIMITS.untilUs, at + delayUs + recoveryHorizonUs(scenario, commands) + holdUs);
}

/** Returns `{ until }` for saving with the remedies, or an empty object if `until` is the default end. */
export function explicitEnd({ scenario, at, until, tries }: TriesRequest): Pick<KeptTries, 'until'> {
  return until === defaultTriesEnd(scenario, at, tries) ? {} : { until };
}

/**
 * Returns the scenario of one remedy's run, which continues after a violation. At equal times, the remedy's commands follow the scenario's.
 */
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

/** Returns an error message if a request to compare remedies exceeds a limit or ends too early; otherwise null. */
export function whyUnplayable({ scenario, at, until, tries }: TriesRequest): string | null {
  const last = Math.max(at, ...tries.flat().map((command) => command.at));
  if (tries.length > TRIES_MAX) return `expected at most ${TRIES_MAX} mitigations, got ${tries.length}`;
  if (until <= last)
    return `until: expected an end after ${formatTimeToMs(last)}, got ${formatTimeToMs(until)}`;
  const isTooLong = tries.some((commands) => scenario.commands.length + commands.length > LIMITS.commands);
  return isTooLong ? `a run has at most ${LIMITS.commands} commands` : null;
}

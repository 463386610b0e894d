import type { SimTime } from '../../model/time.ts';
import type { ScenarioCommand, ScenarioDoc } from './document.ts';

/** Sorts commands by time. Those with the same time keep the order in which they were written. */
export function sortCommands(commands: readonly ScenarioCommand[]): ScenarioCommand[] {
  return commands.toSorted((a, b) => a.at - b.at);
}

/**
 * Returns the first time at which two sorted lists of commands differ; Infinity if they are the same. Until then the two runs are
 * identical.
 */
export function firstDifferingTime(a: readonly ScenarioCommand[], b: readonly ScenarioCommand[]): SimTime {
  const length = Math.max(a.length, b.length);
  for (let i = 0; i < length; i++) {
    const commandA = a[i];
    const commandB = b[i];
    if (commandA !== undefined && commandB !== undefined && sameCommand(commandA, commandB)) continue;
    return Math.min(commandA?.at ?? Infinity, commandB?.at ?? Infinity);
  }
  return Infinity;
}

export function sameCommand(a: ScenarioCommand, b: ScenarioCommand): boolean {
  return a === b || canonical(a) === canonical(b);
}

export function absentCommandPredicate(
  commands: readonly ScenarioCommand[],
): (command: ScenarioCommand) => boolean {
  const byMoment = Map.groupBy(commands, ({ at }) => at);
  return (command) => !(byMoment.get(command.at) ?? []).some((known) => sameCommand(known, command));
}

/** Returns the `setLoad` that is in force at `now`, if it raised the load; else null. */
export function raisedLoadAt(commands: readonly ScenarioCommand[], now: SimTime) {
  const last = commands.findLast((command) => command.do === 'setLoad' && command.at <= now);
  return last?.do === 'setLoad' && last.times > 1 ? last : null;
}

/** The scenario before a user's changes, for which its captions were written. */
export interface OriginalScenario extends ScenarioDoc {
  /**
   * The scenario's built-in commands, as opposed to those that a user added; by default its `commands`. For a link from an earlier release,
   * these are that release's commands.
   */
  readonly script?: readonly ScenarioCommand[];
  /** True if this is a built-in scenario, as opposed to a user's document that only has its ID. */
  readonly isBuiltIn?: true;
}

/** Returns a predicate for whether a user added a command to the `original` scenario. It is always false if the original is unknown. */
export function userAddedPredicate(original: OriginalScenario | null): (command: ScenarioCommand) => boolean {
  return original === null ? () => false : absentCommandPredicate(original.script ?? original.commands);
}

export function addedCommandIndexes(
  commands: readonly ScenarioCommand[],
  original: OriginalScenario,
): number[] {
  const isAdded = userAddedPredicate(original);
  return commands.flatMap((command, index) => (isAdded(command) ? [index] : []));
}

/** Serializes a command with its fields sorted by name, so that the order in which they were written does not matter. */
function canonical(value: object): string {
  const fields = Object.entries(value).filter(([, field]) => field !== undefined);
  fields.sort(([a], [b]) => (a < b ? -1 : 1));
  return fields
    .map(([name, field]: [string, unknown]) =>
      typeof field === 'object' && field !== null
        ? `${name}={${canonical(field)}}`
        : `${name}=${JSON.stringify(field)}`,
    )
    .join(',');
}

import type { ActionKind } from '../../model/command.ts';
import type { SimTime } from '../../model/time.ts';
import { isAlwaysFault } from '../actions/inverse.ts';
import { absentCommandPredicate } from './commands.ts';
import type { ScenarioCommand, ScenarioDoc } from './document.ts';
import { isImportedState } from './imported-state.ts';

/**
 * A run's incident consists of its disabled rules and its non-routine commands. The same run without them is called its reference, and
 * defines what is normal.
 */

type Commands = readonly ScenarioCommand[];

/**
 * The kinds of action that are not part of an incident: client requests, schema changes, splits, merges, and adding or removing
 * changefeeds.
 */
const ROUTINE: ReadonlySet<ActionKind> = new Set([
  ...(['put', 'get', 'delete', 'cas', 'batchPut', 'batchGet', 'batchDelete', 'scan'] as const),
  ...(['read', 'setReads', 'ddl', 'sql', 'splitRegion', 'mergeRegion'] as const),
  ...(['createChangefeed', 'removeChangefeed', 'redoMeta'] as const),
  ...(['continueRun', 'reroll', 'expectRecovery'] as const),
]);

const STOPS: readonly ActionKind[] = ['kill', 'terminate', 'pauseChangefeed', 'rollingRestart'];

function isRoutine(command: ScenarioCommand, { cluster }: ScenarioDoc): boolean {
  // A raised load counts as an incident, since a reference that is overloaded too would make the overload look usual.
  if (command.do === 'setLoad') return command.times <= 1;
  return ROUTINE.has(command.do) || isImportedState(cluster, command);
}

/** Returns the commands that make up a run's incident. `toggled` lists the commands that the user has reclassified. */
export function incidentCommandsOf(scenario: ScenarioDoc, toggled: Commands = []): Commands {
  const isAsSuggested = absentCommandPredicate(toggled);
  return scenario.commands.filter((command) => isRoutine(command, scenario) !== isAsSuggested(command));
}

/**
 * Returns the time from which incident reports and the table of mitigations count: that of the first fault up to `until`. Without a fault,
 * it is that of the incident's first command, and null if there is none.
 */
export function incidentStartOf(
  scenario: ScenarioDoc,
  toggled: Commands | undefined,
  until: SimTime,
): SimTime | null {
  const commands = incidentCommandsOf(scenario, toggled).filter(({ at }) => at <= until);
  const fault = commands.find((each) => isAlwaysFault(each) || STOPS.includes(each.do));
  return (fault ?? commands[0])?.at ?? null;
}

/**
 * Returns the routine commands that a new comparison at `at` counts as its incident. If nothing else has happened, that is the latest index
 * build on a large table, which blocks a changefeed for as long as it runs downstream.
 */
export function suggestedTogglesOf(scenario: ScenarioDoc, at: SimTime): Commands | undefined {
  const { commands, cluster, rules } = scenario;
  if (rules.off.length > 0 || incidentCommandsOf(scenario).some((command) => command.at <= at))
    return undefined;
  const isLarge = (table: string) =>
    cluster.tables?.some(({ name, rows = 0 }) => name === table && rows > 0) === true;
  const build = commands.findLast(
    (each) => each.at <= at && each.do === 'ddl' && each.op === 'addIndex' && isLarge(each.table),
  );
  return build && [build];
}

/** Returns the scenario without its incident. It keeps running when its workload ends, since the run with the incident may last longer. */
export function referenceOf(scenario: ScenarioDoc, toggled: Commands = []): ScenarioDoc {
  const incident = new Set(incidentCommandsOf(scenario, toggled));
  return {
    ...scenario,
    commands: scenario.commands.filter((command) => !incident.has(command)),
    rules: { ...scenario.rules, off: [] },
    stopWhenDrained: false,
  };
}

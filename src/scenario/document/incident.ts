import type { ActionKind } from '../../model/command.ts';
import { absentCommandPredicate } from './commands.ts';
import type { ScenarioCommand, ScenarioDoc } from './document.ts';
import { isImportedState } from './imported-state.ts';

/**
 * A run's incident is its switched-off rules and all its commands but the routine ones. The same run without them is its reference, which
 * shows what is usual.
 */

type Commands = readonly ScenarioCommand[];

/** The application's requests, and the changes to the shape of its data and its changefeeds. */
const ROUTINE: ReadonlySet<ActionKind> = new Set([
  ...(['put', 'get', 'delete', 'cas', 'batchPut', 'batchGet', 'batchDelete', 'scan'] as const),
  ...(['read', 'setReads', 'ddl', 'sql', 'splitRegion', 'mergeRegion'] as const),
  ...(['createChangefeed', 'removeChangefeed', 'redoMeta'] as const),
  ...(['continueRun', 'reroll', 'expectRecovery'] as const),
]);

function isRoutine(command: ScenarioCommand, { cluster }: ScenarioDoc): boolean {
  // A raised load counts as an incident, since a reference that is overloaded too would make the overload look usual.
  if (command.do === 'setLoad') return command.times <= 1;
  return ROUTINE.has(command.do) || isImportedState(cluster, command);
}

/** Returns the commands of a run's incident. Each of `toggled` counts as the opposite of what its kind suggests. */
export function incidentCommandsOf(scenario: ScenarioDoc, toggled: Commands = []): Commands {
  const isAsSuggested = absentCommandPredicate(toggled);
  return scenario.commands.filter((command) => isRoutine(command, scenario) !== isAsSuggested(command));
}

/** Returns a run's reference. It goes on after its work is done, since the run with the incident may take longer. */
export function referenceOf(scenario: ScenarioDoc, toggled: Commands = []): ScenarioDoc {
  const incident = new Set(incidentCommandsOf(scenario, toggled));
  return {
    ...scenario,
    commands: scenario.commands.filter((command) => !incident.has(command)),
    rules: { ...scenario.rules, off: [] },
    stopWhenDrained: false,
  };
}

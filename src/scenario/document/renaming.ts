import { ACTION_DECLARATIONS } from '../../model/actions/index.ts';
import type { Params } from '../../model/actions/declaration.ts';
import type { ScenarioCommand, ScenarioDoc } from './document.ts';

/** Maps processes and zones (`az:az-2`) to their new names, or to null if removed. Unlisted ones keep their names. */
export type ProcessAndZoneRenames = ReadonlyMap<string, string | null>;

/**
 * Returns the new names of processes after some are removed. A process is named by its index in a list, so those after a removed one are
 * renumbered.
 */
export function renamingAfterRemoval(
  count: number,
  isRemoved: (index: number) => boolean,
  nameOf: (index: number) => string,
): ProcessAndZoneRenames {
  let next = 0;
  return new Map(Array.from({ length: count }, (_, i) => [nameOf(i), isRemoved(i) ? null : nameOf(next++)]));
}

/** Applies a renaming to a scenario's commands, so that they still mean the same processes. Commands about a removed process are dropped. */
export function applyRenaming(scenario: ScenarioDoc, names: ProcessAndZoneRenames): ScenarioDoc {
  return replaceCommands(
    scenario,
    scenario.commands.map((command) => renamedCommand(command, names)),
  );
}

/** Replaces a scenario's commands with `commands`, which has null for each dropped one. The `heal` of a dropped fault is dropped too. */
export function replaceCommands(
  scenario: ScenarioDoc,
  commands: readonly (ScenarioCommand | null)[],
): ScenarioDoc {
  const isOrphan = (id: string, index: number): boolean => {
    const faultIndex = scenario.commands.findLastIndex(
      (each, i) => i < index && each.do === 'fault' && each.id === id,
    );
    return commands[faultIndex] === null;
  };
  return {
    ...scenario,
    commands: commands.flatMap((command, i) =>
      command === null || (command.do === 'heal' && isOrphan(command.id, i)) ? [] : [command],
    ),
  };
}

/** Returns a command with its processes, zones and Regions renamed; null if it refers to one that was removed. */
export function renamedCommand(
  command: ScenarioCommand,
  names: ProcessAndZoneRenames,
  regionOf = (id: number) => id,
): ScenarioCommand | null {
  const params: Params = ACTION_DECLARATIONS[command.do].params;
  const rename = (value: unknown): unknown =>
    typeof value === 'string' && names.has(value) ? names.get(value) : value;
  const zone = (value: unknown): unknown => (names.get(`az:${String(value)}`) === null ? null : value);
  const store = (value: unknown): unknown => {
    const name = names.get(`store-${String(value)}`);
    if (name === undefined) return value;
    return name === null ? null : Number(name.slice('store-'.length));
  };
  const region = (value: unknown): unknown => (typeof value === 'number' ? regionOf(value) : value);
  const ofFault: Partial<Record<string, typeof rename>> = { az: zone, region };
  const fields = Object.entries(command).map(([field, value]: [string, unknown]): [string, unknown] => {
    const type = params[field]?.type;
    if (type === 'faultParams' && command.do === 'fault') {
      const renamedParams = Object.entries(command.with).map(
        ([name, each]) => [name, (ofFault[name] ?? rename)(each)] as const,
      );
      return [
        field,
        renamedParams.some(([, each]) => each === null) ? null : Object.fromEntries(renamedParams),
      ];
    }
    if (command.do === 'removeFailedStores' && field === 'stores') {
      const remainingStores = command.stores
        .split(',')
        .map((id) => store(id.trim()))
        .filter((id) => id !== null);
      return [field, remainingStores.length === 0 ? null : remainingStores.map(Number).join()];
    }
    if (type === 'store') return [field, store(value)];
    if (type === 'region') return [field, region(value)];
    if (type === 'az') return [field, zone(value)];
    return [field, type === 'process' ? rename(value) : value];
  });
  // The cast is safe, because renaming keeps the type of each field.
  return fields.some(([, value]) => value === null) ? null : (Object.fromEntries(fields) as ScenarioCommand);
}

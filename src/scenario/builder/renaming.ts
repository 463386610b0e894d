import { DECLARATIONS } from '../../model/actions/index.ts';
import type { Params } from '../../model/actions/declaration.ts';
import type { ScenarioCommand, ScenarioDoc } from '../document/document.ts';

/** New names of processes and of zones (`az:az-2`). Null: it is gone. What is not listed keeps its name. */
export type Renaming = ReadonlyMap<string, string | null>;

/** Processes are named by their places in a list, so those behind a removed one move up. */
export function afterRemoving(
  count: number,
  isRemoved: (index: number) => boolean,
  nameOf: (index: number) => string,
): Renaming {
  let next = 0;
  return new Map(Array.from({ length: count }, (_, i) => [nameOf(i), isRemoved(i) ? null : nameOf(next++)]));
}

/** The commands go on meaning the same processes. Those about one that is gone are dropped. */
export function renamed(scenario: ScenarioDoc, names: Renaming): ScenarioDoc {
  return withCommands(
    scenario,
    scenario.commands.map((command) => renamedCommand(command, names)),
  );
}

/** `commands` are those of `scenario`, with null for each that is dropped. The healing of a dropped fault goes with it. */
export function withCommands(
  scenario: ScenarioDoc,
  commands: readonly (ScenarioCommand | null)[],
): ScenarioDoc {
  const isOrphan = (id: string, index: number): boolean => {
    const fault = scenario.commands.findLastIndex(
      (each, i) => i < index && each.do === 'fault' && each.id === id,
    );
    return commands[fault] === null;
  };
  return {
    ...scenario,
    commands: commands.flatMap((command, i) =>
      command === null || (command.do === 'heal' && isOrphan(command.id, i)) ? [] : [command],
    ),
  };
}

function renamedCommand(command: ScenarioCommand, names: Renaming): ScenarioCommand | null {
  const params: Params = DECLARATIONS[command.do].params;
  const rename = (value: unknown): unknown =>
    typeof value === 'string' && names.has(value) ? names.get(value) : value;
  const zone = (value: unknown): unknown => (names.get(`az:${String(value)}`) === null ? null : value);
  const store = (value: unknown): unknown => {
    const name = names.get(`store-${String(value)}`);
    if (name === undefined) return value;
    return name === null ? null : Number(name.slice('store-'.length));
  };
  const fields = Object.entries(command).map(([field, value]: [string, unknown]): [string, unknown] => {
    const type = params[field]?.type;
    if (type === 'faultParams' && command.do === 'fault') {
      const given = Object.entries(command.with).map(
        ([name, each]) => [name, name === 'az' ? zone(each) : rename(each)] as const,
      );
      return [field, given.some(([, each]) => each === null) ? null : Object.fromEntries(given)];
    }
    if (command.do === 'removeFailedStores' && field === 'stores') {
      const left = command.stores
        .split(',')
        .map(store)
        .filter((id) => id !== null);
      return [field, left.length === 0 ? null : left.map(Number).join()];
    }
    if (type === 'store') return [field, store(value)];
    if (type === 'az') return [field, zone(value)];
    return [field, type === 'process' ? rename(value) : value];
  });
  // Each field keeps its type.
  return fields.some(([, value]) => value === null) ? null : (Object.fromEntries(fields) as ScenarioCommand);
}

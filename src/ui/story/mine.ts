import type { ScenarioCommand } from '../../scenario/document/document.ts';
import type { Blow } from './account.ts';

/** Tells what a person did from what the story's own script does. */
export function mineOf(
  script: readonly ScenarioCommand[],
  commands: readonly ScenarioCommand[],
): (blow: Pick<Blow, 'at'>) => boolean {
  const scripted = new Set(script.map((command) => JSON.stringify(command)));
  const mine = commands.filter((command) => !scripted.has(JSON.stringify(command)));
  // A command is carried out at its moment, its effect is traced at the same one.
  return ({ at }) => mine.some((command) => command.at === at);
}

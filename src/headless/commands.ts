import type { Refusal } from '../engine/api.ts';
import { findFault } from '../faults/index.ts';
import { formatTimeToMs } from '../model/time.ts';
import { english } from '../model/words/index.ts';
import { formatStatement } from '../model/words/statement.ts';
import { formatAction, formatTimedCommand } from '../scenario/actions/index.ts';
import type { ScenarioCommand, ScenarioDoc } from '../scenario/document/document.ts';
import { withTimers } from '../scenario/document/with-timers.ts';
import { libraryDoc } from '../scenario/library/index.ts';

/**
 * Validates a scenario's `fault` commands, and returns the first error or null. It is done here because the scenario and fault modules do
 * not import each other.
 */
export function invalidFaultError(scenario: ScenarioDoc): string | null {
  for (const [i, command] of scenario.commands.entries()) {
    if (command.do !== 'fault') continue;
    const kind = findFault(command.fault);
    const checkedParams = kind.ok ? kind.value.check(command.with) : kind;
    if (!checkedParams.ok) return `commands[${i}]: ${formatStatement(checkedParams.error, english)}`;
  }
  return null;
}

/**
 * Returns, as text, the commands that a user added: those not in the script of the library story with the scenario's id. A refused user
 * command means bad input, whereas a story's own command may be refused just because of another seed.
 */
export function userCommandTexts(scenario: ScenarioDoc): ReadonlySet<string> {
  const story = libraryDoc(scenario.id);
  const storyCommands = story === null ? [] : [...story.commands, ...withTimers(story, 'real').commands];
  const storyCommandTexts = new Set(storyCommands.map(timedText));
  return new Set(scenario.commands.map(timedText).filter((text) => !storyCommandTexts.has(text)));
}

function timedText(command: ScenarioCommand): string {
  return formatTimedCommand({ at: command.at, action: command });
}

export function refusedCommandText({ at, action, reason }: Refusal): string {
  return `impossible at ${formatTimeToMs(at)}: ${formatAction(action)}: ${formatStatement(reason, english)}`;
}

import type { Refusal } from '../engine/api.ts';
import { findFault } from '../faults/index.ts';
import { formatMoment } from '../model/time.ts';
import { english } from '../model/words/index.ts';
import { put } from '../model/words/statement.ts';
import { formatAction, formatTimed } from '../scenario/actions/index.ts';
import type { ScenarioCommand, ScenarioDoc } from '../scenario/document/document.ts';
import { withTimers } from '../scenario/document/with-timers.ts';
import { libraryDoc } from '../scenario/library/index.ts';

/** Scenario and faults do not know each other, so their agreement is checked here. */
export function checkFaults(scenario: ScenarioDoc): string | null {
  for (const [i, command] of scenario.commands.entries()) {
    if (command.do !== 'fault') continue;
    const kind = findFault(command.fault);
    const checked = kind.ok ? kind.value.check(command.with) : kind;
    if (!checked.ok) return `commands[${i}]: ${put(checked.error, english)}`;
  }
  return null;
}

/**
 * Texts of the commands that somebody asked for, on top of what the library story does by itself on either timers: if one of
 * these is impossible the input was bad, while a story's own step may become impossible under another seed.
 */
export function askedFor(scenario: ScenarioDoc): ReadonlySet<string> {
  const story = libraryDoc(scenario.id);
  const script = story === null ? [] : [...story.commands, ...withTimers(story, 'real').commands];
  const own = new Set(script.map(timedText));
  return new Set(scenario.commands.map(timedText).filter((text) => !own.has(text)));
}

function timedText(command: ScenarioCommand): string {
  return formatTimed({ at: command.at, action: command });
}

export function refusalLine({ at, action, reason }: Refusal): string {
  return `impossible at ${formatMoment(at)}: ${formatAction(action)}: ${put(reason, english)}`;
}

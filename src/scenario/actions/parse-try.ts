import { fail, ok, type Result } from '../../base/result.ts';
import { errorWithoutSecrets } from '../../model/secrets.ts';
import type { SimTime } from '../../model/time.ts';
import { sortCommands } from '../document/commands.ts';
import type { ScenarioCommand } from '../document/document.ts';
import type { Try } from '../document/tries.ts';
import { formatSeconds } from './index.ts';
import { parseAction, parseTimedCommand } from './parse-action.ts';

/** Parses a remedy's commands, which semicolons separate. A command without `at=` is given at the time `at`. */
export function parseTry(text: string, at: SimTime): Result<Try> {
  const commands: ScenarioCommand[] = [];
  const refuse = (why: string) =>
    fail(errorWithoutSecrets(text, `mitigation ${JSON.stringify(text.slice(0, 200))}: ${why}`));
  for (const part of text.match(/(?:[^;"]|"(?:[^"\\]|\\.)*"?)+/g) ?? ['']) {
    const action = parseAction(part);
    const timed = /(^|\s)at=/.test(part) && !action.ok ? parseTimedCommand(part) : action;
    if (!timed.ok) return refuse(timed.error);
    const command =
      'action' in timed.value ? { at: timed.value.at, ...timed.value.action } : { at, ...timed.value };
    if (command.at < at)
      return refuse(`expected no command before the mitigations start at ${formatSeconds(at)}`);
    commands.push(command);
  }
  return ok({ name: '', commands: sortCommands(commands) });
}

export function parseTryTexts(texts: readonly string[], at: SimTime): Result<Try[]> {
  const tries: Try[] = [];
  for (const text of texts) {
    const parsed = parseTry(text, at);
    if (!parsed.ok) return parsed;
    tries.push(parsed.value);
  }
  return ok(tries);
}

/** Parsers for the arguments of script commands. */
import type { PeerId } from '../types.ts';
import { ScriptError } from './cluster.ts';
import type { Directive } from './datadriven.ts';

/** Parses a node id. Throws {@link ScriptError} if the text is not an integer. */
export function idOf(text: string): PeerId {
  const id = Number(text);
  if (text === '' || !Number.isInteger(id)) throw new ScriptError(`not a node: ${text}`);
  return id;
}

/** Returns the node ids of a command, which are its arguments without a value, in order. */
export function idsOf(directive: Directive): readonly PeerId[] {
  return directive.args.filter((arg) => arg.values.length === 0).map((arg) => idOf(arg.key));
}

/** Returns the node id in a command's first argument. */
export function firstId(directive: Directive): PeerId {
  return idOf(directive.args[0]?.key ?? '');
}

/** Returns the value of the argument `key=value`, or null. */
export function valueOf(directive: Directive, key: string): string | null {
  return directive.args.find((arg) => arg.key === key)?.values[0] ?? null;
}

const TRUE = ['1', 't', 'T', 'true', 'TRUE', 'True'];
const FALSE = ['0', 'f', 'F', 'false', 'FALSE', 'False'];

/** Parses a boolean in any of Go's spellings. Throws {@link ScriptError} for anything else. */
export function booleanOf(text: string): boolean {
  if (TRUE.includes(text)) return true;
  if (FALSE.includes(text)) return false;
  throw new ScriptError(`not a truth value: ${text}`);
}

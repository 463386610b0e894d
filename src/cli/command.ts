import type { Result } from '../base/result.ts';
import { fail } from '../base/result.ts';
import type { Args, FlagsByName, HelpText } from './args.ts';
import { readArgs } from './args.ts';
import type { Io } from './io.ts';
import type { CliDependencies } from './dependencies.ts';

export const EXIT_OK = 0;
export const EXIT_FAILED = 1;
export const EXIT_BAD_INPUT = 2;

/** The definition of one CLI command. The parser and the help both read it, so they cannot disagree about a flag. */
export interface CliCommand {
  readonly name: string;
  /** The command's one-line description in the list of commands. */
  readonly summary: HelpText;
  /** Further text for the command's own help page, after the summary. */
  readonly details?: HelpText;
  /** The command's usage lines, without its name: each has the arguments and the required flags. */
  readonly usage: readonly [string, ...string[]];
  readonly arguments: Readonly<Record<string, HelpText>>;
  /** The least and the most positional arguments that the command takes. */
  readonly words: readonly [number, number];
  readonly flags: FlagsByName;
  /** An example invocation, as typed in a shell after `raftide`. */
  readonly example: string;
  run(args: Args, io: Io, deps: CliDependencies): number | Result<number> | Promise<number | Result<number>>;
}

/** The usage fields of a command that takes only flags. */
export const NO_ARGUMENTS = { usage: [''], arguments: {}, words: [0, 0] } as const;

/** Returns a command's usage lines, each beginning with its name. */
export function usageLinesOf({ name, usage }: CliCommand): string[] {
  return usage.map((form) => `${name} ${form}`.trimEnd());
}

/** Parses the arguments after a command's name, and checks their number. */
export function parseCommand(command: CliCommand, argv: readonly string[]): Result<Args> {
  const { name, flags, words } = command;
  const args = readArgs(argv, flags);
  if (!args.ok) return fail(`${name}: ${args.error}`);
  const { positional } = args.value;
  const [minWords, maxWords] = words;
  const usage = `usage: ${usageLinesOf(command).join(' | ')}; try help ${name}`;
  if (positional.length < minWords) return fail(`${name}: an argument is missing; ${usage}`);
  if (positional.length > maxWords)
    return fail(`${name}: unexpected argument ${JSON.stringify(positional.at(-1))}; ${usage}`);
  return args;
}

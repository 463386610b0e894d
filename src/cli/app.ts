import { AssertionError, throwsAgain } from '../base/assert.ts';
import { DEFAULT_BASE_URL } from '../headless/link-base.ts';
import { runAddress, writeAddress } from '../scenario/link/address.ts';
import type { Args } from './args.ts';
import { asksForHelp } from './args.ts';
import { EXIT_BAD_INPUT, EXIT_FAILED, EXIT_OK, parseCommand } from './command.ts';
import { commandNamed } from './commands.ts';
import { commandHelp, helpText } from './help.ts';
import type { Io } from './io.ts';
import { OutputError, sanitizedIo } from './io.ts';
import type { CliDependencies } from './dependencies.ts';
import { loadScenario } from './load-scenario.ts';
import { version } from './version.ts';

/**
 * Runs the command line `argv` and returns the exit code. Bad input prints one line on stderr; only a bug in Raftide itself prints a stack
 * trace.
 */
export async function runCli(argv: readonly string[], machine: Io, deps: CliDependencies): Promise<number> {
  const io = sanitizedIo(machine);
  try {
    return await dispatch(argv, io, deps);
  } catch (error) {
    if (error instanceof OutputError) return bad(io, error.message);
    throw error;
  }
}

async function dispatch(argv: readonly string[], io: Io, deps: CliDependencies): Promise<number> {
  const [name, ...rest] = argv;
  if (name === undefined) return bad(io, 'a command is missing; try help');
  if (name === '--version') return print(io, `${version()}\n`);
  if (name === '--help' || name === '-h') return print(io, helpText());
  if (name === 'help') return help(rest[0], io);
  const commandResult = commandNamed(name);
  if (!commandResult.ok) return bad(io, commandResult.error);
  const command = commandResult.value;
  if (asksForHelp(rest, command.flags)) return print(io, commandHelp(command));
  const args = parseCommand(command, rest);
  if (!args.ok) return bad(io, args.error);
  try {
    const result = await command.run(args.value, io, deps);
    if (typeof result === 'number') return result;
    return result.ok ? result.value : bad(io, result.error);
  } catch (error) {
    if (error instanceof OutputError) throw error;
    return await bug(error, name, args.value, io, deps);
  }
}

async function help(name: string | undefined, io: Io): Promise<number> {
  if (name === undefined || name === 'help' || name.startsWith('-')) return print(io, helpText());
  const command = commandNamed(name);
  return command.ok ? print(io, commandHelp(command.value)) : bad(io, `help: ${command.error}`);
}

async function print(io: Io, text: string): Promise<number> {
  await io.out(text);
  return EXIT_OK;
}

function bad(io: Io, line: string): number {
  io.err(`raftide: ${line.replaceAll(/\s*\n\s*/g, ' ')}\n`);
  return EXIT_BAD_INPUT;
}

/** Reports a bug in Raftide itself, with its stack trace. If the scenario of the first argument has the same bug, adds a link to its run. */
async function bug(error: unknown, name: string, args: Args, io: Io, deps: CliDependencies): Promise<number> {
  const errorText = error instanceof Error ? (error.stack ?? error.message) : String(error);
  const failureLabel = error instanceof AssertionError ? 'internal simulator error' : 'unexpected failure';
  io.err(`raftide: ${failureLabel} (${name} ${args.positional.join(' ')}): ${errorText}\n`);
  const source = args.positional[0] === undefined ? null : await loadScenario(args.positional[0], args, io);
  if (source?.ok !== true) return EXIT_FAILED;
  const { scenario, viewpoint } = source.value;
  const play = () => {
    const engineResult = deps.createEngine(scenario, { history: false });
    if (engineResult.ok) engineResult.value.advance(scenario.untilUs);
  };
  const link = throwsAgain(error, play) ? await writeAddress(runAddress(scenario, viewpoint)) : null;
  if (link?.ok === true) io.err(`reproduce it with: ${DEFAULT_BASE_URL}${link.value}\n`);
  return EXIT_FAILED;
}

import { parseArgs } from 'node:util';
import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import { didYouMean } from '../scenario/nearest-spelling.ts';

/** A sentence of the command-line help. The required full stop keeps an empty one from compiling. */
export type HelpText = `${string}.`;

export interface Flag {
  /** The placeholder for the flag's value, such as `FILE`. Absent if the flag takes no value. */
  readonly value?: string;
  /** Set if the flag may be given several times, each with a value. */
  readonly repeats?: true;
  readonly about: HelpText;
}

export type FlagsByName = Readonly<Record<string, Flag>>;

export interface Args {
  readonly positional: readonly string[];
  has(flag: string): boolean;
  /** Returns the flag's first value; null if the flag was not given or takes no value. */
  value(flag: string): string | null;
  all(flag: string): readonly string[];
}

/** Parses `word… --flag value --flag=value`. Everything after `--` is a positional argument. */
export function readArgs(argv: readonly string[], flags: FlagsByName): Result<Args> {
  const options = Object.fromEntries(
    Object.entries(flags).map(([flag, { value }]) => [
      flag.slice(2),
      { type: value ? 'string' : 'boolean' } as const,
    ]),
  );
  // Not strict, since Node's errors suggest no spelling, and refuse a value that begins with a dash, as in `--b '--off R-SORT'`.
  const { tokens } = parseArgs({ args: [...argv], options, strict: false, tokens: true });
  const positional = tokens.flatMap((token) => (token.kind === 'positional' ? token.value : []));
  const valuesByFlag = new Map<string, string[]>();
  for (const token of tokens) {
    if (token.kind !== 'option') continue;
    const { rawName: flag, value } = token;
    const [spec, values] = [
      Object.hasOwn(flags, flag) ? flags[flag] : undefined,
      valuesByFlag.get(flag) ?? [],
    ];
    if (spec === undefined)
      return fail(
        `no flag ${flag}${didYouMean(flag, Object.keys(flags)) || ` here; there are ${Object.keys(flags).join(', ') || 'none'}`}`,
      );
    if ((spec.value === undefined) !== (value === undefined))
      return fail(`${flag}: ${value === undefined ? 'a value is missing' : 'does not take a value'}`);
    if (spec.repeats !== true && values.length > 0) return fail(`${flag}: is given twice`);
    valuesByFlag.set(flag, value === undefined ? [] : [...values, value]);
  }
  return ok({
    positional,
    has: (flag) => valuesByFlag.has(flag),
    value: (flag) => valuesByFlag.get(flag)?.[0] ?? null,
    all: (flag) => valuesByFlag.get(flag) ?? [],
  });
}

/** The same arguments, as if one flag had not been given. */
export function withoutFlag(args: Args, hidden: string): Args {
  return {
    positional: args.positional,
    has: (flag) => flag !== hidden && args.has(flag),
    value: (flag) => (flag === hidden ? null : args.value(flag)),
    all: (flag) => (flag === hidden ? [] : args.all(flag)),
  };
}

/**
 * True if the command line asks for help. `--help` counts anywhere; `-h` does not as a flag's value or after `--`, where it may name a
 * file.
 */
export function asksForHelp(argv: readonly string[], flags: FlagsByName): boolean {
  if (argv.includes('--help')) return true;
  const index = argv.findIndex((word, i) => word === '-h' && flags[argv[i - 1] ?? '']?.value === undefined);
  return index >= 0 && !argv.slice(0, index).includes('--');
}

/** Turns those of `flags` that were given back into command-line arguments. */
export function flagsToArgv(args: Args, flags: readonly string[]): string[] {
  return flags
    .filter((flag) => args.has(flag))
    .flatMap((flag) =>
      args.value(flag) === null ? [flag] : args.all(flag).flatMap((value) => [flag, value]),
    );
}

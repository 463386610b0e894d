import { fail } from '../base/result.ts';
import type { Result } from '../base/result.ts';
import type { Args, FlagSpec } from './args.ts';
import { printDocument, readDump } from './inspect.ts';
import type { Io } from './io.ts';

export const IMPORT_FLAGS: FlagSpec = { '--stores': 'value', '--regions': 'value', '--zone-label': 'value' };

/** `inspect --document --keep-names` for two files. */
export async function importCommand(args: Args, io: Io): Promise<Result<number>> {
  const [what] = args.positional;
  if (what !== 'pd') return fail(`import: expected pd, got ${JSON.stringify(what)}`);
  const names: string[] = [];
  for (const command of ['store', 'region']) {
    const name = args.value(`--${command}s`);
    if (name === null)
      return fail(`import pd: --${command}s is missing; expected a file with the JSON of pd-ctl ${command}`);
    names.push(name);
  }
  const dump = await readDump(names, args, io);
  return dump.ok ? printDocument(dump.value, true, io) : dump;
}

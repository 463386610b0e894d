import { fail } from '../base/result.ts';
import type { Result } from '../base/result.ts';
import type { Args } from './args.ts';
import type { CliCommand } from './command.ts';
import { inspectAndPrint, ZONE_LABEL_FLAG } from './inspect.ts';
import type { Io } from './io.ts';
import type { CliDependencies } from './dependencies.ts';

export const IMPORT_COMMAND: CliCommand = {
  name: 'import',
  summary: "Print a scenario like a real cluster, from PD's stores and Regions.",
  details: 'It is `inspect --document --keep-names` for these two files.',
  usage: ['pd --stores FILE --regions FILE'],
  arguments: { pd: 'The source of the files; there is no other.' },
  words: [1, 1],
  flags: {
    '--stores': { value: 'FILE', about: "Read the stores from this JSON of `pd-ctl store`, or of PD's API." },
    '--regions': {
      value: 'FILE',
      about: "Read the Regions from this JSON of `pd-ctl region`, or of PD's API.",
    },
    '--zone-label': ZONE_LABEL_FLAG,
  },
  example: 'import pd --stores stores.json --regions regions.json',
  run: importCommand,
};

/** Runs `import pd`, which is `inspect --document --keep-names` for two files. */
async function importCommand(args: Args, io: Io, parts: CliDependencies): Promise<Result<number>> {
  const [what] = args.positional;
  if (what !== 'pd') return fail(`import: expected pd, got ${JSON.stringify(what)}`);
  const names: string[] = [];
  for (const command of ['store', 'region']) {
    const name = args.value(`--${command}s`);
    if (name === null)
      return fail(`import pd: --${command}s is missing; expected a file with the JSON of pd-ctl ${command}`);
    names.push(name);
  }
  const prints = { as: 'document', keepNames: true } as const;
  return inspectAndPrint(names, { zoneLabel: args.value('--zone-label'), plan: null, prints }, io, parts);
}

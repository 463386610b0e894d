import type { Result } from '../base/result.ts';
import { ok } from '../base/result.ts';
import { cloneAsJson, omitDefaults } from '../scenario/document/omit-defaults.ts';
import { timersReport } from '../scenario/document/timers.ts';
import type { Args } from './args.ts';
import type { CliCommand } from './command.ts';
import { EXIT_OK } from './command.ts';
import type { Io } from './io.ts';
import { loadScenarioWithNemesis, ONE_RUN_FLAGS, ONE_SCENARIO_USAGE } from './load-scenario.ts';

export const SHOW_COMMAND: CliCommand = {
  name: 'show',
  summary: "Print a scenario's document as JSON.",
  ...ONE_SCENARIO_USAGE,
  flags: {
    ...ONE_RUN_FLAGS,
    '--json': { about: 'Has no effect: the output is always JSON.' },
    '--full': { about: 'Also print the fields that have their default values.' },
  },
  example: 'show first-light --full',
  run: show,
};

async function show(args: Args, io: Io): Promise<Result<number>> {
  const source = await loadScenarioWithNemesis(args, io);
  if (!source.ok) return source;
  const { scenario } = source.value;
  const document = args.has('--full')
    ? cloneAsJson(scenario)
    : omitDefaults(scenario, timersReport(scenario).name);
  await io.out(`${JSON.stringify(document, null, 2)}\n`);
  return ok(EXIT_OK);
}

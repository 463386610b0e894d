import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import { didYouMean } from '../scenario/nearest-spelling.ts';
import { BENCH_COMMAND } from './bench/bench.ts';
import type { CliCommand } from './command.ts';
import { COMPARE_COMMAND } from './compare.ts';
import { EXHIBIT_COMMAND } from './exhibit.ts';
import { HUNT_COMMAND } from './hunt/hunt.ts';
import { INSPECT_COMMAND } from './inspect.ts';
import {
  LIST_ACTIONS_COMMAND,
  LIST_CHECKS_COMMAND,
  LIST_FAULTS_COMMAND,
  LIST_RULES_COMMAND,
  LIST_STORIES_COMMAND,
  SCHEMA_COMMAND,
} from './lists.ts';
import { RAFT_FUZZ_COMMAND } from './raft-fuzz.ts';
import { RAFT_INTERACTION_COMMAND } from './raft-interaction.ts';
import { OPEN_COMMAND, RUN_COMMAND } from './run.ts';
import { SERVE_COMMAND } from './serve-page.ts';
import { SHOW_COMMAND } from './show.ts';
import { SWEEP_COMMAND } from './sweep/sweep.ts';
import { TRACE_COMMAND } from './trace.ts';
import { TRIES_COMMAND } from './tries.ts';
import { URL_COMMAND } from './url.ts';
import { LAYOUTS_COMMAND } from './layouts.ts';
import { VARY_COMMAND } from './vary.ts';

/** All CLI commands, in the order in which the help lists them. */
export const COMMANDS: readonly CliCommand[] = [
  SERVE_COMMAND,
  LIST_STORIES_COMMAND,
  SHOW_COMMAND,
  SCHEMA_COMMAND,
  LIST_RULES_COMMAND,
  LIST_CHECKS_COMMAND,
  LIST_FAULTS_COMMAND,
  LIST_ACTIONS_COMMAND,
  RUN_COMMAND,
  TRACE_COMMAND,
  URL_COMMAND,
  OPEN_COMMAND,
  RAFT_INTERACTION_COMMAND,
  COMPARE_COMMAND,
  TRIES_COMMAND,
  VARY_COMMAND,
  SWEEP_COMMAND,
  HUNT_COMMAND,
  EXHIBIT_COMMAND,
  LAYOUTS_COMMAND,
  INSPECT_COMMAND,
  RAFT_FUZZ_COMMAND,
  BENCH_COMMAND,
];

export function commandNamed(name: string): Result<CliCommand> {
  const command = COMMANDS.find((each) => each.name === name);
  if (command !== undefined) return ok(command);
  const names = COMMANDS.map((each) => each.name);
  return fail(
    `no command ${JSON.stringify(name)}${didYouMean(name, names) || `; there are ${names.join(', ')}`}`,
  );
}

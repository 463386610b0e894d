import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import { didYouMean } from '../scenario/nearest.ts';
import { BENCH } from './bench/bench.ts';
import type { Command } from './command.ts';
import { COMPARE } from './compare.ts';
import { EXHIBIT } from './exhibit.ts';
import { HUNT } from './hunt/hunt.ts';
import { IMPORT } from './import.ts';
import { INSPECT } from './inspect.ts';
import { LIST_ACTIONS, LIST_CHECKS, LIST_FAULTS, LIST_RULES, LIST_STORIES, SCHEMA } from './lists.ts';
import { RAFT_FUZZ } from './raft-fuzz.ts';
import { RAFT_INTERACTION } from './raft-interaction.ts';
import { OPEN, RUN } from './run.ts';
import { SERVE } from './serve-page.ts';
import { SHOW } from './show.ts';
import { SWEEP } from './sweep/sweep.ts';
import { TRACE } from './trace.ts';
import { URL_COMMAND } from './url.ts';
import { LAYOUTS } from './layouts.ts';
import { VARY } from './vary.ts';

/** All CLI commands, in the order in which the help lists them. */
export const COMMANDS: readonly Command[] = [
  SERVE,
  LIST_STORIES,
  SHOW,
  SCHEMA,
  LIST_RULES,
  LIST_CHECKS,
  LIST_FAULTS,
  LIST_ACTIONS,
  RUN,
  TRACE,
  URL_COMMAND,
  OPEN,
  RAFT_INTERACTION,
  COMPARE,
  VARY,
  SWEEP,
  HUNT,
  EXHIBIT,
  LAYOUTS,
  INSPECT,
  IMPORT,
  RAFT_FUZZ,
  BENCH,
];

export function commandNamed(name: string): Result<Command> {
  const command = COMMANDS.find((each) => each.name === name);
  if (command !== undefined) return ok(command);
  const names = COMMANDS.map((each) => each.name);
  return fail(
    `no command ${JSON.stringify(name)}${didYouMean(name, names) || `; there are ${names.join(', ')}`}`,
  );
}

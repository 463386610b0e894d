import * as v from 'valibot';
import type { SimTime } from '../../model/time.ts';
import { TIMERS_BY_NAME, TIMERS_NAMES } from '../../model/timers.ts';
import { TRIES_MAX } from '../../model/tries.ts';
import { formatTimedCommand } from '../actions/index.ts';
import { parseTimedCommand } from '../actions/parse-action.ts';
import { sortCommands } from '../document/commands.ts';
import type { ScenarioCommand } from '../document/document.ts';
import { parseJson } from '../document/json.ts';
import { LIMITS } from '../document/limits.ts';
import type { KeptTries } from '../document/tries.ts';

/**
 * The link parameter `tries`, as JSON. Times are in µs, and each try is its name followed by its commands. `toggled` is a list of commands:
 *
 *     {"at":5500000,"timers":"fast","kept":[["Drain","at=5.5s drainCapture process=capture-b"]]}
 */

const timeSchema = v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(LIMITS.untilUs));
const nameSchema = v.pipe(v.string(), v.maxLength(LIMITS.nameChars));
const trySchema = v.pipe(v.tupleWithRest([nameSchema, v.string()], v.string()), v.maxLength(LIMITS.commands));
const commandsSchema = v.pipe(v.array(v.string()), v.maxLength(LIMITS.commands));
const TRIES_SCHEMA = v.object({
  at: timeSchema,
  until: v.optional(timeSchema),
  after: v.optional(v.pipe(v.number(), v.integer(), v.minValue(0)), 0),
  timers: v.picklist(TIMERS_NAMES),
  kept: v.pipe(v.array(trySchema), v.maxLength(TRIES_MAX)),
  toggled: v.optional(commandsSchema, []),
});

const textOf = (action: ScenarioCommand) => formatTimedCommand({ at: action.at, action });

/** Parses a remedy's commands from a link; null if one is malformed, or is timed before `from`. */
function commandsOf(texts: readonly string[], from: SimTime): readonly ScenarioCommand[] | null {
  const commands = texts
    .map(parseTimedCommand)
    .flatMap((each) => (each.ok && each.value.at >= from ? { at: each.value.at, ...each.value.action } : []));
  return commands.length === texts.length ? sortCommands(commands) : null;
}

export function formatTries({ at, until, after, timers, kept, toggled }: KeptTries): string {
  return JSON.stringify({
    at,
    until,
    after: after || undefined,
    timers: TIMERS_NAMES.find((name) => TIMERS_BY_NAME[name] === timers),
    kept: kept.map(({ name, commands }) => [name, ...commands.map(textOf)]),
    toggled: toggled?.map(textOf),
  });
}

/** Parses the saved remedies in the link parameter `tries`; null if it is malformed, or if a command precedes the remedies' start. */
export function parseTries(text: string): KeptTries | null {
  const json = parseJson(text);
  const parsed = v.safeParse(TRIES_SCHEMA, json.ok ? json.value : null);
  if (!parsed.success) return null;
  const { at, until, after, timers } = parsed.output;
  const kept = parsed.output.kept.flatMap(([name, ...texts]) => {
    const commands = commandsOf(texts, at);
    return commands === null ? [] : { name, commands };
  });
  const toggled = commandsOf(parsed.output.toggled, 0);
  if (toggled === null || kept.length < parsed.output.kept.length || (until ?? Infinity) <= at) return null;
  return {
    at,
    ...(until !== undefined && { until }),
    after,
    timers: TIMERS_BY_NAME[timers],
    kept,
    ...(toggled.length > 0 && { toggled }),
  };
}

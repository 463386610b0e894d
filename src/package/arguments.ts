import * as v from 'valibot';
import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import { CHECKS } from '../checks/index.ts';
import type { SimTime } from '../model/time.ts';
import {
  flag,
  issueLine,
  numberId,
  oneOf,
  scalar,
  text,
  time,
  whole,
} from '../scenario/document/schema-parts.ts';
import { LOOKS, SELECTION } from '../scenario/link/view.ts';
import { didYouMean } from '../scenario/nearest.ts';

/** The shapes of what programs pass in. Types do not protect a caller in JavaScript, and `NaN` is a number. */

/** Simulated microseconds, or a text with a unit such as `'1.5s'`. */
export type Time = SimTime | string;

export const moment = scalar('microseconds or a time such as "1s"', (input) => {
  if (typeof input === 'number') return Number.isNaN(input) ? undefined : input;
  const parsed = v.safeParse(time(0, Number.MAX_SAFE_INTEGER), input);
  return parsed.success ? parsed.output : undefined;
});

export const amount = scalar('a number that is not negative', (input) =>
  typeof input === 'number' && input >= 0 ? input : undefined,
);

/** Points of a series, and columns or bands of the heat map. Each is allocated. */
export const resolution = whole(1, 100_000);

export const stepKind = oneOf(['event', 'message', 'tick']);

export const anyText = text(Number.MAX_SAFE_INTEGER);

const CHECK_IDS = CHECKS.map(({ id }) => id);
const checkId = v.pipe(
  anyText,
  v.check(
    (id) => CHECK_IDS.includes(id),
    ({ input }) => `expected the id of a check, got ${JSON.stringify(input)}${didYouMean(input, CHECK_IDS)}`,
  ),
);

export const engineOptions = v.object({
  history: v.optional(flag, false),
  recordsMax: v.optional(whole(1, Number.MAX_SAFE_INTEGER)),
  memoryBytes: v.optional(amount),
  checks: v.optional(v.array(checkId)),
});

const region = v.nullish(numberId, null);
const process = v.nullish(anyText, null);

export const runCondition = v.variant('on', [
  v.object({ on: v.literal('leader'), region }),
  v.object({ on: v.literal('violation') }),
  v.object({ on: v.literal('lag'), of: oneOf(['write', 'resolved-ts', 'checkpoint']), aboveMs: amount }),
  v.object({ on: v.literal('caption') }),
  v.object({ on: v.literal('log'), words: anyText }),
  v.object({ on: v.literal('thing'), region, process }),
]);

export const commandList = v.array(v.looseObject({ at: moment }));

const selection = scalar('something like region:3', (input) =>
  typeof input === 'string' && SELECTION.test(input) ? input : undefined,
);

export const linkView = v.object({
  at: v.nullish(
    v.pipe(
      moment,
      v.transform((at): unknown => Math.round(at)),
      time(),
    ),
    null,
  ),
  selection: v.nullish(selection, null),
  versus: v.exactOptional(text()),
  look: v.exactOptional(oneOf(LOOKS)),
});

/** Reads an argument, or says in one line what is wrong with it. */
export function read<T>(name: string, schema: v.GenericSchema<unknown, T>, value: unknown): Result<T> {
  const parsed = v.safeParse(schema, value, { abortEarly: true });
  if (parsed.success) return ok(parsed.output);
  const [issue] = parsed.issues;
  return fail(`${issue.path === undefined ? '' : `${name}.`}${issueLine(issue, name)}`);
}

/** {@link read} for a method that has no `Result` to refuse with. Going on silently would leave its caller in an endless loop. */
export function need<T>(name: string, schema: v.GenericSchema<unknown, T>, value: unknown): T {
  const result = read(name, schema, value);
  if (!result.ok) throw new TypeError(result.error);
  return result.value;
}

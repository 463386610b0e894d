import * as v from 'valibot';
import { show } from '../../model/arguments.ts';
import { whyNoRule } from '../../model/table-filter.ts';
import { parseDuration } from '../../model/time.ts';
import { LIMITS } from './limits.ts';
import { pathText } from './path-text.ts';
import { didYouMean } from '../nearest.ts';

/**
 * The small schemas that documents and actions are made of. Each failure says what was expected, in words. What makes one
 * is marked as free of side effects, so that whoever uses only the rest of a file (defaults, words) loads no schema.
 */

/**
 * A scalar read by `read`, which answers undefined when the input is not what was expected. `json` says the same in keywords of
 * JSON Schema, as far as they can: it must allow all that `read` does.
 */
/* @__NO_SIDE_EFFECTS__ */
export function scalar<T extends string | number | boolean>(
  expected: string,
  read: (input: unknown) => T | undefined,
  json: Readonly<Record<string, unknown>> = {},
) {
  return v.pipe(
    v.unknown(),
    v.metadata({ description: expected, ...json }),
    v.rawTransform<unknown, T>(({ dataset, addIssue, NEVER }) => {
      const value = read(dataset.value);
      if (value !== undefined) return value;
      addIssue({ message: `expected ${expected}, got ${show(dataset.value)}` });
      return NEVER;
    }),
  );
}

/* @__NO_SIDE_EFFECTS__ */
export function whole(min: number, max: number) {
  return scalar(
    `a whole number from ${min} to ${max}`,
    (input) =>
      typeof input === 'number' &&
      Number.isSafeInteger(input) &&
      !Object.is(input, -0) &&
      input >= min &&
      input <= max
        ? input
        : undefined,
    { type: 'integer', minimum: min, maximum: max },
  );
}

/** Also a fraction. */
/* @__NO_SIDE_EFFECTS__ */
export function decimal(min: number, max: number) {
  return scalar(
    `a number from ${min} to ${max}`,
    // Adding 0 turns -0 into 0, as a link would.
    (input) => (typeof input === 'number' && input >= min && input <= max ? input + 0 : undefined),
    { type: 'number', minimum: min, maximum: max },
  );
}

/** Numbers, each with a unit of time. */
const DURATION_PATTERN =
  '^\\s*([\\d.,]+\\s*([u\u00b5\u03bcm]?s|secs?|seconds?|m|mins?|minutes?|h|hours?)\\s*)+$';

/** Whole µs, or a duration with a unit such as `300ms`. */
/* @__NO_SIDE_EFFECTS__ */
export function time(min = 0, max: number = LIMITS.untilUs) {
  return scalar(
    `µs from ${min} to ${max} or a duration such as "300ms"`,
    (input) => {
      const us = typeof input === 'string' && /[a-zµ]\s*$/.test(input) ? parseDuration(input) : input;
      if (typeof us !== 'number' || !Number.isSafeInteger(us) || Object.is(us, -0)) return undefined;
      return us >= min && us <= max ? us : undefined;
    },
    {
      anyOf: [
        { type: 'integer', minimum: min, maximum: max },
        { type: 'string', pattern: DURATION_PATTERN },
      ],
    },
  );
}

export const flag = scalar('true or false', (input) => (typeof input === 'boolean' ? input : undefined), {
  type: 'boolean',
});

/* @__NO_SIDE_EFFECTS__ */
export function text(max: number = LIMITS.textChars) {
  return scalar(
    `text of at most ${max} characters`,
    (input) => (typeof input === 'string' && input.length <= max ? input : undefined),
    { type: 'string', maxLength: max },
  );
}

/** A text that matches `pattern`, which has no flags. */
/* @__NO_SIDE_EFFECTS__ */
export function matching(expected: string, pattern: RegExp, max: number) {
  return scalar(
    expected,
    (input) => (typeof input === 'string' && input.length <= max && pattern.test(input) ? input : undefined),
    { type: 'string', pattern: pattern.source, maxLength: max },
  );
}

/** Ids of processes, zones, changefeeds, beats: safe in a link, in a selection and in action text. */
export const name = matching(
  `a name of a-z, 0-9, - and _ (at most ${LIMITS.nameChars} characters)`,
  /^[A-Za-z0-9][A-Za-z0-9_-]*$/,
  LIMITS.nameChars,
);

/** Of a table or a column. It also becomes the name of a folder. */
export const sqlName = matching(
  'a name of a-z, 0-9 and _ that begins with a letter (at most 32 characters)',
  /^[a-z][a-z0-9_]*$/,
  32,
);

/** User keys are printable ASCII (model/key.ts). */
export const key = matching(
  `a key of 1 to ${LIMITS.nameChars} printable ASCII characters`,
  /^[\x20-\x7e]+$/,
  LIMITS.nameChars,
);

/** A key typed at the console: also one that the store will refuse, so that its answer can be seen. */
export const typedKey = matching(
  `a key of at most ${LIMITS.typedKeyChars} printable ASCII characters`,
  /^[\x20-\x7e]*$/,
  LIMITS.typedKeyChars,
);

/** A key, or nothing for the end of the key space. */
export const boundary = matching(
  `a key of at most ${LIMITS.nameChars} printable ASCII characters, or ""`,
  /^[\x20-\x7e]*$/,
  LIMITS.nameChars,
);

/** Region and store ids are numbers. */
export const numberId = whole(1, 1_000_000_000);

/** The only literal allowed, for versions. */
/* @__NO_SIDE_EFFECTS__ */
export function exactly<T extends string | number>(value: T) {
  return scalar<T>(JSON.stringify(value), (input) => (input === value ? value : undefined), { const: value });
}

/* @__NO_SIDE_EFFECTS__ */
export function oneOf<const T extends string>(values: readonly T[]) {
  return scalar<T>(`one of ${values.join(', ')}`, (input) => values.find((value) => value === input), {
    enum: values,
  });
}

/** A list with a bound that is said when it is passed. */
/* @__NO_SIDE_EFFECTS__ */
export function list<S extends v.GenericSchema>(item: S, max: number, min = 0) {
  return v.pipe(
    v.array(item),
    v.metadata({ minItems: min, maxItems: max }),
    v.rawCheck(({ dataset, addIssue }) => {
      if (!dataset.typed) return;
      const { length } = dataset.value;
      if (length > max) addIssue({ message: `expected at most ${max} entries, got ${length}` });
      if (length < min)
        addIssue({ message: `expected at least ${min} ${min === 1 ? 'entry' : 'entries'}, got ${length}` });
    }),
  );
}

/** Rules that choose tables by name. */
export const filterRules = /* @__PURE__ */ list(
  /* @__PURE__ */ withRules(text(LIMITS.nameChars), (rule) => [rule]),
  LIMITS.filterRules,
  1,
);

/** A text of `schema` in which `rulesOf` finds nothing but filter rules. */
/* @__NO_SIDE_EFFECTS__ */
export function withRules(schema: ReturnType<typeof text>, rulesOf: (text: string) => readonly string[]) {
  return v.pipe(
    schema,
    v.rawCheck(({ dataset, addIssue }) => {
      const wrong = dataset.typed ? rulesOf(dataset.value).find(whyNoRule) : undefined;
      if (wrong !== undefined) addIssue({ message: `expected ${whyNoRule(wrong)}, got ${show(wrong)}` });
    }),
  );
}

/** First issue of a failed parse as one line: `cluster.stores[1].az: expected …, got …`. */
export function issueLine(
  issue: v.BaseIssue<unknown>,
  root: string,
  fieldNames: readonly string[] = [],
): string {
  const path = issue.path ?? [];
  const where = pathText(path.map((step) => step.key)) || root;
  if (issue.type === 'strict_object' && issue.expected === 'never') {
    const unknown = path.at(-1)?.key;
    const dotted = fieldNames.find((field) => field.startsWith(`${String(unknown)}.`));
    if (path.at(-2)?.key === 'limits' && dotted !== undefined)
      return `${where}: there is no such field (a limit is named in full, such as "${dotted}")`;
    return `${where}: there is no such field${typeof unknown === 'string' ? didYouMean(unknown, fieldNames) : ''}`;
  }
  if (issue.type === 'union')
    return `${where}: expected {"at": …} or {"kind": …, "nth": …} with valid values, got ${show(issue.input)}`;
  if (issue.input === undefined && issue.kind === 'schema') return `${where}: required, but missing`;
  if (issue.type === 'variant')
    return `${where}: expected one of ${alternatives(issue.expected)}, got ${show(issue.input)}`;
  if (issue.kind === 'schema')
    return `${where}: expected ${SHAPES[issue.expected ?? ''] ?? issue.expected}, got ${show(issue.input)}`;
  return `${where}: ${issue.message}`;
}

/** valibot's `("counter" | "mixed")` in words. */
function alternatives(expected: string | null): string {
  return (expected ?? '').replace(/["()]/g, '').replaceAll(' | ', ', ');
}

const SHAPES: Readonly<Record<string, string>> = { Array: 'a list', Object: 'an object' };

export const percent = whole(0, 100);

/** An object; no other fields are allowed. */
/* @__NO_SIDE_EFFECTS__ */
export function section<E extends v.ObjectEntries>(entries: E) {
  return v.strictObject(entries);
}

/** `schema`, or `fallback` when the field is not written. */
/* @__NO_SIDE_EFFECTS__ */
export function or<S extends v.GenericSchema<unknown, unknown>>(schema: S, fallback: v.InferOutput<S>) {
  return v.optional(schema, () => fallback as v.InferInput<S>);
}

import * as v from 'valibot';
import { formatArgument } from '../../model/arguments.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import { filterRuleError } from '../../model/table-filter.ts';
import { parseDuration } from '../../model/time.ts';
import { LIMITS } from './limits.ts';
import { pathText } from './path-text.ts';
import { didYouMean } from '../nearest-spelling.ts';
import { ID_MAX } from '../../model/ids.ts';

/**
 * The small schemas that documents and actions are built from. Each error says what was expected. The functions that build them are marked
 * as free of side effects, so that code which uses only a file's defaults or texts loads no schema.
 */

/**
 * Builds the schema of a scalar from `read`, which returns undefined if the input is not what was expected. `json` describes the same in
 * JSON Schema keywords, as far as they can, and must allow everything that `read` does.
 */
/* @__NO_SIDE_EFFECTS__ */
export function scalarSchema<T extends string | number | boolean>(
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
      addIssue({ message: `expected ${expected}, got ${formatArgument(dataset.value)}` });
      return NEVER;
    }),
  );
}

/* @__NO_SIDE_EFFECTS__ */
export function integerSchema(min: number, max: number) {
  return scalarSchema(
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

/** The schema of a number from `min` to `max`, which may be a fraction. */
/* @__NO_SIDE_EFFECTS__ */
export function decimalSchema(min: number, max: number) {
  return scalarSchema(
    `a number from ${min} to ${max}`,
    // Adding 0 turns -0 into 0, as a link would.
    (input) => (typeof input === 'number' && input >= min && input <= max ? input + 0 : undefined),
    { type: 'number', minimum: min, maximum: max },
  );
}

/** The JSON Schema pattern of a duration: one or more numbers, each with a unit of time. */
const DURATION_PATTERN =
  '^\\s*([\\d.,]+\\s*([u\u00b5\u03bcm]?s|secs?|seconds?|m|mins?|minutes?|h|hours?)\\s*)+$';

/** The schema of a time: whole µs, or a duration with a unit such as `300ms`. */
/* @__NO_SIDE_EFFECTS__ */
export function durationSchema(min = 0, max: number = LIMITS.untilUs) {
  return scalarSchema(
    `µs from ${min} to ${max} or a duration such as "300ms"`,
    (input) => {
      const durationUs = typeof input === 'string' && /[a-zµ]\s*$/.test(input) ? parseDuration(input) : input;
      if (typeof durationUs !== 'number' || !Number.isSafeInteger(durationUs) || Object.is(durationUs, -0))
        return undefined;
      return durationUs >= min && durationUs <= max ? durationUs : undefined;
    },
    {
      anyOf: [
        { type: 'integer', minimum: min, maximum: max },
        { type: 'string', pattern: DURATION_PATTERN },
      ],
    },
  );
}

export const booleanSchema = scalarSchema(
  'true or false',
  (input) => (typeof input === 'boolean' ? input : undefined),
  {
    type: 'boolean',
  },
);

/* @__NO_SIDE_EFFECTS__ */
export function textSchema(max: number = LIMITS.textChars) {
  return scalarSchema(
    `text of at most ${max} characters`,
    (input) => (typeof input === 'string' && input.length <= max ? input : undefined),
    { type: 'string', maxLength: max },
  );
}

/** The schema of a text that matches `pattern`, which must have no flags. */
/* @__NO_SIDE_EFFECTS__ */
export function patternSchema(expected: string, pattern: RegExp, max: number) {
  return scalarSchema(
    expected,
    (input) => (typeof input === 'string' && input.length <= max && pattern.test(input) ? input : undefined),
    { type: 'string', pattern: pattern.source, maxLength: max },
  );
}

/** The schema of the id of a process, zone, changefeed or caption. Such an id is safe in a link, in a selection and in action text. */
export const nameSchema = patternSchema(
  `a name of a-z, 0-9, - and _ (at most ${LIMITS.nameChars} characters)`,
  /^[A-Za-z0-9][A-Za-z0-9_-]*$/,
  LIMITS.nameChars,
);

/** The schema of a table or column name, which is also used as a folder name. */
export const sqlNameSchema = patternSchema(
  'a name of a-z, 0-9 and _ that begins with a letter (at most 32 characters)',
  /^[a-z][a-z0-9_]*$/,
  32,
);

/** The schema of a user key, which is printable ASCII (model/key.ts). */
export const userKeySchema = patternSchema(
  `a key of 1 to ${LIMITS.nameChars} printable ASCII characters`,
  /^[\x20-\x7e]+$/,
  LIMITS.nameChars,
);

/** The schema of a key typed at the console. It also accepts keys that the store will refuse, so that the refusal can be seen. */
export const consoleKeySchema = patternSchema(
  `a key of at most ${LIMITS.typedKeyChars} printable ASCII characters`,
  /^[\x20-\x7e]*$/,
  LIMITS.typedKeyChars,
);

/** The schema of a range boundary: a key, or '' for the start or the end of the key space. */
export const keyBoundarySchema = patternSchema(
  `a key of at most ${LIMITS.nameChars} printable ASCII characters, or ""`,
  /^[\x20-\x7e]*$/,
  LIMITS.nameChars,
);

/** The schema of a Region or store id. */
const numericIdSchema = integerSchema(1, ID_MAX);
export const storeIdSchema = numericIdSchema as v.GenericSchema<unknown, StoreId>;
export const regionIdSchema = numericIdSchema as v.GenericSchema<unknown, RegionId>;

/** The schema that accepts only one literal value, such as a version. */
/* @__NO_SIDE_EFFECTS__ */
export function literalSchema<T extends string | number>(value: T) {
  return scalarSchema<T>(JSON.stringify(value), (input) => (input === value ? value : undefined), {
    const: value,
  });
}

/* @__NO_SIDE_EFFECTS__ */
export function enumSchema<const T extends string>(values: readonly T[]) {
  return scalarSchema<T>(`one of ${values.join(', ')}`, (input) => values.find((value) => value === input), {
    enum: values,
  });
}

/** The schema of a list with `min` to `max` entries. Its error names the bound that was exceeded. */
/* @__NO_SIDE_EFFECTS__ */
export function listSchema<S extends v.GenericSchema>(item: S, max: number, min = 0) {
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

/** The schema of a list of rules that choose tables by name. */
export const filterRulesSchema = /* @__PURE__ */ listSchema(
  /* @__PURE__ */ withFilterRuleCheck(textSchema(LIMITS.nameChars), (rule) => [rule]),
  LIMITS.filterRules,
  1,
);

/** Extends a text schema with a check that everything `rulesOf` extracts is a valid table filter rule. */
/* @__NO_SIDE_EFFECTS__ */
export function withFilterRuleCheck(
  schema: ReturnType<typeof textSchema>,
  rulesOf: (text: string) => readonly string[],
) {
  return v.pipe(
    schema,
    v.rawCheck(({ dataset, addIssue }) => {
      const invalidRule = dataset.typed ? rulesOf(dataset.value).find(filterRuleError) : undefined;
      if (invalidRule !== undefined)
        addIssue({ message: `expected ${filterRuleError(invalidRule)}, got ${formatArgument(invalidRule)}` });
    }),
  );
}

/** Formats the first issue of a failed parse as one line: `cluster.stores[1].az: expected …, got …`. */
export function formatIssue(
  issue: v.BaseIssue<unknown>,
  root: string,
  fieldNames: readonly string[] = [],
): string {
  const path = issue.path ?? [];
  const fieldPath = pathText(path.map((step) => step.key)) || root;
  if (issue.type === 'strict_object' && issue.expected === 'never') {
    const unknown = path.at(-1)?.key;
    const nestedFieldName = fieldNames.find((field) => field.startsWith(`${String(unknown)}.`));
    if (path.at(-2)?.key === 'limits' && nestedFieldName !== undefined)
      return `${fieldPath}: there is no such field (a limit is named in full, such as "${nestedFieldName}")`;
    return `${fieldPath}: there is no such field${typeof unknown === 'string' ? didYouMean(unknown, fieldNames) : ''}`;
  }
  if (issue.type === 'union')
    return `${fieldPath}: expected {"at": …} or {"kind": …, "nth": …} with valid values, got ${formatArgument(issue.input)}`;
  if (issue.input === undefined && issue.kind === 'schema') return `${fieldPath}: required, but missing`;
  if (issue.type === 'variant')
    return `${fieldPath}: expected one of ${alternatives(issue.expected)}, got ${formatArgument(issue.input)}`;
  if (issue.kind === 'schema')
    return `${fieldPath}: expected ${TYPE_DESCRIPTIONS[issue.expected ?? ''] ?? issue.expected}, got ${formatArgument(issue.input)}`;
  return `${fieldPath}: ${issue.message}`;
}

/** Turns valibot's `("counter" | "mixed")` into `counter, mixed`. */
function alternatives(expected: string | null): string {
  return (expected ?? '').replace(/["()]/g, '').replaceAll(' | ', ', ');
}

const TYPE_DESCRIPTIONS: Readonly<Record<string, string>> = { Array: 'a list', Object: 'an object' };

export const percentSchema = integerSchema(0, 100);

/** The schema of an object with these fields and no others. */
/* @__NO_SIDE_EFFECTS__ */
export function strictObjectSchema<E extends v.ObjectEntries>(entries: E) {
  return v.strictObject(entries);
}

/** Makes a field optional, with `fallback` as its default. */
/* @__NO_SIDE_EFFECTS__ */
export function withDefault<S extends v.GenericSchema<unknown, unknown>>(
  schema: S,
  fallback: v.InferOutput<S>,
) {
  return v.optional(schema, () => fallback as v.InferInput<S>);
}

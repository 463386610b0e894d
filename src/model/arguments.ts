import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import type { RunCondition } from './condition.ts';
import { parseStopCondition, STOP_CONDITION_METRICS } from './condition.ts';
import type { RegionId } from './ids.ts';
import { parseDuration, US_PER_MS } from './time.ts';
import { ID_MAX } from './ids.ts';

/**
 * Argument validators shared by the package and `window.raftide`. They use no schema library, which would add 5 kB to the page's first
 * load. Loading them lazily would let a call without arguments overtake an earlier call.
 */

/** A validator: returns the parsed argument, or one line that says what is wrong with it. */
export type Validator<T> = (name: string, input: unknown) => Result<T>;

/** Formats a value for an error message: as JSON, truncated to 60 characters. */
export function formatArgument(value: unknown): string {
  if (value === undefined) return 'nothing';
  const json = jsonOf(value);
  return json.length > 60 ? `${json.slice(0, 57)}…` : json;
}

/** Formats a value as JSON, with a fallback for what JSON cannot represent: NaN, a BigInt, a function, a circular object. */
function jsonOf(value: unknown): string {
  if (typeof value === 'number') return String(value);
  try {
    return JSON.stringify(value) ?? typeof value;
  } catch {
    return typeof value;
  }
}

/** Builds a validator from `read`, which returns undefined if the input is not what `expected` describes. */
export function makeValidator<T>(expected: string, read: (input: unknown) => T | undefined): Validator<T> {
  return (name, input) => {
    const value = read(input);
    return value === undefined
      ? fail(`${name}: expected ${expected}, got ${formatArgument(input)}`)
      : ok(value);
  };
}

/** Unwraps a result or throws, for a method that cannot return a `Result`. Ignoring the error would leave its caller in an endless loop. */
export function orThrow<T>(result: Result<T>): T {
  if (!result.ok) throw new TypeError(result.error);
  return result.value;
}

export function choiceValidator<const T extends string>(choices: readonly T[]): Validator<T> {
  return makeValidator(`one of ${choices.join(', ')}`, (input) => choices.find((choice) => choice === input));
}

export function wholeNumberValidator(min: number, max: number): Validator<number> {
  return makeValidator(`a whole number from ${min} to ${max}`, (input) =>
    typeof input === 'number' && Number.isInteger(input) && input >= min && input <= max ? input : undefined,
  );
}

/** Makes a validator optional: both null and an omitted argument give null. */
export function nullableValidator<T>(shape: Validator<T>): Validator<T | null> {
  return (name, input) => (input === null || input === undefined ? ok(null) : shape(name, input));
}

export const textValidator = makeValidator('a text', (input) =>
  typeof input === 'string' ? input : undefined,
);

type Fields = Readonly<Record<string, unknown>>;

export const objectValidator = makeValidator('an object', (input) =>
  typeof input === 'object' && input !== null && !Array.isArray(input) ? (input as Fields) : undefined,
);

/** Builds a validator for an object with the given fields. Other fields are dropped. */
export function fieldsValidator<T extends object>(shapes: {
  readonly [Field in keyof T]: Validator<T[Field]>;
}): Validator<T> {
  return (name, input) => {
    const inputObject = objectValidator(name, input);
    if (!inputObject.ok) return inputObject;
    const fields: Record<string, unknown> = {};
    for (const [field, shape] of Object.entries<Validator<unknown>>(shapes)) {
      const parsedField = shape(`${name}.${field}`, inputObject.value[field]);
      if (!parsedField.ok) return parsedField;
      fields[field] = parsedField.value;
    }
    return ok(fields as T);
  };
}

export const ENGINE_STEP_KINDS = ['event', 'message', 'tick'] as const;

const region = nullableValidator(wholeNumberValidator(1, ID_MAX) as Validator<RegionId>);

const millis = makeValidator('milliseconds or a time such as "1.5s"', (input) => {
  if (typeof input === 'number') return input >= 0 ? input : undefined;
  // A duration given as text must have a unit: a bare number would be parsed as seconds, but the field is in milliseconds.
  const durationUs = typeof input === 'string' && !/\d\s*$/.test(input) ? parseDuration(input) : null;
  return durationUs === null ? undefined : durationUs / US_PER_MS;
});

type Kind = RunCondition['on'];

const CONDITION_FIELDS: { readonly [On in Kind]: Validator<Omit<Extract<RunCondition, { on: On }>, 'on'>> } =
  {
    leader: fieldsValidator({ region }),
    violation: fieldsValidator({}),
    lag: fieldsValidator({ of: choiceValidator(STOP_CONDITION_METRICS), aboveMs: millis }),
    caption: fieldsValidator({}),
    log: fieldsValidator({ words: textValidator }),
    thing: fieldsValidator({ region, process: nullableValidator(textValidator) }),
  };

const conditionKind = fieldsValidator({ on: choiceValidator(Object.keys(CONDITION_FIELDS) as Kind[]) });

const conditionText = makeValidator(
  'leader, leader region=3, violation, caption, lag checkpoint 500ms or log WORDS',
  (input) => (typeof input === 'string' ? (parseStopCondition(input) ?? undefined) : undefined),
);

/** Validates a stop condition, given as text or as an object. */
export const runConditionValidator: Validator<RunCondition> = (name, input) => {
  if (typeof input !== 'object' || input === null) return conditionText(name, input);
  const kind = conditionKind(name, input);
  if (!kind.ok) return kind;
  const fields = CONDITION_FIELDS[kind.value.on](name, input);
  return fields.ok ? ok({ ...kind.value, ...fields.value } as RunCondition) : fields;
};

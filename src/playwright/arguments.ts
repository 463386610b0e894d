import { fail, ok } from '../base/result.ts';
import {
  choiceValidator,
  formatArgument,
  makeValidator,
  objectValidator,
  runConditionValidator,
  wholeNumberValidator,
} from '../model/arguments.ts';
import type { Validator } from '../model/arguments.ts';
import { didYouMean } from '../scenario/nearest-spelling.ts';
import { DemoError } from './errors.ts';
import { ID_MAX } from '../model/ids.ts';

/**
 * The arguments that the driver's calls accept. No compiler checks a script in an `.mjs` file, and a step that ignored a mistyped argument
 * would act on the button's own target.
 */

type Check = Validator<unknown>;

/** For an argument that the step, or the page, parses itself. */
const parsedLater: Check = (_, input) => ok(input);

const checkFromPredicate = (expected: string, isGood: (input: unknown) => boolean): Check =>
  makeValidator(expected, (input) => (isGood(input) ? true : undefined));
const optional =
  (check: Check): Check =>
  (name, input) =>
    input === undefined ? ok(input) : check(name, input);
const text = (expected: string) => checkFromPredicate(expected, (input) => typeof input === 'string');
const isObject = (input: unknown): input is object => objectValidator('', input).ok;

/** An optional object with only these fields, each of them optional. */
function fields(checks: Readonly<Record<string, Check>>): Check {
  const knownFields = Object.keys(checks);
  return optional((name, input) => {
    const errorPrefix = `${name}: expected { ${knownFields.join(', ')} }, got`;
    if (!isObject(input) || input instanceof RegExp) return fail(`${errorPrefix} ${formatArgument(input)}`);
    for (const [field, value] of Object.entries(input)) {
      const check = Object.hasOwn(checks, field) ? checks[field] : undefined;
      if (check === undefined)
        return fail(`${errorPrefix} the field ${formatArgument(field)}${didYouMean(field, knownFields)}`);
      const checkResult = optional(check)(`${name}: ${field}`, value);
      if (!checkResult.ok) return checkResult;
    }
    return ok(input);
  });
}

const checkBoolean = checkFromPredicate('true or false', (input) => typeof input === 'boolean');
const id = wholeNumberValidator(1, ID_MAX);
const ref = text('a reference such as "region:3"');
const file = text('the name of a file');
const checkTextPattern = checkFromPredicate(
  'words such as "Kill store 1"',
  (input) => input instanceof RegExp || (typeof input === 'string' && input !== ''),
);
const checkRun = checkFromPredicate(
  'the ID of a built-in scenario, a link or a document',
  (input) => typeof input === 'string' || isObject(input),
);
const capture = checkFromPredicate(
  'a name such as "capture-a"',
  (input) => typeof input === 'string' && input.startsWith('capture-'),
);

/** The page parses a condition, but drops the fields that its kind does not have. */
const checkCondition: Check = (name, input) => {
  if (typeof input === 'string') return ok(input);
  const parsed = runConditionValidator(name, input);
  if (!parsed.ok) return parsed;
  return fields(Object.fromEntries(Object.keys(parsed.value).map((each) => [each, parsedLater])))(
    name,
    input,
  );
};

const ACTION_OPTION_CHECKS = { wait: checkBoolean, keepScript: checkBoolean };
const APPEARANCE_CHECKS = {
  look: parsedLater,
  theme: parsedLater,
  size: fields({ width: parsedLater, height: parsedLater }),
  view: parsedLater,
  picture: parsedLater,
  rate: parsedLater,
};
const actionOptions = fields(ACTION_OPTION_CHECKS);
const demoOptions = fields({
  at: parsedLater,
  ...APPEARANCE_CHECKS,
  pace: parsedLater,
  timeout: parsedLater,
  wait: checkBoolean,
  url: text('an address'),
  page: checkFromPredicate('a Playwright page', (input) => isObject(input) && 'goto' in input),
  headed: checkBoolean,
});

export const STEP_ARGUMENTS = {
  open: [checkRun],
  show: [fields(APPEARANCE_CHECKS)],
  caption: [checkFromPredicate('a text, or null', (input) => typeof input === 'string' || input === null)],
  sentence: [],
  split: [fields({ region: id, ...ACTION_OPTION_CHECKS })],
  merge: [fields({ region: id, target: id, ...ACTION_OPTION_CHECKS })],
  moveLeader: [fields({ region: id, store: id, ...ACTION_OPTION_CHECKS })],
  killCapture: [fields({ capture, ...ACTION_OPTION_CHECKS })],
  verb: [
    text('an ID such as "split"'),
    (name, input) => (isObject(input) ? actionOptions : optional(ref))(name, input),
    actionOptions,
  ],
  messages: [],
  choose: [ref, checkTextPattern, actionOptions],
  do: [
    checkFromPredicate(
      'an action such as "kill process=store-1"',
      (input) => typeof input === 'string' || isObject(input),
    ),
    actionOptions,
  ],
  select: [ref],
  selectRange: [parsedLater, parsedLater, fields({ zoom: checkBoolean })],
  tries: [parsedLater, parsedLater, fields({ until: parsedLater })],
  flow: [],
  next: [],
  why: [],
  press: [checkTextPattern],
  isAtLastStop: [],
  back: [],
  vary: [optional(text('flags such as "--over workload.threads=1,2,4"'))],
  point: [
    checkFromPredicate(
      'a value such as "5ms"',
      (input) => typeof input === 'string' || typeof input === 'number',
    ),
    optional(choiceValidator(['own', 'baseline', 'hlc'])),
  ],
  seek: [parsedLater],
  play: [parsedLater],
  playTo: [parsedLater],
  waitFor: [checkCondition],
  waitForSentence: [checkTextPattern],
  hold: [parsedLater],
  picture: [file],
  record: [file, fields({ width: parsedLater, fps: parsedLater, length: parsedLater })],
  stopRecording: [],
  close: [],
} as const satisfies Readonly<Record<string, readonly Check[]>>;

const CALL_ARGUMENTS = {
  ...STEP_ARGUMENTS,
  openDemo: [checkRun, demoOptions],
  runDemo: [
    checkRun,
    demoOptions,
    checkFromPredicate('a function with the steps', (input) => typeof input === 'function'),
  ],
} as const;

export type StepName = keyof typeof STEP_ARGUMENTS;

/** Throws a `DemoError` unless a call understands all of `given`. */
export function checkArguments(call: keyof typeof CALL_ARGUMENTS, given: readonly unknown[]): void {
  const checks: readonly Check[] = CALL_ARGUMENTS[call];
  for (const [i, check] of checks.entries()) {
    const checkResult = check(call, given[i]);
    if (!checkResult.ok) throw new DemoError(checkResult.error);
  }
  const extraArgument = given.slice(checks.length).find((each) => each !== undefined);
  if (extraArgument === undefined) return;
  const expected = ['no argument', 'one argument'][checks.length] ?? `at most ${checks.length} arguments`;
  throw new DemoError(
    `${call}: expected ${expected}, got ${checks.length > 0 ? 'also ' : ''}${formatArgument(extraArgument)}`,
  );
}

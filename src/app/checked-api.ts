import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import type { Validator } from '../model/arguments.ts';
import {
  choiceValidator,
  ENGINE_STEP_KINDS,
  makeValidator,
  fieldsValidator,
  nullableValidator,
  orThrow,
  runConditionValidator,
  formatArgument,
  objectValidator,
  textValidator,
  wholeNumberValidator,
} from '../model/arguments.ts';
import type { Condition } from '../model/condition.ts';
import type { RaftideApi, ShowOptions, RangeSelection } from '../model/page-api.ts';
import { parseDuration } from '../model/time.ts';
import { LIMITS } from '../scenario/document/limits.ts';
import { SELECTION_PATTERN } from '../scenario/link/viewpoint.ts';

/** Wraps `api` with argument checks. A bad argument never reaches the page, where it could crash the simulator. */
export function withArgumentChecks(api: RaftideApi): RaftideApi {
  return {
    ...api,
    load: (spec) => ifGood(runSpec('spec', spec), (good) => api.load(good)),
    seek: (at) => ifGood(seconds('at', at), (good) => api.seek(good)),
    do: (action) => ifGood(actionSpec('action', action), (good) => api.do(good)),
    show: (wanted) => ifGood(showOptionsValidator('wanted', wanted), (good) => api.show(good)),
    runUntil: (condition) =>
      ifGood(runConditionValidator('condition', condition), (good) => api.runUntil(good)),
    playUntil: (goal) => ifGood(playGoal('goal', goal), (good) => api.playUntil(good)),
    edit: (index, command) =>
      ifGood(indexValidator('index', index), () =>
        ifGood(commandOrNull('command', command), (good) => api.edit(index, good)),
      ),
    selectRange: (range) => ifGood(rangeOrNull('range', range), (good) => api.selectRange(good)),
    tries: (wanted) => ifGood(wantedTries('wanted', wanted), (good) => api.tries(good)),
    // The calls below return no `Result`, so a bad argument rejects their promise.
    play: async (rate) => await api.play(orThrow(playRate('rate', rate)) ?? undefined),
    step: async (what) => await api.step(orThrow(stepKind('what', what))),
    stepClock: async (ms) => await api.stepClock(orThrow(clockStep('ms', ms))),
    select: async (ref) => await api.select(orThrow(selectionOrNull('ref', ref))),
    inspect: async (ref) => await api.inspect(orThrow(anyRef('ref', ref))),
  };
}

async function ifGood<T, Value>(
  argument: Result<T>,
  call: (good: T) => Promise<Result<Value>>,
): Promise<Result<Value>> {
  return argument.ok ? await call(argument.value) : argument;
}

/** Accepts any string or object. The contents are checked later, by the parser that the call loads. */
const textOrObject = (expected: string) =>
  makeValidator<string | object>(expected, (input) =>
    typeof input === 'string' || (typeof input === 'object' && input !== null) ? input : undefined,
  );

const runSpec = textOrObject('a scenario ID, a link, or a scenario document');
const actionSpec = textOrObject('an action such as "kill process=store-1", or the same as an object');

/** Accepts a time. A bare number means seconds here, unlike in the npm package. */
const seconds = makeValidator<string | number>('seconds or a time such as "12.5s"', (input) => {
  if (typeof input === 'string') return parseDuration(input) === null ? undefined : input;
  return typeof input === 'number' && input >= 0 && input < Infinity ? input : undefined;
});

const playRate = nullableValidator(
  makeValidator('simulated seconds per second, above 0', (input) =>
    typeof input === 'number' && input > 0 ? input : undefined,
  ),
);

const clockStep = makeValidator('milliseconds from 0 to 60000, or null', (input) =>
  input === null || (typeof input === 'number' && input >= 0 && input <= 60_000) ? input : undefined,
);

const playGoal: Validator<Condition | number> = (name, input) => {
  if (input === 'outcome') return ok(input);
  const isTime = typeof input === 'number' || (typeof input === 'string' && /^\d/.test(input));
  return isTime ? seconds(name, input) : runConditionValidator(name, input);
};

const stepKind = choiceValidator([...ENGINE_STEP_KINDS, 'selection']);
const indexValidator = wholeNumberValidator(0, LIMITS.commands);

const timedAction = fieldsValidator({ at: seconds, action: textValidator });

/** Accepts a timed command, or null to remove one. A forgotten argument is an error, so that it cannot remove a command. */
const commandOrNull: Validator<Parameters<RaftideApi['edit']>[1]> = (name, input) =>
  input === null ? ok(null) : timedAction(name, input);

const optionalFlag = makeValidator('true or false', (input = false) =>
  typeof input === 'boolean' ? input : undefined,
);
const wantedRange = fieldsValidator({ from: seconds, to: seconds, zoom: optionalFlag });

/** Accepts a time range, or null to clear the selected range. A missing argument is an error. */
const rangeOrNull: Validator<RangeSelection | null> = (name, input) =>
  input === null ? ok(null) : wantedRange(name, input);

const tryTexts = makeValidator('a list of actions such as ["evictLeader store=3"]', (input = []) =>
  Array.isArray(input) && input.every((each) => typeof each === 'string') ? input : undefined,
);
const wantedTries = nullableValidator(
  fieldsValidator({ at: seconds, tries: tryTexts, until: nullableValidator(seconds) }),
);

const selectionOrNull = makeValidator('something like region:3, or null', (input) =>
  input === null || (typeof input === 'string' && SELECTION_PATTERN.test(input)) ? input : undefined,
);

/** Accepts any string, because `inspect` returns null for a reference that names nothing. */
const anyRef = makeValidator('something like region:3', (input) =>
  typeof input === 'string' ? input : undefined,
);

const SHOW_OPTION_NAMES: Readonly<Record<keyof ShowOptions, true>> = {
  look: true,
  theme: true,
  view: true,
  picture: true,
  caption: true,
  rate: true,
};

/** Checks only the field names of the argument of `raftide.show`, which checks the values itself. */
const showOptionsValidator: Validator<ShowOptions> = (name, input) => {
  const givenOptions = objectValidator(name, input);
  if (!givenOptions.ok) return givenOptions;
  const unknownOption = Object.keys(givenOptions.value).find(
    (field) => !Object.hasOwn(SHOW_OPTION_NAMES, field) && givenOptions.value[field] !== undefined,
  );
  return unknownOption === undefined
    ? givenOptions
    : fail(
        `${name}: expected only the fields ${Object.keys(SHOW_OPTION_NAMES).join(', ')}, got ${formatArgument(unknownOption)}`,
      );
};

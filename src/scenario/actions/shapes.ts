import * as v from 'valibot';
import type { Action, ActionKind } from '../../model/command.ts';
import { storageFolderOf } from '../../model/recovery.ts';
import { STORE_OPTIONS } from '../../model/settings/store-options.ts';
import { splitRules } from '../../model/table-filter.ts';
import { parseDuration, US_PER_MS, US_PER_S } from '../../model/time.ts';
import { parseRealTso } from '../../model/wire-time.ts';
import { LIMITS } from '../document/limits.ts';
import {
  keyBoundarySchema,
  literalSchema,
  userKeySchema,
  patternSchema,
  nameSchema,
  regionIdSchema,
  storeIdSchema,
  enumSchema,
  scalarSchema,
  sqlNameSchema,
  textSchema,
  durationSchema,
  consoleKeySchema,
  integerSchema,
  withFilterRuleCheck,
} from '../document/schema-parts.ts';
import { whyNotStoreOption } from './store-option-names.ts';
import type { Param, ParamValueKind, ParamValueTypes } from '../../model/actions/declaration.ts';
import { ACTION_KINDS, ACTION_DECLARATIONS } from '../../model/actions/index.ts';

/**
 * The schemas of actions as JSON, derived from their parameters. They are kept apart from the declarations, which the page shows long
 * before it parses any action.
 */

export const TTL_MAX_S = 1_000_000_000;
const TEXT_OR_WHOLE = { anyOf: [{ type: 'string' }, { type: 'integer' }] };

/** The schema of a list such as `a=1,b=2`. Keys contain no `=`, and neither keys nor values contain a comma. */
const pairList = scalarSchema(
  'keys and values such as a=1,b=2',
  (input) => {
    if (typeof input !== 'string' || input.length > LIMITS.textChars) return undefined;
    return input.split(',').every((pair) => /^[\x20-\x7e]*?=/.test(pair)) ? input : undefined;
  },
  { type: 'string' },
);

const keyList = patternSchema('keys such as a,b,c', /^[\x20-\x7e]*$/, LIMITS.textChars);

const sqlNames = patternSchema(
  'a name of a-z, 0-9 and _ that begins with a letter (at most 32 characters), or several such as a,b',
  /^[a-z][a-z0-9_]{0,31}(?:,[a-z][a-z0-9_]{0,31})*$/,
  LIMITS.textChars,
);

const secondsSchema = scalarSchema(
  'whole seconds such as 10s, at least 1s',
  (input) => {
    const durationUs = typeof input === 'string' ? parseDuration(input) : null;
    const inputSeconds = durationUs === null ? input : durationUs / US_PER_S;
    if (typeof inputSeconds !== 'number') return undefined;
    return Number.isSafeInteger(inputSeconds) && inputSeconds >= 1 && inputSeconds <= TTL_MAX_S
      ? inputSeconds
      : undefined;
  },
  TEXT_OR_WHOLE,
);

const FAULT_PARAM_NAME = /^[a-z][A-Za-z0-9]*$/;
const RESERVED_PARAM_NAMES = ['id', 'fault', 'at', 'do'];

const faultParam = scalarSchema<string | number>(
  `text of at most ${LIMITS.nameChars} characters or a whole number`,
  (input) => {
    if (typeof input === 'number')
      return Number.isSafeInteger(input) && !Object.is(input, -0) ? input : undefined;
    return typeof input === 'string' && input.length <= LIMITS.nameChars ? input : undefined;
  },
  TEXT_OR_WHOLE,
);

const faultParams = v.pipe(
  v.record(v.string(), faultParam),
  v.rawCheck(({ dataset, addIssue }) => {
    if (!dataset.typed) return;
    const names = Object.keys(dataset.value);
    if (names.length > LIMITS.faultParams)
      addIssue({ message: `expected at most ${LIMITS.faultParams} parameters, got ${names.length}` });
    const invalidName = names.find((id) => !FAULT_PARAM_NAME.test(id) || RESERVED_PARAM_NAMES.includes(id));
    if (invalidName !== undefined)
      addIssue({ message: `expected parameter names such as addUs, got ${JSON.stringify(invalidName)}` });
  }),
);

const VALUES: {
  readonly [V in ParamValueKind]: (param: Param) => v.GenericSchema<unknown, ParamValueTypes[V]>;
} = {
  region: () => regionIdSchema,
  store: () => storeIdSchema,
  process: () => nameSchema,
  az: () => nameSchema,
  name: () => nameSchema,
  // A `-scheduler` suffix is dropped, because pd-ctl writes names such as balance-leader-scheduler.
  choice: ({ choices }) =>
    v.pipe(
      v.unknown(),
      v.metadata({ anyOf: [{ enum: choices }, { type: 'string', pattern: '-scheduler$' }] }),
      v.transform((given) => (typeof given === 'string' ? given.replace(/-scheduler$/, '') : given)),
      enumSchema(choices),
    ),
  sqlName: () => sqlNameSchema,
  sqlNames: () => sqlNames,
  filter: () => withFilterRuleCheck(textSchema(), splitRules),
  key: () => userKeySchema,
  boundary: () => keyBoundarySchema,
  typedKey: () => consoleKeySchema,
  text: () => textSchema(),
  pairs: () => pairList,
  keys: () => keyList,
  seconds: () => secondsSchema,
  number: ({ min, max }) => integerSchema(min, max),
  duration: ({ min, max }) => durationSchema(min, max),
  moment: ({ choices }) =>
    scalarSchema<string | number>(
      `${choices.join(', ')} or a time such as 5s`,
      (input) => {
        const parsedDuration = v.safeParse(durationSchema(US_PER_MS), input);
        return parsedDuration.success ? parsedDuration.output : choices.find((choice) => choice === input);
      },
      { ...TEXT_OR_WHOLE, examples: choices },
    ),
  // The error does not repeat the input, which may hold a secret.
  storage: () =>
    v.pipe(
      textSchema(),
      v.rawCheck(({ dataset, addIssue }) => {
        if (dataset.typed && storageFolderOf(dataset.value) === null)
          addIssue({ message: 'expected s3://bucket/prefix without parameters, since links are shared' });
      }),
    ),
  fault: () => nameSchema,
  faultParams: () => faultParams,
};

const storeOptionName = v.pipe(
  v.unknown(),
  v.metadata({ enum: STORE_OPTIONS }),
  v.rawCheck(({ dataset: { value }, addIssue }) => {
    if (typeof value === 'string' && !STORE_OPTIONS.some((option) => option === value))
      addIssue({ message: whyNotStoreOption(value.slice(0, LIMITS.nameChars)) });
  }),
  enumSchema(STORE_OPTIONS),
);

const tsoText = scalarSchema(
  'a TSO as written by a sink',
  (input) => (typeof input === 'string' && parseRealTso(input) !== null ? input : undefined),
  { type: 'string', pattern: '^\\d+$' },
);

/**
 * Extends the schema `plain` to accept a TSO (a PD timestamp) too. An invalid value gets the error message of `plain`. The JSON Schema
 * generator calls this without a value, and so lists both forms.
 */
function orTso(plain: v.GenericSchema): v.GenericSchema {
  const tsoOrValueSchema = v.union([tsoText, plain]);
  return v.lazy((input) => (input === undefined || v.is(tsoText, input) ? tsoOrValueSchema : plain));
}

/** Returns the schemas of an action's fields, without its name `do`. The schema of a scheduled command adds the time to them. */
export function actionFieldSchemas(kind: ActionKind): v.ObjectEntries {
  return Object.fromEntries(
    Object.entries<Param>(ACTION_DECLARATIONS[kind].params).map(([field, param]) => {
      const valueSchema =
        kind === 'storeConfig' && field === 'name' ? storeOptionName : VALUES[param.type](param);
      const value = param.tso === true ? orTso(valueSchema) : valueSchema;
      return [field, param.optional ? v.exactOptional(value) : value];
    }),
  );
}

/** True if the action has this field and `value` is invalid for it. */
export function isActionFieldInvalid(kind: ActionKind, field: string, value: unknown): boolean {
  const schema = actionFieldSchemas(kind)[field];
  return schema !== undefined && !v.is(schema, value);
}

export const ACTION_SCHEMAS: ReadonlyMap<string, v.GenericSchema<unknown, Action>> = new Map(
  ACTION_KINDS.map((kind) => [kind, shapeOf(kind)]),
);

function shapeOf(kind: ActionKind): v.GenericSchema<unknown, Action> {
  return v.strictObject({ do: literalSchema(kind), ...actionFieldSchemas(kind) }) as v.GenericSchema<
    unknown,
    Action
  >;
}

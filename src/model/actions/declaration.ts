import type { RealTsoText } from '../wire-time.ts';
import type { ProcessId, RegionId, StoreId } from '../ids.ts';
import type { ActionStatement } from './index.ts';

/** Maps each kind of parameter to the type of its value in an action. `src/scenario/actions/shapes.ts` parses each kind. */
export interface ParamValueTypes {
  readonly region: RegionId;
  readonly store: StoreId;
  readonly process: ProcessId;
  /** The id of a zone. */
  readonly az: string;
  /** The id of a changefeed or an active fault. */
  readonly name: string;
  /** The name of a table or a column. */
  readonly sqlName: string;
  /** Table or column names, separated by commas: `a,b`. */
  readonly sqlNames: string;
  /** Table filter rules, such as `bank.*,!bank.audit`. */
  readonly filter: string;
  readonly choice: string;
  readonly key: string;
  /** A key, or `""` for the start or the end of the key space. */
  readonly boundary: string;
  /** A key as the user typed it. It may be one that the store refuses, so that the refusal can be seen. */
  readonly typedKey: string;
  readonly text: string;
  /** Key-value pairs, such as `a=1,b=2`. */
  readonly pairs: string;
  /** Keys, separated by commas: `a,b,c`. */
  readonly keys: string;
  /** Whole seconds, or a duration such as `10s`. */
  readonly seconds: number;
  readonly number: number;
  /** µs, or a duration such as `50ms`. */
  readonly duration: number;
  /** A time in the run, written as a duration, or one of the keywords that the parameter lists, such as `now`. */
  readonly moment: number | string;
  /** An object store URL, such as `s3://bucket/prefix`. */
  readonly storage: string;
  /** A kind of fault from the fault catalogue. */
  readonly fault: string;
  /** The parameters of the chosen fault, by name. */
  readonly faultParams: Readonly<Record<string, string | number>>;
}

export type ParamValueKind = keyof ParamValueTypes;

export interface Param<
  V extends ParamValueKind = ParamValueKind,
  Optional extends boolean = boolean,
  Choice extends string = string,
> {
  readonly type: V;
  readonly words: string;
  readonly optional: Optional;
  /** The inclusive bounds of a number or duration parameter. */
  readonly min: number;
  readonly max: number;
  /** The names that a `choice` or `moment` parameter of an action accepts. */
  readonly choices: readonly Choice[];
  /** True if the parameter also accepts a TSO, in the form that sinks write. */
  readonly tso?: true;
}

const paramDefaults = { optional: false, min: 0, max: 0, choices: [] } as const;

export function param<V extends Exclude<ParamValueKind, 'number' | 'duration' | 'choice' | 'moment'>>(
  type: V,
  words: string,
): Param<V, false, never> {
  return { ...paramDefaults, type, words };
}

export function rangeParam<V extends 'number' | 'duration'>(
  type: V,
  min: number,
  max: number,
  words: string,
): Param<V, false, never> {
  return { ...paramDefaults, type, words, min, max };
}

export function choiceParam<const Choice extends string>(
  choices: readonly Choice[],
  words: string,
): Param<'choice', false, Choice> {
  return { ...paramDefaults, type: 'choice', words, choices };
}

export function pointInTimeParam<const Choice extends string>(
  choices: readonly Choice[],
  words: string,
): Param<'moment', false, Choice> {
  return { ...paramDefaults, type: 'moment', words, choices };
}

export function alsoAcceptingTso<P extends Param>(given: P): P & { readonly tso: true } {
  return { ...given, tso: true };
}

export function optional<V extends ParamValueKind, Choice extends string>(
  given: Param<V, false, Choice>,
): Param<V, true, Choice> {
  return { ...given, optional: true };
}

/** The parameter that marks a setting's value as that of a real cluster. */
export const SCALE_PARAM = optional(
  choiceParam(
    ['real'],
    'real: the value is a real cluster’s, and is converted to the run’s timeouts and size',
  ),
);

/** An action's parameters: one for each field, in the order in which they are written. */
export type Params = Readonly<Record<string, Param>>;

type ValueOf<P extends Param> = P['type'] extends 'choice'
  ? P['choices'][number]
  : P['type'] extends 'moment'
    ? P['choices'][number] | number
    : ParamValueTypes[P['type']];

type TsoOf<P extends Param> = P extends { readonly tso: true } ? RealTsoText : never;

type OptionalIn<P extends Params> = {
  [Field in keyof P]: P[Field]['optional'] extends true ? Field : never;
}[keyof P];

/** The fields that an action with these parameters has. */
export type ActionFields<P extends Params> = {
  readonly [Field in Exclude<keyof P, OptionalIn<P>>]: ValueOf<P[Field]>;
} & {
  readonly [Field in OptionalIn<P>]?: ValueOf<P[Field]> | TsoOf<P[Field]>;
};

/** Declares one kind of action, independent of any run. `src/engine/actions/` checks that an action is possible, and carries it out. */
export interface ActionDeclaration<P extends Params = Params> {
  /** One sentence that describes what the action does. */
  readonly words: string;
  readonly params: P;
  /** Describes an action from its own fields alone. A run that carries the action out may describe it in more detail. */
  readonly says: (action: ActionFields<P> & { readonly do: string }) => ActionStatement;
  /** An example of the action, as a user would type it. */
  readonly example: string;
  /** The public source, usually code, that does the same as this action to a real system. */
  readonly source: string;
}

/** Returns `declaration` unchanged. It exists so that TypeScript infers the argument of `says` from `params`. */
export function declareAction<const P extends Params>(
  declaration: ActionDeclaration<P>,
): ActionDeclaration<P> {
  return declaration;
}

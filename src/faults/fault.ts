import { must } from '../base/assert.ts';
import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import type { Effect } from '../model/effect.ts';
import type { ZoneId } from '../model/ids.ts';
import { parseSignedDuration } from '../model/time.ts';
import type { FaultStatement } from '../model/words/faults.ts';
import type { ExpectationStatement, RefusalStatement } from '../model/words/refusals.ts';

/** What a fault is given: as written in a command, or completed by {@link FaultKind.check}. */
export type FaultParams = Readonly<Record<string, string | number>>;

/** The little a fault must know of the world to say what it touches. */
export interface FaultWorld {
  readonly zones: readonly ZoneId[];
}

/** One kind of fault of the catalogue: schema, words, effect. */
export interface FaultKind {
  readonly id: string;
  /** What it is, as a sentence. */
  readonly about: string;
  /** Where such a thing is known from. */
  readonly source: string;
  /** No protocol is meant to withstand it, so the nemesis does not draw it. */
  readonly breaksPromises?: true;
  readonly params: readonly FaultParam[];
  /** Parameters of an example, good for a menu. */
  readonly example: FaultParams;
  /** The parameters with defaults filled in and durations in µs. */
  check(given: FaultParams): Result<FaultParams, RefusalStatement>;
  /** What it does, from checked parameters. */
  says(params: FaultParams): FaultStatement;
  /** What holds while it lasts, from checked parameters. Asserts that they are. */
  effects(params: FaultParams, world: FaultWorld): readonly Effect[];
}

export interface FaultParam {
  readonly name: string;
  readonly type: 'az' | 'process' | 'endpoint' | 'duration' | 'offset' | 'number' | 'choice';
  readonly words: string;
  /** Null: must be given. */
  readonly standard: string | number | null;
  /** For `choice`. */
  readonly choices: readonly string[];
  /** For numbers, inclusive. */
  readonly min: number;
  readonly max: number;
  /** For numbers, what the nemesis draws from: the values that matter, or the Regions that exist. */
  readonly drawn?: readonly number[] | 'region';
}

/** Longest extra delay and largest clock error: an hour, as long as a run can be. */
const HOUR_US = 3_600_000_000;

const base = { standard: null, choices: [], min: 0, max: 0 } as const;

export function zoneParam(name: string, words: string): FaultParam {
  return { ...base, name, type: 'az', words };
}

export function processParam(name: string, words: string): FaultParam {
  return { ...base, name, type: 'process', words };
}

/** A process, or a whole zone as `az:az-1`. */
export function endpointParam(name: string, words: string): FaultParam {
  return { ...base, name, type: 'endpoint', words };
}

/** Whole µs or a text such as `300ms`. */
export function durationParam(name: string, words: string, standard: number): FaultParam {
  return { ...base, name, type: 'duration', words, standard, min: 1, max: HOUR_US };
}

/** A duration that may be negative. */
export function offsetParam(name: string, words: string, standard: number): FaultParam {
  return { ...base, name, type: 'offset', words, standard, min: -HOUR_US, max: HOUR_US };
}

export function numberParam(
  name: string,
  words: string,
  standard: number,
  min: number,
  max: number,
  drawn: NonNullable<FaultParam['drawn']>,
): FaultParam {
  return { ...base, name, type: 'number', words, standard, min, max, drawn };
}

export function choiceParam(
  name: string,
  words: string,
  choices: readonly string[],
  standard: string,
): FaultParam {
  return { ...base, name, type: 'choice', words, choices, standard };
}

/** Checks what was given against the parameters of fault `id`. */
export function checkParams(
  id: string,
  params: readonly FaultParam[],
  given: FaultParams,
): Result<FaultParams, RefusalStatement> {
  for (const name of Object.keys(given)) {
    if (!params.some((param) => param.name === name))
      return fail(['no.fault-parameter', id, name, params.map((param) => param.name).join(', ')]);
  }
  const complete: [string, string | number][] = [];
  for (const param of params) {
    const value = given[param.name] ?? param.standard;
    if (value === null) return fail(['no.fault-value', id, param.name, expectation(param)]);
    const read = readParam(param, value);
    if (read === null)
      return fail(['no.fault-value-like', id, param.name, expectation(param), JSON.stringify(value)]);
    complete.push([param.name, read]);
  }
  return ok(Object.fromEntries(complete));
}

export function textOf(params: FaultParams, name: string): string {
  return String(must(params[name], `fault parameter ${name}`));
}

export function numberOf(params: FaultParams, name: string): number {
  return Number(must(params[name], `fault parameter ${name}`));
}

const NAME = /^[A-Za-z0-9][A-Za-z0-9_-]*$/;

function readParam(param: FaultParam, value: string | number): string | number | null {
  switch (param.type) {
    case 'az':
    case 'process':
      return typeof value === 'string' && NAME.test(value) ? value : null;
    case 'endpoint':
      return typeof value === 'string' && NAME.test(value.replace(/^az:/, '')) ? value : null;
    case 'choice':
      return typeof value === 'string' && param.choices.includes(value) ? value : null;
    case 'number':
      return inRange(param, typeof value === 'number' ? value : null);
    case 'duration':
    case 'offset':
      return inRange(param, typeof value === 'number' ? value : parseSignedDuration(value));
  }
}

function inRange(param: FaultParam, value: number | null): number | null {
  return value !== null && Number.isSafeInteger(value) && value >= param.min && value <= param.max
    ? value
    : null;
}

function expectation(param: FaultParam): ExpectationStatement {
  switch (param.type) {
    case 'az':
      return ['expected.zone'];
    case 'process':
      return ['expected.process'];
    case 'endpoint':
      return ['expected.process-or-zone'];
    case 'choice':
      return ['expected.one-of', param.choices.join(', ')];
    case 'number':
      return ['expected.number', param.min, param.max];
    case 'duration':
      return ['expected.duration'];
    case 'offset':
      return ['expected.signed-duration'];
  }
}

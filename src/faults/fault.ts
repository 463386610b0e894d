import { must } from '../base/assert.ts';
import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import type { FaultEffect } from '../model/fault-effect.ts';
import type { ZoneId } from '../model/ids.ts';
import { parseSignedDuration } from '../model/time.ts';
import type { FaultStatement } from '../model/words/faults.ts';
import type { ExpectationStatement, RefusalStatement } from '../model/words/refusals.ts';

/** A fault's parameters: as written in a command, or completed by {@link FaultKind.check}. */
export type FaultParams = Readonly<Record<string, string | number>>;

/** The facts about the simulated world that a fault needs to compute its effects. */
interface FaultWorld {
  readonly zones: readonly ZoneId[];
}

/** One kind of fault in the catalogue: its parameters, description and effects. */
export interface FaultKind {
  readonly id: string;
  /** One sentence that describes the fault. */
  readonly about: string;
  /** The real-world source for this kind of fault, such as a Jepsen file or an upstream issue. */
  readonly source: string;
  /** True if no protocol is meant to withstand this fault. Random fault injection (the nemesis) then never picks it. */
  readonly breaksPromises?: true;
  readonly params: readonly FaultParam[];
  /** Example parameters for the fault, suitable for a menu. */
  readonly example: FaultParams;
  /** Validates the parameters, and returns them with defaults filled in and durations in µs. */
  check(given: FaultParams): Result<FaultParams, RefusalStatement>;
  /** Returns the message that describes the fault, as a message id with arguments. The parameters must have been checked. */
  says(params: FaultParams): FaultStatement;
  /** Returns the effects that hold while the fault lasts. The parameters must have been checked. */
  effects(params: FaultParams, world: FaultWorld): readonly FaultEffect[];
}

export interface FaultParam {
  readonly name: string;
  readonly type: 'az' | 'process' | 'endpoint' | 'duration' | 'offset' | 'number' | 'choice';
  readonly words: string;
  /** The parameter's default value; null if the parameter is required. */
  readonly standard: string | number | null;
  /** The allowed values of a `choice` parameter. */
  readonly choices: readonly string[];
  /** The inclusive bounds of a numeric parameter. */
  readonly min: number;
  readonly max: number;
  /**
   * The values from which the random fault injector picks this numeric parameter: a list of interesting ones, or `region` for the ids of
   * the existing Regions.
   */
  readonly drawn?: readonly number[] | 'region';
}

/** Longest extra delay and largest clock error: an hour, as long as a run can be. */
const HOUR_US = 3_600_000_000;

const paramDefaults = { standard: null, choices: [], min: 0, max: 0 } as const;

export function zoneParam(name: string, words: string): FaultParam {
  return { ...paramDefaults, name, type: 'az', words };
}

export function processParam(name: string, words: string): FaultParam {
  return { ...paramDefaults, name, type: 'process', words };
}

/** Declares a parameter that names a process, or a whole zone as `az:az-1`. */
export function endpointParam(name: string, words: string): FaultParam {
  return { ...paramDefaults, name, type: 'endpoint', words };
}

/** Declares a duration parameter, given in whole µs or as a text such as `300ms`. */
export function durationParam(name: string, words: string, standard: number): FaultParam {
  return { ...paramDefaults, name, type: 'duration', words, standard, min: 1, max: HOUR_US };
}

/** Declares a duration parameter that may be negative. */
export function signedDurationParam(name: string, words: string, standard: number): FaultParam {
  return { ...paramDefaults, name, type: 'offset', words, standard, min: -HOUR_US, max: HOUR_US };
}

export function numberParam(
  name: string,
  words: string,
  standard: number,
  min: number,
  max: number,
  drawn: NonNullable<FaultParam['drawn']>,
): FaultParam {
  return { ...paramDefaults, name, type: 'number', words, standard, min, max, drawn };
}

export function choiceParam(
  name: string,
  words: string,
  choices: readonly string[],
  standard: string,
): FaultParam {
  return { ...paramDefaults, name, type: 'choice', words, choices, standard };
}

/** Validates the given values against the parameters of fault `id`, and fills in the defaults. */
export function checkParams(
  id: string,
  params: readonly FaultParam[],
  given: FaultParams,
): Result<FaultParams, RefusalStatement> {
  for (const name of Object.keys(given)) {
    if (!params.some((param) => param.name === name))
      return fail(['no.fault-parameter', id, name, params.map((param) => param.name).join(', ')]);
  }
  const filledParams: [string, string | number][] = [];
  for (const param of params) {
    const value = given[param.name] ?? param.standard;
    if (value === null) return fail(['no.fault-value', id, param.name, expectation(param)]);
    const read = readParam(param, value);
    if (read === null)
      return fail(['no.fault-value-like', id, param.name, expectation(param), JSON.stringify(value)]);
    filledParams.push([param.name, read]);
  }
  return ok(Object.fromEntries(filledParams));
}

export function paramText(params: FaultParams, name: string): string {
  return String(must(params[name], `fault parameter ${name}`));
}

export function paramNumber(params: FaultParams, name: string): number {
  return Number(must(params[name], `fault parameter ${name}`));
}

const NAME_PATTERN = /^[A-Za-z0-9][A-Za-z0-9_-]*$/;

function readParam(param: FaultParam, value: string | number): string | number | null {
  switch (param.type) {
    case 'az':
    case 'process':
      return typeof value === 'string' && NAME_PATTERN.test(value) ? value : null;
    case 'endpoint':
      return typeof value === 'string' && NAME_PATTERN.test(value.replace(/^az:/, '')) ? value : null;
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

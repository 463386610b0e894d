import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';

/** What stands behind the `?` of a sink URI, by name. */
export type Parameters = ReadonlyMap<string, string>;

export const HOST = /^([A-Za-z0-9][A-Za-z0-9.-]*)(?::\d{1,5})?$/;

export function readParameters(query: string): Parameters {
  const all = new Map<string, string>();
  for (const pair of query.split('&')) {
    const [name = '', value = ''] = pair.split('=');
    if (name !== '') all.set(name.toLowerCase(), value);
  }
  return all;
}

export function wholeOf(
  given: Parameters,
  name: string,
  standard: number,
  min: number,
  max: number,
): Result<number> {
  const text = given.get(name);
  if (text === undefined) return ok(standard);
  const value = /^\d{1,12}$/.test(text) ? Number(text) : -1;
  return value >= min && value <= max
    ? ok(value)
    : fail(`${name}: expected a whole number from ${min} to ${max}, got ${JSON.stringify(text)}`);
}

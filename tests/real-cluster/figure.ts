import { AssertionError } from '../../src/base/assert.ts';
import { median, type Value } from './agreement.ts';

/** Functions that compute figures from a run, by name. One throws an `AssertionError` if the run lacks its events. */
export type Figures<Run> = Readonly<Record<string, (run: Run) => Value>>;

/** Computes a figure as the real ones were written down: rounded to two decimals, with `never` for an endless wait. */
export function valueOf<Run>(figure: (run: Run) => Value, run: Run): Value {
  try {
    const value = figure(run);
    if (typeof value !== 'number') return value;
    if (value === Infinity) return 'never';
    return Number.isFinite(value) ? Math.round(100 * value) / 100 : null;
  } catch (error) {
    if (error instanceof AssertionError) return null;
    throw error;
  }
}

export const unique = <Item>(items: readonly Item[]): Item[] => [...new Set(items)];

export const joined = (names: readonly string[], separator = ' '): string => names.join(separator) || 'none';

export const timesOf = (events: readonly { readonly at: number }[]): number[] => events.map(({ at }) => at);

export const gapsOf = (times: readonly number[]): number[] =>
  times.slice(1).map((time, i) => time - (times[i] ?? NaN));

export const medianInterval = (events: readonly { readonly at: number }[]): number =>
  median(gapsOf(timesOf(events)));

/** Returns the events that set a new maximum of `height`. */
export function rising<Event>(events: readonly Event[], height: (event: Event) => number): Event[] {
  const risen: Event[] = [];
  for (const event of events) {
    const last = risen.at(-1);
    if (last === undefined || height(event) > height(last)) risen.push(event);
  }
  return risen;
}

/** The greatest age that a timestamp reaches before the next replaces it, or the run ends. */
export const worstAge = (stamps: readonly { at: number; physical: number }[], end: number): number =>
  Math.max(...stamps.map(({ physical }, i) => (stamps[i + 1]?.at ?? end) - physical));

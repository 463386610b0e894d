import { US_PER_MS, US_PER_S } from '../../src/model/time.ts';

type Units = readonly (readonly [name: string, size: number])[];

const TIMES: Units = [
  ['h', 3_600 * US_PER_S],
  ['min', 60 * US_PER_S],
  ['s', US_PER_S],
  ['ms', US_PER_MS],
  ['µs', 1],
];

const SIZES: Units = [
  ['TiB', 2 ** 40],
  ['GiB', 2 ** 30],
  ['MiB', 2 ** 20],
  ['MB', 1_000_000],
  ['KiB', 2 ** 10],
  ['B', 1],
];

/** In the largest unit that keeps it whole, so that nothing is rounded. */
function inUnits(value: number, units: Units): string {
  const [name, size] = units.find((unit) => value % unit[1] === 0) ?? ['', 1];
  return value === 0 ? '0' : `${(value / size).toLocaleString('en-US')} ${name}`;
}

/** A number for people. Its unit follows from the name of what it measures, such as `tickUs` or `scanBytesPerS`. */
export function amount(name: string, value: number): string {
  if (/(?:Us|Ts)$|^at$/.test(name)) return inUnits(value, TIMES);
  if (/bytesPerS$/i.test(name)) return `${inUnits(value, SIZES)}/s`;
  if (/bytes/i.test(name)) return inUnits(value, SIZES);
  return value.toLocaleString('en-US');
}

export function range(name: string, min: number, max: number): string {
  const least = amount(name, min);
  return max === Number.MAX_SAFE_INTEGER ? `${least} or more` : `${least} to ${amount(name, max)}`;
}

/** A value of a setting or a field: a number with its unit, anything else as a document has it. */
export function valueText(name: string, value: unknown): string {
  if (typeof value === 'number') return amount(name, value);
  return `\`${typeof value === 'string' && value !== '' ? value : JSON.stringify(value)}\``;
}

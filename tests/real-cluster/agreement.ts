/** The rule for "agrees". It was fixed before the first real run, so never loosen it. */

/** What a run gave for a figure. `never` is a wait that outlasted the run, and null means that the run lacks the figure's events. */
export type Value = number | string | boolean | null;

/** How far the real median may lie outside the seeds' range: a margin, or a share of their median if that is more. */
const TOLERANCES = { wait: [1, 0.15], count: [1, 0.15], period: [0.2, 0.1], rate: [0.2, 0.15] } as const;

/** An `exact` figure is a name, an order or an id. An `info` figure is not judged. */
export type FigureType = keyof typeof TOLERANCES | 'exact' | 'info';

/** NaN for an empty list. */
export function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  return ((sorted[Math.floor(middle)] ?? NaN) + (sorted[Math.ceil(middle)] ?? NaN)) / 2;
}

export function agrees(type: FigureType, real: readonly Value[], simulated: readonly Value[]): boolean {
  if (type === 'info' || simulated.includes(null)) return false;
  if (type === 'exact') return 2 * real.filter((value) => simulated.includes(value)).length > real.length;
  const measured = median(real.map((value) => (value === 'never' ? Infinity : Number(value))));
  if (measured === Infinity) return simulated.includes('never');
  const finite = simulated.filter((value) => typeof value === 'number');
  const [margin, share] = TOLERANCES[type];
  const tolerance = Math.max(margin, share * median(finite));
  return measured >= Math.min(...finite) - tolerance && measured <= Math.max(...finite) + tolerance;
}

/** Formats the values of all passes or seeds: the range of the numbers, and each other value once. */
export function valuesText(values: readonly Value[]): string {
  const numbers = values.filter((value) => typeof value === 'number');
  const range = [...new Set([Math.min(...numbers), Math.max(...numbers)])].join('–');
  const others = values.filter((value) => typeof value !== 'number').map((value) => value ?? 'missing');
  return [...(numbers.length > 0 ? [range] : []), ...new Set(others)].join(' or ');
}

/** Decides whether a simulated figure agrees with the real cluster's. The rule was fixed before the first real run, so never loosen it. */

/** A figure's value in one run. `never` is a wait that outlasted the run, and null means that the run lacks the events to compute it. */
export type Value = number | string | boolean | null;

/**
 * By type of figure, how far the real median may lie outside the simulated range: the greater of an absolute margin and a fraction of the
 * simulated median.
 */
const TOLERANCES = { wait: [1, 0.15], count: [1, 0.15], period: [0.2, 0.1], rate: [0.2, 0.15] } as const;

/** An `exact` figure is a name, an order or an id. An `info` figure is not judged. */
export type FigureType = keyof typeof TOLERANCES | 'exact' | 'info';

/** Returns the median; NaN for an empty list. */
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

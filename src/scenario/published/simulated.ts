import { PUBLISHED, UNITS } from './rows.ts';
import type { Figure, PublishedId } from './rows.ts';
import SIMULATED from './simulated.json' with { type: 'json' };

export const toTenth = (value: number): number => Math.round(10 * value) / 10;

/** Formats the range of a metric over seeds or passes: `11.2–17.9 s`. */
export function rangeText(values: readonly number[], figure: Figure): string {
  const ends = new Set([Math.min(...values), Math.max(...values)].map(toTenth));
  return `${[...ends].join('–')} ${UNITS[figure]}`;
}

export function simulatedText(id: PublishedId): string {
  return rangeText(SIMULATED[id], PUBLISHED[id].figure);
}

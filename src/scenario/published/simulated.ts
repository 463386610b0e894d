import { PUBLISHED_MEASUREMENTS, METRIC_UNITS } from './rows.ts';
import type { ValidationMetric, PublishedId } from './rows.ts';
import SIMULATED from './simulated.json' with { type: 'json' };

export const roundToTenth = (value: number): number => Math.round(10 * value) / 10;

/** Formats the range of a metric over seeds or passes: `11.2–17.9 s`. */
export function rangeText(values: readonly number[], figure: ValidationMetric): string {
  const roundedExtremes = new Set([Math.min(...values), Math.max(...values)].map(roundToTenth));
  return `${[...roundedExtremes].join('–')} ${METRIC_UNITS[figure]}`;
}

export function simulatedRangeText(id: PublishedId): string {
  return rangeText(SIMULATED[id], PUBLISHED_MEASUREMENTS[id].figure);
}

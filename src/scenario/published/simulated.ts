import { PUBLISHED_MEASUREMENTS, METRIC_UNITS } from './rows.ts';
import type { PublishedId } from './rows.ts';
import SIMULATED from './simulated.json' with { type: 'json' };

export const roundToTenth = (value: number): number => Math.round(10 * value) / 10;

/** Formats the range of a row's metric over its seeds: `11.2–17.9 s`. */
export function simulatedRangeText(id: PublishedId): string {
  const extremes = new Set([Math.min(...SIMULATED[id]), Math.max(...SIMULATED[id])].map(roundToTenth));
  const unit = METRIC_UNITS[PUBLISHED_MEASUREMENTS[id].figure];
  return `${[...extremes].join('–')}${unit === '%' || unit === '×' ? '' : ' '}${unit}`;
}

import { PUBLISHED, UNITS } from './rows.ts';
import type { PublishedId } from './rows.ts';
import SIMULATED from './simulated.json' with { type: 'json' };

/** A row's recorded figure over the seeds: `11.2–17.9 s`. */
export function simulatedText(id: PublishedId): string {
  const ends = new Set([Math.min(...SIMULATED[id]), Math.max(...SIMULATED[id])]);
  return `${[...ends].join('–')} ${UNITS[PUBLISHED[id].figure]}`;
}

import { must } from '../base/assert.ts';
import type { Rng } from '../base/rng.ts';
import { US_PER_MS } from '../model/time.ts';

export function pick<T>(all: readonly T[], rng: Rng): T {
  return must(all[rng.below(all.length)], 'one of several');
}

/** Returns a random duration from 4 ms to 4 s, with each order of magnitude equally likely. */
export function randomDurationUs(rng: Rng): number {
  return logUniformUs(4, 10, rng);
}

/** Returns a random duration in microseconds, from `leastMs` up to `octaves` doublings of that, with each doubling equally likely. */
export function logUniformUs(leastMs: number, octaves: number, rng: Rng): number {
  const octaveStartMs = leastMs << rng.below(octaves);
  return rng.between(octaveStartMs, 2 * octaveStartMs) * US_PER_MS;
}

import type { Rng } from '../../../base/rng.ts';
import { US_PER_MS } from '../../../model/time.ts';
import type { ScenarioDoc } from '../../../scenario/document/document.ts';

/** Returns a random element; undefined if the list is empty. */
export function oneOf<T>(all: readonly [T, ...T[]], rng: Rng): T;
export function oneOf<T>(all: readonly T[], rng: Rng): T | undefined;
export function oneOf<T>(all: readonly T[], rng: Rng): T | undefined {
  return all[rng.below(Math.max(1, all.length))];
}

/** Returns a random element, with probability proportional to `weight`, which must return whole numbers. */
export function drawByWeight<T>(all: readonly T[], weight: (each: T) => number, rng: Rng): T | undefined {
  const total = all.reduce((sum, each) => sum + weight(each), 0);
  let remainingWeight = rng.below(Math.max(1, total));
  for (const each of all) {
    remainingWeight -= weight(each);
    if (remainingWeight < 0) return each;
  }
  return undefined;
}

/** Draws up to `count` different elements by weight. */
export function drawSeveralByWeight<T>(
  all: readonly T[],
  count: number,
  weight: (each: T) => number,
  rng: Rng,
): T[] {
  const drawnItems: T[] = [];
  while (drawnItems.length < count) {
    const next = drawByWeight(all, (each) => (drawnItems.includes(each) ? 0 : weight(each)), rng);
    if (next === undefined) break;
    drawnItems.push(next);
  }
  return drawnItems;
}

/**
 * Draws a duration of whole milliseconds up to `longestUs`. Each of `octaves` powers of two is equally likely, since a race can be of any
 * length.
 */
export function drawDuration(longestUs: number, octaves: number, rng: Rng): number {
  const upperBoundMs = Math.max(1, Math.floor(longestUs / US_PER_MS / (1 << rng.below(octaves))));
  return rng.between(Math.ceil(upperBoundMs / 2), upperBoundMs) * US_PER_MS;
}

/** The election timeout, which is the unit of the nemesis's times so that they fit the timers of any story. */
export function electionTimeoutUsOf({ config: { raft } }: ScenarioDoc): number {
  return raft.electionTicks * raft.tickUs;
}

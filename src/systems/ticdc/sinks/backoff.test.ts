import { expect, test } from 'vitest';
import { Rng } from '../../../base/rng.ts';
import { US_PER_S } from '../../../model/time.ts';
import { backoffUs, DATABASE_BACKOFF } from './backoff.ts';

const SAMPLES = 2_000;

/** The sums of the waits after these tries, in seconds and sorted. */
function waits(first: number, last: number): number[] {
  const rng = Rng.fromSeed(1);
  return Array.from({ length: SAMPLES }, () => {
    let sumUs = 0;
    for (let tries = first; tries <= last; tries++) sumUs += backoffUs(DATABASE_BACKOFF, tries, rng);
    return sumUs / US_PER_S;
  }).toSorted((a, b) => a - b);
}

test.each([
  [1, 3.5],
  [2, 6.5],
  [4, 24.5],
  [6, 60],
  [300, 60],
])('the wait after try %i is between 0.5 and %d s', (tries, mostS) => {
  const sorted = waits(tries, tries);
  expect(sorted[0]).toBeGreaterThanOrEqual(0.5);
  expect(sorted[0]).toBeLessThan(1);
  expect(sorted.at(-1)).toBeLessThanOrEqual(mostS);
  expect(sorted.at(-1)).toBeGreaterThan(0.9 * mostS);
});

test('at the median, eight tries span 2 minutes and twenty span 11', () => {
  const minutes = [8, 20].map((tries) => Math.round((waits(1, tries - 1)[SAMPLES / 2] ?? 0) / 60));
  expect(minutes).toEqual([2, 11]);
});

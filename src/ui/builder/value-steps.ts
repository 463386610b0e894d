import { US_PER_MS, US_PER_S } from '../../model/time.ts';

/* The values at which the builder's sliders and steppers stop. A document may also have other values. */

export const ROUND_TRIP_STEPS_US = [1, 2, 3, 5, 10, 20, 30, 40, 60, 80, 100, 150, 200, 300].map(
  (ms) => ms * US_PER_MS,
);
export const STALENESS_STEPS_US = [0, 0.2, 0.5, 1, 2, 5, 10, 20, 30, 60].map((seconds) => seconds * US_PER_S);
export const THREAD_STEPS = [1, 2, 4, 8, 16, 32, 64, 128];
export const PERCENT_STEPS = [0, 5, 10, 25, 50, 75, 90, 100];
export const REGION_COUNT_STEPS = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 12, 16, 24, 50, 100, 200, 500, 1_000];
export const RUN_LENGTHS_US = [1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1_200, 2_400, 3_600].map(
  (seconds) => seconds * US_PER_S,
);

/** Returns the index of the element of `steps` that is nearest to `value`. */
export function nearestStepIndex(steps: readonly number[], value: number): number {
  const distances = steps.map((step) => Math.abs(step - value));
  return distances.indexOf(Math.min(...distances));
}

/** Returns the next of `steps` above (`way` 1) or below (`way` -1) `value`; undefined if there is none. */
export function nextStepFrom(steps: readonly number[], value: number, way: 1 | -1): number | undefined {
  return way === 1 ? steps.find((step) => step > value) : steps.findLast((step) => step < value);
}

import type { TimeRange } from './range.ts';
import { US_PER_S } from './time.ts';
import type { SimTime } from './time.ts';

const DAY_S = 86_400;
/** Tick steps above ten seconds, in seconds: round numbers of seconds, minutes and hours. */
const CLOCK_STEPS_S = [15, 30, 60, 120, 300, 600, 900, 1_800, 3_600, 7_200, 10_800, 21_600, 43_200];

/** The smallest of `steps` times a power of ten that is at least `value`. */
export function roundUpToNiceNumber(value: number, steps: readonly number[] = [1, 2, 5]): number {
  const powerOfTen = Number(`1e${value.toExponential().split('e')[1]}`);
  return value === 0 ? 0 : (steps.find((step) => step * powerOfTen >= value) ?? 10) * powerOfTen;
}

/** Returns round times within a window, ends included, which divide the window into at most `count` steps. */
export function timeTicks({ from, to }: TimeRange, count: number): SimTime[] {
  const step = timeStep(Math.max(1, (to - from) / Math.max(1, count)));
  const first = Math.ceil(from / step);
  return Array.from({ length: Math.floor(to / step) - first + 1 }, (_, i) => (first + i) * step);
}

/** The shortest round length of time that is at least `leastUs`. */
export function timeStep(leastUs: number): number {
  const leastS = leastUs / US_PER_S;
  if (leastS <= 10) return roundUpToNiceNumber(leastUs);
  return US_PER_S * (CLOCK_STEPS_S.find((step) => step >= leastS) ?? DAY_S * Math.ceil(leastS / DAY_S));
}

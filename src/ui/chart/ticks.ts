import { US_PER_S } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import type { TimeWindow } from '../state/chart-window.ts';

const DAY_S = 86_400;
/** Tick steps above ten seconds, in seconds: round numbers of seconds, minutes and hours. */
const CLOCK_STEPS_S = [15, 30, 60, 120, 300, 600, 900, 1_800, 3_600, 7_200, 10_800, 21_600, 43_200];

/** The smallest of `steps` times a power of ten that is at least `value`. */
export function roundUpToNiceNumber(value: number, steps: readonly number[] = [1, 2, 5]): number {
  const powerOfTen = 10 ** Math.floor(Math.log10(value));
  return (steps.find((step) => step * powerOfTen >= value) ?? 10) * powerOfTen;
}

/** Returns round times within a window, ends included, which divide the window into at most `count` steps. */
export function timeTicks({ from, to }: TimeWindow, count: number): SimTime[] {
  const step = timeStep(Math.max(1, (to - from) / Math.max(1, count)));
  const first = Math.ceil(from / step);
  return Array.from({ length: Math.floor(to / step) - first + 1 }, (_, i) => (first + i) * step);
}

function timeStep(leastUs: number): number {
  const leastS = leastUs / US_PER_S;
  if (leastS <= 10) return roundUpToNiceNumber(leastUs);
  return US_PER_S * (CLOCK_STEPS_S.find((step) => step >= leastS) ?? DAY_S * Math.ceil(leastS / DAY_S));
}

/** Returns multiples of a round step from 0 to `top`, which divide that range into at most `count` steps. */
export function linearTicks(top: number, count: number): number[] {
  const step = roundUpToNiceNumber(top / Math.max(1, count));
  return Array.from({ length: Math.floor(top / step) + 1 }, (_, i) => i * step);
}

/** Like `linearTicks`, but without a tick close to `top`, whose label would extend beyond the plot. However low the plot, one tick is above 0. */
export function innerTicks(top: number, count: number): number[] {
  const step = roundUpToNiceNumber(top / Math.max(1, count));
  const length = Math.ceil(top / step - 0.2);
  return length < 2 ? [0, top / 2] : Array.from({ length }, (_, i) => i * step);
}

/** `low` times powers of ten, up to `high`. Decades are skipped so that there are at most `count` steps. */
export function decadeTicks(low: number, high: number, count: number): number[] {
  // 1000 / 0.1 must count as four decades, whatever the rounding.
  const decades = Math.floor(Math.log10(high / low) + 1e-9);
  const decadesPerTick = Math.max(1, Math.ceil(decades / Math.max(1, count)));
  return Array.from(
    { length: Math.floor(decades / decadesPerTick) + 1 },
    (_, i) => low * 10 ** (i * decadesPerTick),
  );
}

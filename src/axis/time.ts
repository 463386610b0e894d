import { range, tickStep } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { ScaleLinear } from 'd3-scale';
import type { TimeRange } from '../model/range.ts';
import { US_PER_MIN, US_PER_S } from '../model/time.ts';
import type { SimTime } from '../model/time.ts';
import { ROUND_UP } from './values.ts';

/** From this time after an origin on, a tick is labeled in minutes and seconds, as in an incident report's text. */
export const MINUTES_FROM_US = 10 * US_PER_MIN;
const DAY_S = 86_400;
/** Tick steps above ten seconds, in seconds. d3's time scale is for dates: it lacks 2 and 10 minutes, and goes on with weeks and months. */
const CLOCK_STEPS_S = [15, 30, 60, 120, 300, 600, 900, 1_800, 3_600, 7_200, 10_800, 21_600, 43_200];

/** Maps a simulated time to an x, and back with `invert`. */
export type TimeScale = ScaleLinear<number, number>;

export interface TimeTick {
  readonly at: SimTime;
  readonly x: number;
  readonly label: string;
}

/** Spreads a time range over a width. A range counts as at least a microsecond long. */
export function timeScale({ from, to }: TimeRange, { x, w }: { x: number; w: number }): TimeScale {
  return scaleLinear([from, Math.max(to, from + 1)], [x, x + w]);
}

/**
 * Returns the ticks of a time axis, at round times about `spacingPx` or more apart. Their labels have as many decimals as the step needs. With
 * an `origin`, the ticks count from it, as in `T+5 s`.
 */
export function timeTicks(scale: TimeScale, spacingPx: number, origin: SimTime | null = null): TimeTick[] {
  const zero = origin ?? 0;
  const [from = 0, to = 0] = scale.domain().map((at) => at - zero);
  const [left = 0, right = 0] = scale.range();
  const divide = (count: number) => {
    const stepUs = timeStep((to - from) / Math.max(1, count));
    return { stepUs, multiples: range(Math.ceil(from / stepUs), Math.floor(to / stepUs) + 1) };
  };
  const count = (right - left) / spacingPx;
  const spacious = divide(count);
  // Rounding the step up can leave a single tick, from which no scale can be read.
  const { stepUs, multiples } = spacious.multiples.length >= 2 ? spacious : divide(1.6 * count);
  return multiples.map((multiple) => {
    const us = multiple * stepUs;
    return { at: zero + us, x: scale(zero + us), label: labelOf(us, stepUs, origin !== null) };
  });
}

/** Rounds a length of time up to a step between ticks. */
function timeStep(leastUs: number): number {
  const leastS = leastUs / US_PER_S;
  if (leastS <= 10) return Math.max(1, tickStep(0, ROUND_UP * leastUs, 1));
  return US_PER_S * (CLOCK_STEPS_S.find((step) => step >= leastS) ?? DAY_S * Math.ceil(leastS / DAY_S));
}

function labelOf(us: number, stepUs: number, isRelative: boolean): string {
  const length = Math.abs(us);
  const hasMinutes = stepUs % US_PER_MIN === 0 || (isRelative && length >= MINUTES_FROM_US);
  const restUs = hasMinutes ? length % US_PER_MIN : length;
  const decimals = Math.max(0, 7 - String(stepUs).length);
  const label = [
    ...(hasMinutes ? [`${Math.floor(length / US_PER_MIN)} min`] : []),
    ...(hasMinutes && restUs === 0 ? [] : [`${(restUs / US_PER_S).toFixed(decimals)} s`]),
  ].join(' ');
  if (isRelative) return `T${us < 0 ? '−' : '+'}${label}`;
  return us < 0 ? `−${label}` : label;
}

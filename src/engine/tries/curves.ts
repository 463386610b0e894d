import type { SimTime } from '../../model/time.ts';
import { maxIgnoringNulls } from '../figures/age-log.ts';
import type { HealthSample } from '../outcome/health.ts';
import { SAMPLE_INTERVAL_US } from '../run/rates.ts';

const POINTS_MAX = 400;

/** Returns the times of a curve's points: evenly spaced from about `from` to `to`, each at the time of a health sample. */
export function curveTimes(from: SimTime, to: SimTime): SimTime[] {
  const stepUs = Math.max(1, Math.ceil((to - from) / POINTS_MAX / SAMPLE_INTERVAL_US)) * SAMPLE_INTERVAL_US;
  const first = Math.max(1, Math.ceil(from / stepUs));
  return Array.from(
    { length: Math.max(0, Math.floor(to / stepUs) - first + 1) },
    (_, i) => (first + i) * stepUs,
  );
}

/** Downsamples health samples to a curve: each point is the highest value since the previous one of `times`. */
export function curveOf(
  samples: readonly HealthSample[],
  times: readonly SimTime[],
  valueOf: (sample: HealthSample) => number | null,
): (number | null)[] {
  return times.map((to, i) => {
    const from = times[i - 1] ?? to - SAMPLE_INTERVAL_US;
    return maxIgnoringNulls(samples.slice(from / SAMPLE_INTERVAL_US, to / SAMPLE_INTERVAL_US).map(valueOf));
  });
}

import type { SimTime } from '../../model/time.ts';
import { maxIgnoringNulls } from '../figures/age-log.ts';
import type { HealthSample } from '../outcome/health.ts';
import { SAMPLE_INTERVAL_US } from '../run/rates.ts';

const POINTS_MAX = 400;

/** Returns evenly spaced moments of samples, from about `from` up to `to`. */
export function curveTimes(from: SimTime, to: SimTime): SimTime[] {
  const stepUs = Math.max(1, Math.ceil((to - from) / POINTS_MAX / SAMPLE_INTERVAL_US)) * SAMPLE_INTERVAL_US;
  const first = Math.max(1, Math.ceil(from / stepUs));
  return Array.from(
    { length: Math.max(0, Math.floor(to / stepUs) - first + 1) },
    (_, i) => (first + i) * stepUs,
  );
}

/** Returns for each of `times` the highest value of the samples since the time before. */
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

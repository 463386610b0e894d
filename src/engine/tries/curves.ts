import { US_PER_MS, type SimTime } from '../../model/time.ts';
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

/** Returns for each of `times` the highest value, in ms, of the samples since the time before. */
export function curveOf(
  samples: readonly HealthSample[],
  times: readonly SimTime[],
  valueUsOf: (sample: HealthSample) => number | null,
): (number | null)[] {
  return times.map((to, i) => {
    const from = times[i - 1] ?? to - SAMPLE_INTERVAL_US;
    const valueUs = maxIgnoringNulls(
      samples.slice(from / SAMPLE_INTERVAL_US, to / SAMPLE_INTERVAL_US).map(valueUsOf),
    );
    return valueUs === null ? null : valueUs / US_PER_MS;
  });
}

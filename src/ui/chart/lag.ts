import { lagAt } from '../../model/journal.ts';
import type { LagCurve } from '../../model/journal.ts';
import type { SimTime } from '../../model/time.ts';
import type { Sample } from './chart.ts';
import { lagPointsToSamples } from './samples.ts';

/** The number of segments that draw a steadily rising lag, which is a curve on a logarithmic scale. */
const RISE_STEPS = 16;
/** A lag peak more than this many times the lag after it is drawn with a vertical drop, unlike the ordinary sawtooth. */
const LARGE_DROP = 1.5;

/** Returns the lag curve up to `end`: the peaks, and then the age of the newest checkpoint, so that the curve ends at the lag at `end`. */
export function lagSamplesUntil({ points, checkpoint }: LagCurve, end: SimTime): Sample[] {
  const peaks = withDrops(lagPointsToSamples(points.filter(({ at }) => at <= end)));
  if (checkpoint === null) return peaks;
  const from = Math.min(checkpoint.at, end);
  const sampleTimes = Array.from(
    { length: RISE_STEPS + 1 },
    (_, i) => from + (end - from) * (i / RISE_STEPS) ** 2,
  );
  return [...peaks, ...sampleTimes.map((at) => ({ at, value: lagAt(checkpoint, at) }))];
}

function medianStepUs(peaks: readonly Sample[]): number {
  const peakIntervalsUs = peaks.slice(1).map(({ at }, i) => at - (peaks[i]?.at ?? at));
  return peakIntervalsUs.sort((a, b) => a - b)[(peakIntervalsUs.length - 1) >> 1] ?? Infinity;
}

/**
 * Adds a vertical drop after each large lag peak. A checkpoint catches up in an instant, so a slope down to the next peak would show a lag
 * that was already gone.
 */
function withDrops(samples: readonly Sample[]): Sample[] {
  const stepUs = medianStepUs(samples);
  return samples.flatMap((peak, i): Sample | Sample[] => {
    const next = samples[i + 1] ?? peak;
    const overdueUs = Math.max(0, next.at - peak.at - stepUs);
    const value = Math.max(0, next.value - overdueUs);
    return peak.value > LARGE_DROP * value ? [peak, { at: peak.at, value, isCorner: true }] : peak;
  });
}

/** Returns the part of a curve after `from`, starting with a point interpolated at `from`. */
export function samplesFromTime(from: SimTime, samples: readonly Sample[]): Sample[] {
  const laterSamples = samples.filter(({ at }) => at > from);
  const [a, b] = [samples.findLast(({ at }) => at <= from), laterSamples[0]];
  if (a === undefined || b === undefined) return laterSamples;
  return [
    { at: from, value: a.value + ((b.value - a.value) * (from - a.at)) / (b.at - a.at), isCorner: true },
    ...laterSamples,
  ];
}

import { lagAt } from '../../model/journal.ts';
import type { LagCurve } from '../../model/journal.ts';
import type { SimTime } from '../../model/time.ts';
import type { Sample } from './chart.ts';
import { samplesOf } from './samples.ts';

/** A steady rise is a bend on a logarithmic scale. */
const RISE_STEPS = 16;
/** A peak this many times the lag after it is no ordinary tooth of the sawtooth. */
const LARGE_DROP = 1.5;

/** The peaks up to `end`, and then the age of the newest checkpoint, so that the curve ends at the lag of that moment. */
export function lagsUntil({ points, checkpoint }: LagCurve, end: SimTime): Sample[] {
  const peaks = withDrops(samplesOf(points.filter(({ at }) => at <= end)));
  if (checkpoint === null) return peaks;
  const from = Math.min(checkpoint.at, end);
  const moments = Array.from(
    { length: RISE_STEPS + 1 },
    (_, i) => from + (end - from) * (i / RISE_STEPS) ** 2,
  );
  return [...peaks, ...moments.map((at) => ({ at, value: lagAt(checkpoint, at) }))];
}

function medianStepUs(peaks: readonly Sample[]): number {
  const steps = peaks.slice(1).map(({ at }, i) => at - (peaks[i]?.at ?? at));
  return steps.sort((a, b) => a - b)[(steps.length - 1) >> 1] ?? Infinity;
}

/** A checkpoint catches up in an instant. A slope down to the next peak would show a lag that was already gone. */
function withDrops(samples: readonly Sample[]): Sample[] {
  const stepUs = medianStepUs(samples);
  return samples.flatMap((peak, i): Sample | Sample[] => {
    const next = samples[i + 1] ?? peak;
    const overdueUs = Math.max(0, next.at - peak.at - stepUs);
    const value = Math.max(0, next.value - overdueUs);
    return peak.value > LARGE_DROP * value ? [peak, { at: peak.at, value, isCorner: true }] : peak;
  });
}

/** The part of a curve from a moment on, where it begins on the line between its neighbours. */
export function cutAt(from: SimTime, samples: readonly Sample[]): Sample[] {
  const rest = samples.filter(({ at }) => at > from);
  const [a, b] = [samples.findLast(({ at }) => at <= from), rest[0]];
  if (a === undefined || b === undefined) return rest;
  return [
    { at: from, value: a.value + ((b.value - a.value) * (from - a.at)) / (b.at - a.at), isCorner: true },
    ...rest,
  ];
}

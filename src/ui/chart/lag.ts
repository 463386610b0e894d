import { lagAt } from '../../model/journal.ts';
import type { LagCurve } from '../../model/journal.ts';
import type { SimTime } from '../../model/time.ts';
import type { Sample } from './chart.ts';
import { samplesOf } from './samples.ts';

/** A steady rise is a bend on a logarithmic scale. */
const RISE_STEPS = 16;

/** The peaks up to `end`, and from the last of them the rise of a checkpoint that stands still. */
export function lagsUntil({ points, checkpoint }: LagCurve, end: SimTime): Sample[] {
  const peaks = samplesOf(points.filter(({ at }) => at <= end));
  if (checkpoint === null) return peaks;
  const due = checkpoint.at + checkpoint.periodUs;
  const moments =
    end <= due
      ? [end]
      : Array.from({ length: RISE_STEPS + 1 }, (_, i) => due + (end - due) * (i / RISE_STEPS) ** 2);
  return [...peaks, ...moments.map((at) => ({ at, value: lagAt(checkpoint, at) }))];
}

/** The part of a curve from a moment on, where it begins on the line between its neighbours. */
export function cutAt(from: SimTime, samples: readonly Sample[]): Sample[] {
  const rest = samples.filter(({ at }) => at >= from);
  const [a, b] = [samples.findLast(({ at }) => at < from), rest[0]];
  if (a === undefined || b === undefined) return rest;
  return [{ at: from, value: a.value + ((b.value - a.value) * (from - a.at)) / (b.at - a.at) }, ...rest];
}

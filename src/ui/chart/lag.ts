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

import { lagAt } from '../../model/journal.ts';
import type { LagCurve } from '../../model/journal.ts';
import type { Outcome } from '../../model/outcome.ts';
import type { SimTime } from '../../model/time.ts';
import { US_PER_MS } from '../../model/time.ts';
import { TS_ZERO } from '../../model/ts.ts';
import type { Sample } from './chart.ts';
import { samplesOf } from './samples.ts';

/** A steady rise is a bend on a logarithmic scale. */
const RISE_STEPS = 16;

/** The journal's curves, and for each changefeed that still has no checkpoint one that rises from its creation. */
export function lagCurvesOf(lags: readonly LagCurve[], { delivery, atMs }: Outcome): LagCurve[] {
  const starting = delivery.flatMap(({ id, kind, starting: isStarting, lagMs }): LagCurve[] => {
    if (kind !== 'changefeed' || !isStarting || lagMs === null) return [];
    // The journal may be a moment ahead of the frame.
    if (lags.some(({ changefeed, checkpoint }) => changefeed === id && checkpoint !== null)) return [];
    const at = Math.round((atMs - lagMs) * US_PER_MS);
    return [
      { changefeed: id, points: [{ at, us: 0 }], checkpoint: { at, ts: TS_ZERO, ageUs: 0, periodUs: 0 } },
    ];
  });
  return [
    ...lags.filter((curve) => starting.every(({ changefeed }) => changefeed !== curve.changefeed)),
    ...starting,
  ];
}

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

import type { Census, CensusPoint } from '../../../model/census.ts';
import { US_PER_S } from '../../../model/time.ts';
import type { SimTime } from '../../../model/time.ts';
import type { ScenarioDoc } from '../../../scenario/document/document.ts';
import { countOf } from '../../subjects/imported.ts';

/** Each value holds from its moment until the next. The last one is the present. */
export type Curve = readonly (readonly [at: SimTime, value: number])[];

const SPAN_MIN_US = 5 * US_PER_S;
/** The axis grows in jumps of this factor, so that a curve stands still while it is drawn. */
const GROWTH = 1.5;
/** Steps of a clock that read well, in seconds. */
const STEPS_S = [
  1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1_800, 3_600, 7_200, 10_800, 21_600, 43_200, 86_400,
];

/** The two counts up to `now`, and a time axis that has room for the plan and for all that has been computed. */
export function curvesAt(
  doc: ScenarioDoc,
  census: Census,
  points: readonly CensusPoint[],
  now: SimTime,
  newest: SimTime,
): { stopped: Curve; done: Curve; end: SimTime; leastAt: SimTime | null } {
  const { rehearsal, untilUs } = doc;
  const leastAt = rehearsal === undefined ? null : (rehearsal.leastS * US_PER_S) / rehearsal.speedup;
  let end = Math.max(SPAN_MIN_US, GROWTH * (leastAt ?? 0));
  while (end < Math.max(now, newest)) end *= GROWTH;
  const past = points.filter(({ at }) => at < now);
  return {
    stopped: [...past.map(({ at, stopped }) => [at, stopped] as const), [now, countOf(doc, census.stopped)]],
    done: [...past.map(({ at, done }) => [at, done] as const), [now, census.done]],
    end: Math.min(end, untilUs),
    leastAt,
  };
}

/** At most `max` round moments after 0 on a clock that runs `speedup` times as fast, as moments of the run. */
export function ticksOf(end: SimTime, speedup: number, max: number): readonly SimTime[] {
  const spanS = (end * speedup) / US_PER_S;
  const stepS = STEPS_S.find((step) => spanS / step <= max) ?? 86_400 * Math.ceil(spanS / max / 86_400);
  return Array.from({ length: Math.floor(spanS / stepS) }, (_, i) => ((i + 1) * stepS * US_PER_S) / speedup);
}

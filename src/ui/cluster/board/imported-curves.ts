import type { ImportedRegionCounts, OutageProgressPoint } from '../../../model/imported-counts.ts';
import { US_PER_S } from '../../../model/time.ts';
import type { SimTime } from '../../../model/time.ts';
import type { ScenarioDoc } from '../../../scenario/document/document.ts';
import type { Sample } from '../../chart/chart.ts';
import { realRegionCount } from '../../subjects/imported.ts';

/** A step function of time: each value holds until the next sample. The last sample is the current value. */
export type StepCurve = readonly Sample[];

const SPAN_MIN_US = 5 * US_PER_S;
/** The time axis grows in jumps of this factor, so that a growing curve is not rescaled on every frame. */
const AXIS_GROWTH_FACTOR = 1.5;

/**
 * Returns the curves of unavailable Regions and of finished work up to `now`, and an axis end that fits the plan and all computed time, but
 * is not past the scenario's end.
 */
export function outageAndProgressCurves(
  scenario: ScenarioDoc,
  counts: ImportedRegionCounts,
  points: readonly OutageProgressPoint[],
  now: SimTime,
  newest: SimTime,
): { stopped: StepCurve; done: StepCurve; end: SimTime; leastAt: SimTime | null } {
  const { rehearsal, untilUs } = scenario;
  const leastAt = rehearsal === undefined ? null : (rehearsal.leastS * US_PER_S) / rehearsal.speedup;
  let end = Math.max(SPAN_MIN_US, AXIS_GROWTH_FACTOR * (leastAt ?? 0));
  while (end < Math.max(now, newest)) end *= AXIS_GROWTH_FACTOR;
  const pastPoints = points.filter(({ at }) => at < now);
  return {
    stopped: [
      ...pastPoints.map(({ at, stopped }) => ({ at, value: stopped })),
      { at: now, value: realRegionCount(scenario, counts.stopped) },
    ],
    done: [...pastPoints.map(({ at, done }) => ({ at, value: done })), { at: now, value: counts.done }],
    end: Math.min(end, untilUs),
    leastAt,
  };
}

import { sum } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { ProcessId } from '../../../../model/ids.ts';
import { US_PER_S } from '../../../../model/time.ts';
import type { SimTime } from '../../../../model/time.ts';
import type { LabelledRaceHistory } from './labels.ts';

/** The scale of the logarithmic time axis: a gap's weight grows about linearly below this length, and logarithmically above it. */
const LOG_SCALE_UNIT_US = 2_000;

export type TimeToX = (at: SimTime, lane?: ProcessId) => number;

/**
 * Returns the function from time to x. Each step has a column of the same width, so that both 50 ms and 3 s are visible. Inside a column,
 * the gaps between the ends of bars and arrows grow with a mix of their length and its logarithm. If several steps are at one time, each
 * lane uses the column of its own step.
 */
export function columnTimeScale(
  { moments, end, bars, flights }: LabelledRaceHistory,
  left: number,
  steps: readonly number[],
  right: number,
): TimeToX {
  const boundaryTimes = [
    ...new Set([
      end,
      ...bars.flatMap(({ from, to }) => [from, to ?? end]),
      ...flights.flatMap(({ sentAt, at }) => [sentAt, at]),
    ]),
  ].sort((a, b) => a - b);
  const earliestAt = Math.min(moments[0]?.at ?? 0, ...flights.map(({ sentAt }) => sentAt));
  const anchorPoints = [
    { at: earliestAt - Math.max(LOG_SCALE_UNIT_US, (end - earliestAt) / 20), x: left },
    ...moments.map(({ at }, i) => ({ at, x: steps[i] ?? left })),
    { at: end + US_PER_S, x: right },
  ];
  const knots = anchorPoints.flatMap((from, i) => {
    const to = anchorPoints[i + 1];
    if (to === undefined || to.at === from.at) return from;
    const segmentStarts = [from.at, ...boundaryTimes.filter((at) => at > from.at && at < to.at)];
    const weights = segmentStarts.map((at, j) => {
      const gapUs = (segmentStarts[j + 1] ?? to.at) - at;
      return Math.log1p(gapUs / LOG_SCALE_UNIT_US) + (3 * gapUs) / (to.at - from.at);
    });
    const weightBefore = (j: number) => sum(weights.slice(0, j));
    return segmentStarts.map((at, j) => ({
      at,
      x: from.x + ((to.x - from.x) * weightBefore(j)) / weightBefore(segmentStarts.length),
    }));
  });
  const xOf = scaleLinear(
    knots.map(({ at }) => at),
    knots.map(({ x }) => x),
  ).clamp(true);
  // Of several knots at one time, the scale would take the last, but that time begins at the first.
  return (at, lane) =>
    steps[moments.findIndex((moment) => moment.at === at && moment.process === lane)] ??
    knots.find((knot) => knot.at === at)?.x ??
    xOf(at);
}

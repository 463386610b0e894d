import { scaleLinear } from 'd3-scale';
import { lastIndexWhere } from '../base/bisect.ts';
import type { LagPoint } from '../model/journal.ts';
import type { TimeRange } from '../model/range.ts';
import { roundUpToNiceNumber } from '../axis/values.ts';
import { US_PER_MS } from '../model/time.ts';
import type { SimTime } from '../model/time.ts';
import type { LagLines } from '../model/tracks.ts';
import { PAINTS } from './colors.ts';
import type { Pen } from './pen.ts';

/** Without an abnormal lag, the scale is this much higher than the lag, so that a healthy sawtooth stays low. */
const CALM_HEADROOM = 2;

function between(a: LagPoint, b: LagPoint, at: SimTime): LagPoint {
  return { at, us: a.us + ((b.us - a.us) * (at - a.at)) / (b.at - a.at) };
}

/** Returns the parts of a lag's lines within a range. */
function clipLines(lines: LagLines, { from, to }: TimeRange): LagPoint[][] {
  return lines.flatMap((line) => {
    const first = lastIndexWhere(line, ({ at }) => at < from) + 1;
    const end = lastIndexWhere(line, ({ at }) => at <= to) + 1;
    const crossing = (index: number, at: SimTime) => {
      const [a, b] = [line[index - 1], line[index]];
      return a === undefined || b === undefined ? [] : [between(a, b, at)];
    };
    const points = [...crossing(first, from), ...line.slice(first, end), ...crossing(end, to)];
    return points.length === 0 ? [] : [points];
  });
}

/** Returns the lag at a time, after any drop at that time; null if it is unknown. */
export function lagOnLines(lines: LagLines, at: SimTime): number | null {
  return clipLines(lines, { from: at, to: at })[0]?.at(-1)?.us ?? null;
}

export function peakOf(lines: LagLines, range: TimeRange): LagPoint | null {
  let peak: LagPoint | null = null;
  for (const line of clipLines(lines, range))
    for (const point of line) if (point.us > (peak?.us ?? -1)) peak = point;
  return peak;
}

/** Returns the round top of a scale for lags up to `highestUs`. */
export function topOfScale(highestUs: number, isAbnormal: boolean): number {
  const us = Math.max(US_PER_MS, highestUs * (isAbnormal ? 1 : CALM_HEADROOM));
  const unitUs = us > 120_000_000 ? 60_000_000 : 1;
  return unitUs * roundUpToNiceNumber(us / unitUs, [1, 1.2, 1.5, 2, 2.5, 3, 3.5, 4, 5, 6, 7, 8]);
}

/** Returns the scale from a lag to a y, on which 0 is at `base` and `topUs` is `h` higher. A greater lag stays at that height. */
export function lagScale(topUs: number, base: number, h: number): (us: number) => number {
  return scaleLinear([0, topUs], [base, base - h]).clamp(true);
}

/** Draws a lag as an area. The `late` periods get the color of an abnormal lag. */
export function drawLagArea(
  pen: Pen,
  lines: LagLines,
  late: readonly TimeRange[],
  yOf: (us: number) => number,
): void {
  const { range } = pen.sheet;
  const base = yOf(0);
  const outline = (line: readonly LagPoint[]) => {
    const points: number[] = [];
    for (const { at, us } of line) points.push(pen.x(at), yOf(us));
    return points;
  };
  const areaUnder = (points: readonly number[]) => [
    points[0] ?? 0,
    base,
    ...points,
    points.at(-2) ?? 0,
    base,
  ];
  const shown = clipLines(lines, range).map(outline);
  for (const points of shown) {
    pen.line(PAINTS.lag, areaUnder(points));
    pen.explain({ ...PAINTS.lag, text: pen.labels.legend.lag });
  }
  for (const { from, to } of late.filter((period) => pen.shows(period)))
    for (const line of clipLines(lines, { from: Math.max(from, range.from), to: Math.min(to, range.to) })) {
      const area = areaUnder(outline(line));
      pen.line({ color: 'panel' }, area);
      pen.line(PAINTS.late, area);
      pen.explain({ ...PAINTS.late, text: pen.labels.legend.late });
    }
  for (const points of shown) pen.line(PAINTS.lagLine, points);
}

import { least, pairs } from 'd3-array';
import { formatDuration, formatTimeToMs } from '../../model/time.ts';
import { clamp, contains } from '../base/geometry.ts';
import type { Point } from '../base/geometry.ts';
import { say } from '../strings/index.ts';
import type { Plot, Sample, TimeAxis } from './chart.ts';
import { yOfValue } from './plot.ts';
import { lineSegmentsOf } from './samples.ts';
import { xOfTime } from './time-scale.ts';

/** The tooltip text of a measurement, and the point at which the measurement is drawn. */
export interface ChartTooltip extends Point {
  readonly words: string;
}

/**
 * Finds the nearest line or dot with a tooltip within `reachPx` of a point, and reads its nearest measurement. Values between measurements
 * are never made up.
 */
export function chartTooltipAt(
  plots: readonly Plot[],
  axis: TimeAxis,
  point: Point,
  reachPx: number,
): ChartTooltip | null {
  const plot = plots.find(({ box }) => contains(box, point));
  if (plot === undefined) return null;
  const pointOf = ({ at, value }: Sample) => ({ x: xOfTime(axis, at), y: yOfValue(plot, value) });
  const lines = plot.layers.flatMap((layer) => {
    if (!('describe' in layer) || layer.describe === undefined) return [];
    const { describe } = layer;
    const sampleRuns =
      layer.is === 'dots'
        ? layer.samples.map((dot) => [dot])
        : lineSegmentsOf(layer.samples, layer.is === 'line' ? layer.bucketUs : Infinity);
    return sampleRuns.map((samples) => ({
      samples,
      describe,
      distance: distanceToLine(point, samples.map(pointOf)),
    }));
  });
  const line = least(lines, ({ distance }) => distance);
  if (line === undefined || line.distance > reachPx) return null;
  const visibleSamples = line.samples.filter(
    ({ at, isCorner }) => isCorner !== true && at >= axis.window.from,
  );
  const sample = least(visibleSamples, (each) => distanceBetween(point, pointOf(each)));
  return sample === undefined ? null : { ...pointOf(sample), words: line.describe(sample) };
}

function distanceToLine(point: Point, corners: readonly Point[]): number {
  const toSegment = (a: Point, b: Point) => {
    const [dx, dy] = [b.x - a.x, b.y - a.y];
    const segmentFraction = clamp(
      ((point.x - a.x) * dx + (point.y - a.y) * dy) / (dx * dx + dy * dy || 1),
      0,
      1,
    );
    return distanceBetween(point, { x: a.x + segmentFraction * dx, y: a.y + segmentFraction * dy });
  };
  // Repeat the first point, so that a line of a single point also has a segment to measure the distance to.
  return Math.min(...pairs([...corners.slice(0, 1), ...corners], toSegment));
}

function distanceBetween(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y);
}

/** Returns a tooltip formatter for the line called `name`: a sample's value, with its time below. */
export function tooltipFormatter(name: string, format: (value: number) => string = formatDuration) {
  return ({ at, value }: Sample) =>
    `${say.range.reading(name, format(value))}\n${say.latency.at(formatTimeToMs(at))}`;
}

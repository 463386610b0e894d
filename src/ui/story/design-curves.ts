import { must } from '../../base/assert.ts';
import type { ChartLineId, SeriesWindow } from '../../model/series.ts';
import type { SimTime } from '../../model/time.ts';
import type { Rect } from '../base/geometry.ts';
import type { PlotLayer, Sample, TimeAxis, ValueAxis } from '../chart/chart.ts';
import type { EaseTowardsTarget } from '../chart/easing.ts';
import { yOfValue } from '../chart/plot.ts';
import { linearScale } from '../chart/scales.ts';
import type { Shape } from '../chart/shapes.ts';
import { playheadValueShapes } from '../chart/annotations.ts';
import { linearTicks, roundUpToNiceNumber } from '../../axis/values.ts';
import type { PaintContext } from '../stage/render-state.ts';
import { highestValueOf } from './optional-curves.ts';

/** Helpers shared by the plots of all designs: a curve for each compared run, with its current value beside the playhead. */

export interface DesignMetricCurve {
  readonly samples: readonly Sample[];
  /** Samples further apart than this are not joined by the line. */
  readonly gapUs?: number;
  readonly colour: string;
  /** The value and caption shown at the end of the curve; null for none. */
  readonly figure: { readonly words: string; readonly meaning: string } | null;
  readonly isFilled: boolean;
  readonly describe: (sample: Sample) => string;
}

/**
 * Returns a series' samples from just before `from` up to `now`, multiplied by `factor`. Each is at the start of its bucket, where it was
 * sampled.
 */
export function seriesSamples(
  series: SeriesWindow | null,
  id: ChartLineId,
  from: SimTime,
  now: SimTime,
  factor: number,
): Sample[] {
  if (series === null) return [];
  return Array.from(series.values[id] ?? []).flatMap((value, i) => {
    const at = must(series.t[i], 'the start of a bucket');
    return at < from - series.bucketUs || at > now || Number.isNaN(value)
      ? []
      : { at, value: value * factor };
  });
}

/** Returns a value axis from 0 to a round value above all curves and above `least`. */
export function valueAxisFor(
  { layout, colours }: PaintContext,
  box: Rect,
  curves: readonly DesignMetricCurve[],
  { least, label }: { readonly least: number; readonly label: (value: number) => string },
  ease: EaseTowardsTarget,
): ValueAxis {
  const targetAxisTop = roundUpToNiceNumber(
    Math.max(least, highestValueOf(curves)) * 1.15,
    [1, 1.5, 2, 3, 4, 6, 8],
  );
  const axisTop = ease('design', targetAxisTop);
  const ticks = (count: number) => {
    const tickValues = linearTicks(targetAxisTop, count).filter((value) => value > 0 && value < axisTop);
    return tickValues.length > 0 ? tickValues : [targetAxisTop / 2];
  };
  return {
    box,
    scale: { ...linearScale(axisTop), ticks },
    grid: { tickPx: layout.isCompact ? 22 : 38, label, halo: colours.paper },
  };
}

export function curveLayers(curves: readonly DesignMetricCurve[]): PlotLayer[] {
  return curves
    .toReversed()
    .flatMap(({ samples, gapUs = Infinity, colour, isFilled, describe }): PlotLayer[] => [
      ...piecesOf(samples, gapUs).flatMap((piece): PlotLayer[] => [
        ...(isFilled ? [{ is: 'area', samples: piece, base: 0, colour, opacity: 0.14 } as const] : []),
        { is: 'curve', samples: piece, colour, width: 2, describe },
      ]),
      { is: 'dots', samples: samples.slice(-1), radius: 3.5, colour },
    ]);
}

function piecesOf(samples: readonly Sample[], gapUs: number): Sample[][] {
  const startIndexes = samples.flatMap(({ at }, i) => {
    const previousSample = samples[i - 1];
    return previousSample === undefined || at - previousSample.at > gapUs ? i : [];
  });
  return startIndexes.map((start, i) => samples.slice(start, startIndexes[i + 1]));
}

/** Places the curves' current values, as many as fit, each at the end of its curve or as near as the other values allow. */
export function curveEndLabels(
  context: PaintContext,
  axis: TimeAxis,
  values: ValueAxis,
  curves: readonly DesignMetricCurve[],
): Shape[] {
  const figures = curves
    .flatMap(({ samples, figure, colour }) => {
      const last = samples.at(-1);
      return figure === null || last === undefined
        ? []
        : { words: figure.words, captions: [figure.meaning], colour, y: yOfValue(values, last.value) - 4 };
    })
    .sort((a, b) => a.y - b.y);
  return playheadValueShapes(context, axis, values, figures);
}

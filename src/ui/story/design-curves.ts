import { must } from '../../base/assert.ts';
import type { ChartLineId, SeriesWindow } from '../../model/series.ts';
import type { SimTime } from '../../model/time.ts';
import { clamp } from '../base/geometry.ts';
import type { Rect } from '../base/geometry.ts';
import { penTextWidth } from '../base/pen.ts';
import type { PlotLayer, Sample, TimeAxis, ValueAxis } from '../chart/chart.ts';
import type { EaseTowardsTarget } from '../chart/easing.ts';
import { yOfValue } from '../chart/plot.ts';
import { linearScale } from '../chart/scales.ts';
import { text } from '../chart/shapes.ts';
import type { Shape } from '../chart/shapes.ts';
import { playheadValueShapes } from '../chart/annotations.ts';
import { linearTicks, roundUpToNiceNumber } from '../chart/ticks.ts';
import { chartTitleOffset } from '../stage/layout.ts';
import { hasRangeButtonsBesideTitle } from '../stage/render-state.ts';
import type { PaintContext } from '../stage/render-state.ts';
import { highestValueOf } from './optional-curves.ts';

/** Helpers shared by the plots of all designs: a curve for each compared run, with its current value beside the playhead. */

/** The width reserved for the chart's title, in pixels. */
const TITLE_WIDTH_PX = 150;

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
  const { box } = values;
  const rowH = context.layout.isCompact ? 15 : Math.max(32, 42 * context.unit);
  const placedFigures = curves
    .flatMap(({ samples, figure, colour }) => {
      const last = samples.at(-1);
      return figure === null || last === undefined
        ? []
        : { ...figure, colour, y: yOfValue(values, last.value) - 4 };
    })
    .sort((a, b) => a.y - b.y)
    .slice(0, Math.max(1, Math.floor(box.h / rowH)));
  const minLabelY = box.y + (values.padding?.top ?? 0) + rowH / 3;
  let previousLabelY = -Infinity;
  return placedFigures.flatMap(({ words, meaning, colour, y }, i) => {
    const maxLabelY = box.y + box.h - rowH * (placedFigures.length - i - 0.3);
    previousLabelY = clamp(Math.max(y, previousLabelY + rowH), minLabelY, Math.max(minLabelY, maxLabelY));
    return playheadValueShapes(context, axis, previousLabelY, words, meaning, colour);
  });
}

/** Returns a note right of the chart's title that explains the plotted metric, if there is room. */
export function legendNote(context: PaintContext, box: Rect, words: string): Shape[] {
  const { layout, colours, unit } = context;
  const textStyle = { colour: colours.ink2, size: 12, align: 'right', halo: colours.paper } as const;
  const fitsInWidth = penTextWidth(context, words, textStyle) <= box.w - TITLE_WIDTH_PX * Math.max(0.9, unit);
  if (layout.isStacked || !fitsInWidth || hasRangeButtonsBesideTitle(context)) return [];
  return [text(words, box.x + box.w, box.y - chartTitleOffset(layout) + 2, textStyle)];
}

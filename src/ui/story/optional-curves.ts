import type { ChartLineId, SeriesWindow } from '../../model/series.ts';
import type { SimTime } from '../../model/time.ts';
import { formatDuration, US_PER_MS } from '../../model/time.ts';
import type { Rect } from '../base/geometry.ts';
import type { PlotLayer, Sample } from '../chart/chart.ts';
import type { OptionalCurve } from '../chart/series-style.ts';
import { optionalCurves } from '../chart/series-style.ts';
import { measuredSamples } from '../chart/series.ts';
import type { Shape } from '../chart/shapes.ts';
import { text } from '../chart/shapes.ts';
import { formatTimeRange } from '../narration/range-table.ts';
import type { PaintContext } from '../stage/render-state.ts';
import type { UiState } from '../state/store.ts';
import { say } from '../strings/index.ts';

function variantSeriesOf({ variant }: UiState): SeriesWindow | null {
  return variant?.stage === 'done' ? variant.sides.b.series : null;
}

/** True if the chart also draws the run without the user's action. A run with another setting replaces that curve, as both are dashed. */
export function drawsRunWithoutClick({ state, narrative }: PaintContext): boolean {
  return narrative.compares && variantSeriesOf(state) === null;
}

/**
 * Returns the optional curves that are switched on for one plot. A variant run is compared by its p99 write latency, so that curve is added
 * too.
 */
function enabledOptionalCurves(
  { state, colours }: PaintContext,
  plot: OptionalCurve['plot'],
): OptionalCurve[] {
  const { series, seriesOn } = state;
  const variant = variantSeriesOf(state);
  if (seriesOn.length === 0 && variant === null) return [];
  const isOn = (id: ChartLineId) => seriesOn.includes(id) || (variant !== null && id === 'write-p99');
  return optionalCurves(series, colours).filter((curve) => curve.plot === plot && isOn(curve.id));
}

/**
 * Returns the lines of a plot's optional curves up to the playhead, with those of a variant run dashed. The lag plot also gets the
 * variant's checkpoint lag.
 */
export function optionalCurveLayers(
  context: PaintContext,
  plot: OptionalCurve['plot'],
  from: SimTime,
): Extract<PlotLayer, { is: 'line' }>[] {
  const { state, colours, now } = context;
  const [{ series }, variant] = [state, variantSeriesOf(state)];
  const lineOf = (of: SeriesWindow, { id, name, stroke }: Omit<OptionalCurve, 'plot'>) => ({
    is: 'line' as const,
    ...stroke,
    // The tooltip names the point's interval, because a bucket is short and may hold only a single write.
    describe: ({ at, value }: Sample) =>
      `${say.range.reading(name, formatDuration(value))}\n${formatTimeRange({ from: at - of.bucketUs / 2, to: at + of.bucketUs / 2 })}`,
    bucketUs: of.bucketUs,
    samples: measuredSamples(of, id).flatMap(({ at, value }) =>
      at > from - of.bucketUs && at <= now ? [{ at, value: value * US_PER_MS }] : [],
    ),
  });
  const curves = enabledOptionalCurves(context, plot);
  const ownRunLines = series === null ? [] : curves.map((curve) => lineOf(series, curve));
  if (variant === null) return ownRunLines;
  const lag =
    plot === 'lag'
      ? [
          {
            id: 'checkpoint-lag',
            name: say.series['checkpoint-lag'],
            stroke: { colour: colours.deep },
          } as const,
        ]
      : [];
  return [
    ...ownRunLines,
    ...[...curves, ...lag].map(({ id, name, stroke }) =>
      lineOf(variant, {
        id,
        name: say.range.otherRun(name),
        stroke: { ...stroke, width: 2, dashes: [5, 4] },
      }),
    ),
  ];
}

/** Returns the highest value in the layers, which the plot's scale must reach. */
export function highestValueOf(layers: readonly { readonly samples: readonly Sample[] }[]): number {
  return layers.reduce(
    (top, { samples }) => samples.reduce((most, { value }) => Math.max(most, value), top),
    0,
  );
}

/** Returns the legend of the optional curves: their names in their colours, stacked from `y` down, as many as fit. */
export function addedCurvesLegend(
  context: PaintContext,
  plot: OptionalCurve['plot'],
  box: Rect,
  y: number,
): Shape[] {
  const { colours, state } = context;
  const names = enabledOptionalCurves(context, plot).map(({ name, stroke }) => ({
    name,
    colour: stroke.colour,
  }));
  if (plot === 'latency' && variantSeriesOf(state) !== null)
    names.push({ name: say.latency.variant, colour: colours.ink2 });
  return names.flatMap(({ name, colour }, i) =>
    y + 13 * i > box.y + box.h - 24
      ? []
      : [text(name, box.x + 8, y + 13 * i, { colour, size: 11, weight: 600, halo: colours.panel })],
  );
}

import { must } from '../../base/assert.ts';
import type { SeriesId, SeriesWindow } from '../../model/series.ts';
import { formatDuration, US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { Rect } from '../base/geometry.ts';
import type { Plot, PlotLayer, TimeAxis } from '../chart/chart.ts';
import type { EaseTowardsTarget } from '../chart/easing.ts';
import { lagSamplesUntil } from '../chart/lag.ts';
import { comparisonLineStyle } from '../chart/latency.ts';
import { tooltipFormatter } from '../chart/tooltip.ts';
import { text } from '../chart/shapes.ts';
import type { Shape, TextShape } from '../chart/shapes.ts';
import { eventMarkLayers } from '../chart/annotations.ts';
import { comparisonSideName } from '../narration/design-table.ts';
import type { ChartId } from '../stage/layout.ts';
import { lagCurveOf } from '../stage/render-state.ts';
import type { PaintContext } from '../stage/render-state.ts';
import { currentBaselineComparison } from '../state/baseline.ts';
import { bytes, seconds, secondsWithTenths } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import { comparisonSidesOf } from '../subjects/design-comparison.ts';
import type { ComparisonSide } from '../subjects/design-comparison.ts';
import { legendNote, textBoxOf } from './chart-notes.ts';
import { seriesSamples, curveEndLabels, curveLayers, valueAxisFor } from './design-curves.ts';
import type { DesignMetricCurve } from './design-curves.ts';
import { drawsRunWithoutClick } from './optional-curves.ts';
import type { FigureId } from '../../model/figure-table.ts';
import type { SimTime } from '../../model/time.ts';

type Chart = Exclude<ChartId, 'latency' | 'view-age'>;

interface Quantity {
  readonly column: SeriesId;
  /** The factor from the column's unit to the unit that `format` takes. */
  readonly factor: number;
  /** The id of the metric that supplies the current value shown beside the playhead. If absent, the newest sample is used. */
  readonly present?: FigureId;
  readonly least: number;
  readonly label: (value: number) => string;
  readonly format: (value: number) => string;
  /** Formats a value for the tooltip. */
  readonly exact: (value: number) => string;
}

/** The height reserved above the curves on a phone, where the title and the baseline's name are inside the panel. */
const TITLE_LINE_PX = 19;

/**
 * The curve of bytes per write is drawn across gaps up to this long, or two buckets if that is longer. That metric is measured over a
 * second, and is meaningless once no write was answered for that long.
 */
const BRIDGED_GAP_US = US_PER_S;

const AGE_QUANTITY = {
  factor: US_PER_MS,
  least: US_PER_S,
  label: seconds,
  format: secondsWithTenths,
  exact: formatDuration,
};
const QUANTITIES: Readonly<Record<Chart, Quantity>> = {
  lag: { column: 'checkpoint-lag', present: 'lagMs', ...AGE_QUANTITY },
  rpo: { column: 'data-at-risk', present: 'atRiskMs', ...AGE_QUANTITY },
  'cross-zone-traffic': {
    column: 'cross-zone-bytes',
    factor: 1,
    least: 500,
    label: (size) => bytes(size).replace('.0', ''),
    format: bytes,
    exact: (size) => say.range.perWrite(bytes(size)),
  },
};

/** Plots a design's main metric for its own run, and in grey for its baseline run. */
export function designMetricPlot(
  context: PaintContext,
  axis: TimeAxis,
  chart: Chart,
  ease: EaseTowardsTarget,
): Plot {
  const { state, colours, layout, now } = context;
  const quantity = QUANTITIES[chart];
  const comparison = currentBaselineComparison(state);
  const [ownSide, baseline] = comparison === null ? [] : comparisonSidesOf(comparison);
  const curve = (side: ComparisonSide | undefined, isOwn: boolean): DesignMetricCurve => {
    const series = isOwn ? state.series : (comparison?.baseline?.series ?? null);
    const { samples, gapUs, value } = lineOf(quantity, series, side, axis.window.from, now);
    const sideName = side === undefined || baseline === undefined ? '' : comparisonSideName(side, 'short');
    return {
      samples,
      gapUs,
      colour: isOwn ? colours.deep : colours.ink3,
      figure: value === null ? null : { words: quantity.format(value), meaning: sideName },
      isFilled: isOwn,
      describe: tooltipFormatter(sideName || say.designs.charts[chart].title, quantity.exact),
    };
  };
  const curves = [curve(ownSide, true), ...(baseline === undefined ? [] : [curve(baseline, false)])];
  const box = must(layout.panels[0], 'the panel of a design');
  const padding = { top: layout.isStacked ? TITLE_LINE_PX : 0, bottom: 0 };
  const values = { ...valueAxisFor(context, box, curves, quantity, ease), padding };
  const endLabels = curveEndLabels(context, axis, values, curves);
  nameBaseline(context, endLabels, curves[1]);
  return {
    ...values,
    hasPanel: true,
    layers: [
      ...eventMarkLayers(context, axis),
      ...curveLayers(curves),
      ...(chart === 'cross-zone-traffic' ? leaderMoveLabels(context, axis) : []),
      ...(baseline === undefined ? withoutClick(context, chart) : []),
    ],
    notes: [
      ...legendNote(context, box, say.designs.charts[chart].key),
      ...(layout.isStacked && baseline !== undefined ? [baselineNote(context, box, baseline)] : []),
      ...endLabels,
    ],
  };
}

/** Labels the leader transfers before the action being narrated. They explain steps in the curve of cross-zone traffic. */
function leaderMoveLabels(
  { state: { commands, episode, marks }, colours, now }: PaintContext,
  axis: TimeAxis,
): PlotLayer[] {
  const textStyle = { colour: colours.ink2, size: 12, halo: colours.panel };
  return marks.toReversed().flatMap(({ at, kind, command: index }): PlotLayer | [] => {
    const command = commands[index ?? -1];
    const isEarlier = at >= axis.window.from && at <= now && at < (episode?.from ?? 0);
    if (command?.do !== 'transferLeader' || kind === 'refused' || !isEarlier) return [];
    const words = say.designs.leaderMoved(command.store);
    return { is: 'label', sample: { at, value: 0 }, offset: { x: 4, y: -10 }, words, ...textStyle };
  });
}

/** Registers the box of the value at the end of the baseline's curve, so that a lesson can point at it. */
function nameBaseline(
  context: PaintContext,
  notes: readonly Shape[],
  baseline: DesignMetricCurve | undefined,
): void {
  const { words, meaning } = baseline?.figure ?? {};
  // Find the baseline's value label by colour as well as text, since the main run's label can have the same text.
  const isOfBaseline = (note: TextShape) =>
    note.words === meaning || (note.words === words && note.colour === baseline?.colour);
  const [top, bottom = top] = notes.flatMap((note) =>
    note.is === 'text' && isOfBaseline(note) ? textBoxOf(context, note) : [],
  );
  if (top !== undefined && bottom !== undefined)
    context.parts.push([
      'chart:baseline',
      { ...top, w: Math.max(top.w, bottom.w), h: bottom.y + bottom.h - top.y },
    ]);
}

/** Returns the samples of one compared run up to the playhead, and the value to show at their end. */
function lineOf(
  quantity: Quantity,
  series: SeriesWindow | null,
  side: ComparisonSide | undefined,
  from: SimTime,
  now: SimTime,
) {
  const measuredSamples = seriesSamples(series, quantity.column, from, now, quantity.factor);
  if (quantity.present === undefined || side === undefined) {
    const gapUs = Math.max(BRIDGED_GAP_US, 2 * (series?.bucketUs ?? 0));
    return {
      samples: measuredSamples,
      gapUs,
      value: measuredSamples.findLast(({ at }) => now - at <= gapUs)?.value ?? null,
    };
  }
  const figure = side.figures[quantity.present];
  if (figure === null) return { samples: measuredSamples, gapUs: Infinity, value: null };
  const value = figure * quantity.factor;
  // Keep showing the data that a disaster lost, even after the disaster has scrolled off the chart.
  const heldSamples = side.frame.recovery === null ? [] : [{ at: measuredSamples.at(-1)?.at ?? from, value }];
  return { samples: [...measuredSamples, ...heldSamples, { at: now, value }], gapUs: Infinity, value };
}

/** Names the baseline inside the plot on a phone, which has no room for a name below each value, nor for the table. */
function baselineNote({ colours }: PaintContext, box: Rect, baseline: ComparisonSide): Shape {
  const textStyle = { colour: colours.ink2, size: 12, align: 'right', halo: colours.panel } as const;
  return text(
    say.designs.grey(comparisonSideName(baseline, 'inSentence')),
    box.x + box.w - 8,
    box.y + 12,
    textStyle,
  );
}

function withoutClick(context: PaintContext, chart: Chart): PlotLayer[] {
  const { state, colours, changefeed } = context;
  const { experiment, episode } = state;
  if (chart !== 'lag' || !drawsRunWithoutClick(context) || experiment === null || episode === null) return [];
  const curve = lagCurveOf(experiment.without.lags, changefeed);
  const samples =
    curve === undefined
      ? []
      : lagSamplesUntil(curve, experiment.without.to).filter(({ at }) => at >= episode.from);
  const describe = tooltipFormatter(say.range.otherRun(say.story.chart.lag));
  return [{ is: 'curve', samples, ...comparisonLineStyle(colours), opacity: 0.55, describe }];
}

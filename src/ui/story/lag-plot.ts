import { must } from '../../base/assert.ts';
import { lagAt } from '../../model/journal.ts';
import type { LagCurve } from '../../model/journal.ts';
import type { SimTime } from '../../model/time.ts';
import type { Rect } from '../base/geometry.ts';
import {
  changefeedDeliveryOf,
  awaitsFirstCheckpoint,
  changefeedLagUs,
  lacksNoTransaction,
  missingOrLostLabel,
} from '../base/lookup.ts';
import type { Plot, PlotLayer, Sample, TimeAxis, ValueAxis } from '../chart/chart.ts';
import { samplesFromTime, lagSamplesUntil } from '../chart/lag.ts';
import { comparisonLineStyle } from '../chart/latency.ts';
import { yOfValue } from '../chart/plot.ts';
import { tooltipFormatter } from '../chart/tooltip.ts';
import type { Scale } from '../chart/scales.ts';
import { text } from '../chart/shapes.ts';
import type { Shape } from '../chart/shapes.ts';
import { xOfTime } from '../chart/time-scale.ts';
import { effectOnMetric, isEffectForTheWorse } from '../narration/effect.ts';
import { lagCurveOf, highlightedWorstLagUs } from '../stage/render-state.ts';
import type { PaintContext } from '../stage/render-state.ts';
import { briefDuration, seconds, secondsWithTenths } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import { drawsRunWithoutClick, addedCurvesLegend, optionalCurveLayers } from './optional-curves.ts';
import { playheadValueShapes, eventMarkLayers } from '../chart/annotations.ts';

/** During playback, checkpoint steps up to this fraction of the lag do not move the lag's label, which would only jitter. */
const SMALL_TEETH = 0.2;

export function changefeedLagCurves({ state }: PaintContext): readonly LagCurve[] {
  return state.journal?.lags ?? [];
}

export function worstLagIn(curve: LagCurve | undefined, from: SimTime, now: SimTime): number {
  const currentLagUs = curve === undefined || curve.checkpoint === null ? 0 : lagAt(curve.checkpoint, now);
  return Math.max(currentLagUs, ...(curve?.points ?? []).flatMap(({ at, us }) => (at >= from ? [us] : [])));
}

/** Plots the changefeed's lag: the higher the curve, the further behind. */
export function lagPlot(context: PaintContext, axis: TimeAxis, box: Rect, scale: Scale): Plot {
  const { colours, changefeed, layout, unit } = context;
  const words = say.story.chart;
  const grid = { tickPx: layout.isCompact ? 24 : 34, label: seconds, halo: colours.paper };
  const values = { box, scale, grid };
  const curve = lagCurveOf(changefeedLagCurves(context), changefeed);
  // In a short plot the title goes into the half that the curve leaves free.
  const titleAt = axis.window.from + (axis.window.to - axis.window.from) / 8;
  const drawnSamples = curve === undefined ? [] : lagSamplesUntil(curve, context.now);
  const lagNearTitleUs = samplesFromTime(titleAt, drawnSamples)[0]?.value ?? 0;
  const isAtTop = !layout.isStacked || yOfValue(values, lagNearTitleUs) > box.y + box.h / 2;
  const titleY = isAtTop ? box.y + Math.max(10, 16 * unit) : box.y + box.h - 10;
  const title = text(words.lag, box.x + (layout.isCompact ? 6 : 10), titleY, {
    colour: colours.deep,
    size: layout.isStacked ? 12 : 15,
    weight: 600,
    halo: colours.panel,
  });
  return {
    ...values,
    hasPanel: true,
    layers: [
      ...eventMarkLayers(context, axis),
      ...(curve === undefined ? [] : curveLayers(context, axis, values, curve)),
      ...optionalCurveLayers(context, 'lag', axis.window.from),
    ],
    notes: [
      title,
      ...addedCurvesLegend(context, 'lag', box, isAtTop ? titleY + 16 : box.y + 10),
      ...lagLabel(context, axis, values, curve),
    ],
  };
}

function curveLayers(context: PaintContext, axis: TimeAxis, values: ValueAxis, curve: LagCurve): PlotLayer[] {
  const { colours, now } = context;
  const samples = lagSamplesUntil(curve, now);
  if (samples.length === 0) return [];
  const others = changefeedLagCurves(context).filter((other) => other.changefeed !== curve.changefeed);
  const deep = { is: 'curve', colour: colours.deep } as const;
  return [
    { is: 'area', samples, base: 0, colour: colours.waterBottom },
    ...twinLayers(context, axis, samples),
    ...others.map((other) => ({
      ...deep,
      samples: lagSamplesUntil(other, now),
      width: 0.7,
      describe: tooltipFormatter(other.changefeed),
    })),
    {
      ...deep,
      samples,
      width: 2,
      describe: tooltipFormatter(others.length > 0 ? curve.changefeed : say.story.chart.lag),
    },
    ...worstLayers(context, values, samples),
  ];
}

/** Draws the lag of the run without the user's action, and shades the lag that the action has added. */
function twinLayers(context: PaintContext, axis: TimeAxis, own: readonly Sample[]): PlotLayer[] {
  const { state, colours, changefeed } = context;
  const { experiment, episode } = state;
  if (!drawsRunWithoutClick(context) || experiment === null || episode === null) return [];
  const { without } = experiment;
  const curve = lagCurveOf(without.lags, changefeed);
  if (curve === undefined) return [];
  const samples = samplesFromTime(episode.from, lagSamplesUntil(curve, without.to));
  const dashedLine: PlotLayer = {
    is: 'curve',
    samples,
    ...comparisonLineStyle(colours),
    opacity: 0.55,
    describe: tooltipFormatter(say.range.otherRun(say.story.chart.lag)),
  };
  if (!isEffectForTheWorse(effectOnMetric(experiment, 'lag', changefeed))) return [dashedLine];
  // Allow one pixel of slack: the run without the action may end slightly before the playhead.
  const right = xOfTime(axis, without.to) + 1;
  const baseSamples = samplesFromTime(episode.from, own).filter(({ at }) => xOfTime(axis, at) <= right);
  return [{ is: 'area', samples, base: baseSamples, colour: colours.accent, opacity: 0.16 }, dashedLine];
}

/** Marks the worst lag since the user's action, once the curve has recovered from it. */
function worstLayers(context: PaintContext, values: ValueAxis, samples: readonly Sample[]): PlotLayer[] {
  const { colours, state } = context;
  const worstLagUs = highlightedWorstLagUs(context);
  if (worstLagUs === null) return [];
  const from = state.episode?.from ?? 0;
  const sample = samples.reduce((a, b) => (a.at <= from || b.value > a.value ? b : a));
  const y = yOfValue(values, sample.value);
  if (y > yOfValue(values, must(samples.at(-1), 'the end of the curve').value) - 10) return [];
  const offset = { x: -8, y: -8 };
  const textStyle = { colour: colours.accent, weight: 600, align: 'right', halo: colours.panel } as const;
  return [
    { is: 'dots', samples: [sample], radius: 3.5, colour: colours.accent },
    { is: 'label', sample, offset, words: secondsWithTenths(worstLagUs), ...textStyle },
  ];
}

/** Returns the label beside the playhead: the current lag, or how much a disaster has lost. */
function lagLabel(
  context: PaintContext,
  axis: TimeAxis,
  values: ValueAxis,
  curve: LagCurve | undefined,
): Shape[] {
  const { colours, frame, now, changefeed, state } = context;
  const { box } = values;
  const words = say.story.chart;
  const figureAt = (y: number, figure: string, caption: string, colour: string) =>
    playheadValueShapes(context, axis, values, [{ y: y - 4, words: figure, captions: [caption], colour }]);
  const currentLagUs = context.lagUs ?? changefeedLagUs(frame, changefeed);
  if (currentLagUs !== null && curve !== undefined && curve.checkpoint !== null) {
    const ageUs = lagAt(curve.checkpoint, now);
    const end = { x: xOfTime(axis, now), y: yOfValue(values, ageUs) };
    const peakUs = curve.points.at(-1)?.us ?? 0;
    const isSteady = state.playing && curve.checkpoint.ageUs > (1 - SMALL_TEETH) * peakUs;
    const shownLagUs = isSteady ? Math.max(ageUs, peakUs) : ageUs;
    const captionText = awaitsFirstCheckpoint(changefeedDeliveryOf(frame, changefeed))
      ? say.story.stage.starting
      : words.behind;
    return [
      { is: 'circles', points: [end], radius: 4, colour: colours.deep },
      ...figureAt(yOfValue(values, shownLagUs), secondsWithTenths(currentLagUs), captionText, colours.deep),
    ];
  }
  if (frame.recovery === null || lacksNoTransaction(frame)) return [];
  const rpoText = briefDuration(frame.recovery.rpoMs * 1_000);
  return figureAt(box.y + box.h / 2, rpoText, words[missingOrLostLabel(frame.recovery)], colours.accent);
}

import { haveSameRoot } from '../../model/cause.ts';
import type { Disruption } from '../../model/disruption.ts';
import type { LagSampleRef } from '../../model/waterfall.ts';
import { clamp, inflateRect, overlaps, rect } from '../base/geometry.ts';
import type { Rect } from '../base/geometry.ts';
import { truncateToWidth, penTextWidth } from '../base/pen.ts';
import { slideInto, type PlacedLabel } from '../base/place-labels.ts';
import type { Plot, Sample, TimeAxis } from '../chart/chart.ts';
import { samplesFromTime } from '../chart/lag.ts';
import { yOfValue } from '../chart/plot.ts';
import { roundedPanelShape, text } from '../chart/shapes.ts';
import type { Shape } from '../chart/shapes.ts';
import { xOfTime } from '../chart/time-scale.ts';
import type { PaintContext } from '../stage/render-state.ts';
import { say } from '../strings/index.ts';
import { appliesInWindow, disruptionsOnPlot, disruptionCauseLabels } from './disruption-labels.ts';
import type { DisruptionCauseLabel, PlotMetric } from './disruption-labels.ts';

const ROW_PX = 15;
const PADDING_PX = 3;
/** A label keeps this far from the middle of a dot. */
const DOT_PX = 2;
const PEAK_REACH_PX = 12;
const CURVE_STEP_PX = 4;

/** A clickable area of the chart that opens the waterfall of a lag spike. */
export interface LagSpikeHitArea {
  readonly box: Rect;
  readonly lag: LagSampleRef;
}

type Placed = PlacedLabel & Pick<DisruptionCauseLabel, 'cost'>;

/** Labels outages and lag spikes with their causes, as far as the labels fit without covering a request. */
export function placeDisruptionLabels(context: PaintContext, axis: TimeAxis, plots: readonly Plot[]) {
  const { colours, state, frame, now, placer } = context;
  const textStyle = { colour: colours.accent, size: 12.5, weight: 600 };
  const [placedLabels, dots, spots]: [Placed[], Shape[], LagSpikeHitArea[]] = [[], [], []];
  for (const [place, plot] of plots.entries()) {
    const quantity = quantityOf(context, plot);
    const disruptions = (
      quantity === null ? [] : disruptionsOnPlot(quantity, place, state, frame, now)
    ).filter(({ from, to }) => to > axis.window.from && from < axis.window.to);
    const labels = disruptionCauseLabels(disruptions, frame, state.commands);
    if (labels.length === 0) continue;
    const isOfRequests = quantity === 'latency' || quantity === 'reads';
    const avoids = (isOfRequests ? requestSamplesOf(plot) : samplesAlongCurves(plot, axis)).map(
      ({ at, value }) => inflateRect(rect(xOfTime(axis, at), yOfValue(plot, value), 0, 0), DOT_PX),
    );
    const placeLabel = (label: DisruptionCauseLabel): Placed[] => {
      const { cost, from } = label;
      const words = truncateToWidth(context, wordsOf(label, context), plot.box.w - 4 * PADDING_PX, textStyle);
      const w = penTextWidth(context, words, textStyle) + 2 * PADDING_PX;
      const bounds = inflateRect(roomOf(cost, disruptions, plot.box, axis), -2);
      const [start, end] = [xOfTime(axis, from) + 2, xOfTime(axis, Math.min(cost.to, now))];
      const ys = Array.from({ length: (bounds.h + 2) / ROW_PX }, (_, row) => bounds.y + row * ROW_PX);
      const boxesAt = (...xs: number[]) =>
        ys.flatMap((y) => xs.map((x) => slideInto(rect(x, y, w, ROW_PX - 1), bounds)));
      // A label starts where its cause starts, or ends where its outage or spike ends. Among requests it may have to stand next to them.
      const own = boxesAt(start, Math.min(start, end - w));
      const afterTexts = placer.taken
        .filter((box) => overlaps(box, plot.box))
        .map((box) => box.x + box.w + 2)
        .filter((x) => start - w <= x && x <= end);
      const boxes = isOfRequests ? [...own, ...boxesAt(...afterTexts, start - w - 4, end + 4)] : own;
      const wish = { id: `${place} ${words} ${from}`, texts: [words], boxesOf: () => boxes, bounds };
      // A low plot may have no row that its curve leaves free. A label may then cover the curve, but never a request.
      const placed =
        placer.place({ ...wish, avoids }) ??
        (isOfRequests ? null : placer.place({ ...wish, id: `${wish.id} on curve` }));
      return placed === null ? [] : [{ cost, ...placed }];
    };
    const labelsInView = labels.filter((label) => appliesInWindow(label, axis.window, now));
    for (const cause of new Set(labelsInView.map((label) => label.cause))) {
      const causeLabels = labels.filter((label) => label.cause === cause);
      const fittedLabels = causeLabels.flatMap(placeLabel);
      // Show all labels of one cause or none. If several failures together cost a majority, no single one may be blamed alone.
      if (fittedLabels.length === causeLabels.length) placedLabels.push(...fittedLabels);
      else placer.taken.length -= fittedLabels.length;
    }
    // No peak dots on the data-at-risk plot: that is another metric, and the lag's peak is not on its curve.
    if (quantity === 'rpo') continue;
    for (const { id, peak } of new Set(labels.map(({ cost }) => cost))) {
      if (peak === null || peak.at < axis.window.from || peak.at > axis.window.to) continue;
      const [x, y] = [
        xOfTime(axis, peak.at),
        clamp(yOfValue(plot, peak.us), plot.box.y, plot.box.y + plot.box.h),
      ];
      spots.push({ box: inflateRect(rect(x, y, 0, 0), PEAK_REACH_PX), lag: { id, at: peak.at } });
      if (peak.at < (state.journal?.to ?? 0))
        dots.push({ is: 'circles', points: [{ x, y }], radius: 3.5, colour: colours.accent });
    }
  }
  // Put a solid panel behind each label: a halo would let the commands' lines show between the words.
  const shapes = placedLabels.flatMap(({ words, box }) => [
    roundedPanelShape(box, 4, colours.panel),
    text(words, box.x + PADDING_PX, box.y + box.h / 2, textStyle),
  ]);
  const links = placedLabels.flatMap(({ cost: { id, peak }, box }) =>
    peak === null ? [] : { box, lag: { id, at: peak.at } },
  );
  return { shapes: [...shapes, ...dots], spots: [...links, ...spots] };
}

function quantityOf({ layout }: PaintContext, { box, isOverlay }: Plot): PlotMetric | null {
  if (isOverlay === true) return null;
  if (layout.showsReads) return box === layout.latency ? 'reads' : null;
  if (layout.chart === 'view-age') return 'view-age';
  if (box === layout.latency) return 'latency';
  return layout.chart === 'latency' ? 'lag' : layout.chart;
}

/** Returns a cause label's text. The default lag plot shows the chosen changefeed, so a label about another changefeed names it. */
function wordsOf(
  { cost: { of, id }, words }: DisruptionCauseLabel,
  { layout, changefeed }: PaintContext,
): string {
  const isOtherChangefeed = of === 'changefeed' && layout.chart === 'latency' && id !== changefeed;
  return isOtherChangefeed && !words.startsWith(id) ? say.story.chart.of(id, words) : words;
}

/**
 * Returns the part of a plot where the label of an outage or spike may go: between the peaks of the previous and the next one. A label
 * above such a peak would read as that peak's cause.
 */
function roomOf(cost: Disruption, all: readonly Disruption[], plot: Rect, axis: TimeAxis): Rect {
  const peaksOf = (disruptions: readonly Disruption[]) =>
    disruptions.map(({ peak, to }) => xOfTime(axis, peak?.at ?? to));
  const otherDisruptions = all.filter(
    (each) => !cost.causes.every((cause) => each.causes.some((other) => haveSameRoot(cause, other))),
  );
  const left = Math.max(plot.x, ...peaksOf(otherDisruptions.filter(({ to }) => to < cost.from)));
  const right = Math.min(plot.x + plot.w, ...peaksOf(otherDisruptions.filter(({ from }) => from > cost.to)));
  return { ...plot, x: left, w: right - left };
}

/** Returns samples all along a plot's curves, whose own samples may be far apart. */
function samplesAlongCurves(plot: Plot, axis: TimeAxis): Sample[] {
  const { from, to } = axis.window;
  const steps = Math.ceil(plot.box.w / CURVE_STEP_PX);
  const times = Array.from({ length: steps }, (_, i) => from + ((to - from) * i) / steps);
  return plot.layers
    .flatMap((layer) => (layer.is === 'curve' ? [samplesFromTime(from, layer.samples)] : []))
    .flatMap((samples) => [...samples, ...times.flatMap((at) => samplesFromTime(at, samples).slice(0, 1))]);
}

/** Returns the samples of a plot's dots of requests, and of the rising curves of those that wait. */
function requestSamplesOf(plot: Plot): Sample[] {
  return plot.layers.flatMap((layer) => (layer.is === 'dots' || layer.is === 'curve' ? layer.samples : []));
}

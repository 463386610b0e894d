import { FIGURES } from '../../model/figure-table.ts';
import { isFigureLowerBound, type PlottedFigureId, type CurveKind } from '../../model/trade-off.ts';
import { centre, type Point, type Rect } from '../base/geometry.ts';
import { textWidth } from '../base/text-width.ts';
import type { Plot, PlotLayer, Sample, TimeAxis } from '../chart/chart.ts';
import { plotShapes, yOfValue } from '../chart/plot.ts';
import { linearScale, logScale, type Scale } from '../chart/scales.ts';
import { text, verticalLineShape, type Shape } from '../chart/shapes.ts';
import { logTicks } from '../../axis/values.ts';
import { xOfTime } from '../chart/time-scale.ts';
import {
  formatPlottedValue,
  plotLineName,
  formatPointMetric,
  tradeOffPointsWithResults,
  type TradeOffCurves,
  type TradeOffPointWithResult,
} from '../narration/trade-off.ts';
import { formatAxisTickMs } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import type { Palette } from '../theme/palette.ts';
import { placePointLabels } from './place-labels.ts';

/** One run's point in a trade-off plot, with its pixel position. */
export interface PointMark extends TradeOffPointWithResult, Point {
  /** The plotted value; null for a point that has no position on the scale, and is drawn above it. */
  readonly value: number | null;
}

const LINES = ['own', 'baseline', 'hlc'] as const;
const ROW_PX = 17;

/** Lays out the plot of one metric over the values of a setting. The x axis uses the values' indexes, so they are evenly spaced. */
export function layoutCurves(
  curves: TradeOffCurves,
  id: PlottedFigureId,
  box: Rect,
  titlePx: number,
  colours: Palette,
) {
  const { plan, chosen } = curves;
  const axis: TimeAxis = { box, window: { from: -0.5, to: plan.values.length - 0.5 } };
  const allPoints = tradeOffPointsWithResults(curves).map((each) => ({
    ...each,
    at: plan.values.indexOf(each.point.value),
    value: placeOf(each, id),
  }));
  const rows = LINES.filter((line) =>
    allPoints.some(({ point, value }) => point.line === line && value === null),
  );
  const values = allPoints.flatMap(({ value }) => value ?? []);
  // A run without a valid result gets NaN, which leaves a gap in the curve.
  const samplesOf = (line: CurveKind): Sample[] =>
    allPoints.flatMap(({ point, result, at, value }) =>
      point.line === line ? { at, value: (result?.status === 'ok' ? value : null) ?? Number.NaN } : [],
    );
  const plot: Plot = {
    box,
    hasPanel: true,
    scale: scaleFor(values, FIGURES[id].unit === 'count'),
    padding: { top: titlePx + 16 + rows.length * ROW_PX, bottom: 12 },
    ...(values.length > 0 && { grid: { tickPx: 36, label: (value: number) => tickWords(id, value) } }),
    layers: [
      ...between(samplesOf('own'), samplesOf('baseline'), colours),
      ...LINES.toReversed().map((line): PlotLayer => ({
        is: 'curve',
        samples: samplesOf(line),
        colour: colourOfLine(line, colours),
        width: line === 'own' ? 2.5 : 1.8,
      })),
    ],
  };
  const marks = allPoints.map((each): PointMark => ({
    ...each,
    x: xOfTime(axis, each.at),
    y:
      each.value === null
        ? box.y + titlePx + 12 + rows.indexOf(each.point.line) * ROW_PX
        : yOfValue(plot, each.value),
  }));
  const x = xOfTime(axis, plan.values.indexOf(chosen.value));
  const area = { ...box, y: box.y + titlePx, h: box.h - titlePx };
  const isEmpty = values.length === 0 && allPoints.some(({ result }) => result?.status === 'ok');
  const shapes = [
    ...plotShapes(plot, axis, colours),
    verticalLineShape(x, area.y, box.y + box.h, { colour: colours.ink, width: 1.3 }),
    ...(isEmpty
      ? [
          text(say.tradeOff.notMeasured, box.x + box.w / 2, area.y + area.h * 0.7, {
            colour: colours.ink2,
            size: 13,
            align: 'center',
            halo: colours.panel,
          }),
        ]
      : labelsOf(curves, id, marks, area, colours)),
  ];
  return { marks, shapes, layers: plot.layers };
}

export function colourOfLine(line: CurveKind, { deep, ink3, s4 }: Palette): string {
  return { own: deep, baseline: ink3, hlc: s4 }[line];
}

/**
 * Returns the value to plot for a run, or null if it has none or only a lower bound. A lower bound could lie below the finished runs, and
 * look like the best result.
 */
function placeOf({ result }: TradeOffPointWithResult, id: PlottedFigureId): number | null {
  return result === null || isFigureLowerBound(id, result.status) ? null : result.figures[id];
}

/** Returns a linear scale from zero, or a logarithmic scale if the values are positive and span more than a factor of ten. */
function scaleFor(values: readonly number[], isCount: boolean): Scale {
  const [least, most] = [Math.min(...values), Math.max(0, ...values)];
  if (least === 0 || most <= 10 * least) {
    const axisTop = most * 1.2 || 1;
    const scale = linearScale(axisTop);
    return isCount ? { ...scale, ticks: (count) => scale.ticks(Math.min(count, axisTop)) } : scale;
  }
  const [low, high] = [least / 1.8, most * 1.15];
  const fineTicks = logTicks(low, high, [1, 2, 5]);
  return {
    ...logScale(low, high),
    ticks: (count) => (fineTicks.length <= count + 2 ? fineTicks : logTicks(low, high, [1])),
  };
}

function tickWords(id: PlottedFigureId, value: number): string {
  // Shorten the tick labels: neither `50,000` nor `500 ms` would fit beside the plot.
  if (value >= 1_000 && FIGURES[id].unit === 'count') return `${value / 1_000}k`;
  if (value >= 100 && FIGURES[id].unit === 'ms') return `${value / 1_000} s`;
  return value > 0 && FIGURES[id].unit === 'ms'
    ? formatAxisTickMs(Number(value.toPrecision(6)))
    : formatPlottedValue(id, value).replace(/\.0(?=\s)/, '');
}

/** Shades the area between two curves, in each interval where both have a line segment. */
function between(own: readonly Sample[], other: readonly Sample[], colours: Palette): PlotLayer[] {
  return own.flatMap(({ at }) => {
    const [samples = [], base = []] = [own, other].map((line) =>
      line.filter((each) => (each.at === at || each.at === at + 1) && !Number.isNaN(each.value)),
    );
    return samples.length + base.length === 4
      ? { is: 'area', samples, base, colour: colours.deep, opacity: 0.08 }
      : [];
  });
}

/** Returns the labels of the points at the setting's chosen value. Each has the metric's value and the name of its line. */
function labelsOf(
  { plan, chosen }: TradeOffCurves,
  id: PlottedFigureId,
  marks: readonly PointMark[],
  area: Rect,
  colours: Palette,
): Shape[] {
  const labels = marks.flatMap(({ point, result, x, y }) => {
    if (point.value !== chosen.value || result === null) return [];
    const figure = result.figures[id] === null ? '' : formatPointMetric(id, result);
    const [status, line] = [say.tradeOff.statuses[result.status], plotLineName(plan, point)];
    const name = status === '' ? figure && line : say.tradeOff.onLine(status, line);
    const size = area.h > 190 && point.line !== 'hlc' ? 19 : 14;
    const figureW = textWidth(figure, { px: size, weight: 700 }) + 5;
    const colour = result.status === 'ok' ? colourOfLine(point.line, colours) : colours.warn;
    return {
      x,
      y,
      w: figureW + textWidth(name, { px: 12, weight: 400 }),
      figure,
      figureW,
      name,
      size,
      colour,
    };
  });
  const curves = marks.flatMap((mark, i) =>
    traceOf(
      mark,
      marks.slice(i + 1).find(({ point }) => point.line === mark.point.line),
    ),
  );
  return placePointLabels(labels, { dots: marks, curves }, area).flatMap(({ label, box }) => {
    const { figure, figureW, name, size, colour } = label;
    const { y } = centre(box);
    return [
      text(figure, box.x, y, { colour, halo: colours.panel, size, weight: 700 }),
      text(name, box.x + figureW, y + (size - 12) / 3, { colour, halo: colours.panel, size: 12 }),
    ];
  });
}

/** Returns sample points on the curve between two marks, which labels should avoid. */
function traceOf(from: PointMark, to: PointMark | undefined): Point[] {
  if (to?.result?.status !== 'ok' || from.result?.status !== 'ok') return [];
  return [0.2, 0.4, 0.6, 0.8].map((share) => ({
    x: from.x + (to.x - from.x) * share,
    y: from.y + (to.y - from.y) * share,
  }));
}

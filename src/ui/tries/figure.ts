import { cross, least, max, min, pairs, range } from 'd3-array';
import { US_PER_MS } from '../../model/time.ts';
import type { TriesReport } from '../../model/tries.ts';
import { clamp, overlaps, rect, type Rect, type Size } from '../base/geometry.ts';
import { fitTextToWidth, textWidth } from '../base/text-width.ts';
import type { Plot, PlotLayer, Sample, TimeAxis } from '../chart/chart.ts';
import { layOutChart } from '../chart/layout.ts';
import { yOfValue } from '../chart/plot.ts';
import { linearScale, logScale } from '../chart/scales.ts';
import { text, type Shape } from '../chart/shapes.ts';
import { roundUpToNiceNumber } from '../../axis/values.ts';
import { xOfTime } from '../chart/time-scale.ts';
import type { Palette } from '../theme/palette.ts';
import { triesStrings, type TryRow } from './rows.ts';

const MARGIN = { left: 48, right: 16, top: 20, bottom: 20 };
const LABEL = { px: 11, weight: 600, heightPx: 13 };
const GRID = {
  tickPx: 30,
  label: (ms: number) => (ms === 0 || ms >= 1_000 ? `${ms / 1_000} s` : `${ms} ms`),
};
const COUNT_GRID = { ...GRID, label: (count: number) => (Number.isInteger(count) ? String(count) : '') };

interface Curve {
  /** The curve's label in the chart; '' if only the table names the curve. */
  readonly name: string;
  readonly colour: string;
  readonly width: number;
  readonly dashes: readonly number[];
  readonly samples: readonly Sample[];
}

/**
 * Lays out a curve for each simulated remedy, and labels those of the winner and of doing nothing. A latency spans decades, so its
 * scale is logarithmic.
 */
export function triesFigure(
  report: TriesReport,
  rows: readonly TryRow[],
  size: Size,
  colours: Palette,
): Shape[] {
  const times = report.timesMs.map((ms) => ms * US_PER_MS);
  const winner = rows.find(({ isBest }) => isBest);
  const curves = rows.flatMap((row): Curve[] => {
    const { colour, dashes, result, isBest } = row;
    const name = row === winner || row.kept === null ? row.name : '';
    const samples = times.map((at, i) => ({ at, value: result?.curve[i] ?? Number.NaN }));
    return result === null
      ? []
      : [{ name, samples, dashes, colour: colours[colour], width: isBest ? 2.4 : 1.5 }];
  });
  const values = curves.flatMap(({ samples }) => samples.map(({ value }) => value));
  const box = rect(
    MARGIN.left,
    MARGIN.top,
    size.w - MARGIN.left - MARGIN.right,
    size.h - MARGIN.top - MARGIN.bottom,
  );
  const axis: TimeAxis = {
    box: { ...box, y: box.y + box.h, h: MARGIN.bottom },
    window: { from: times[0] ?? 0, to: report.untilMs * US_PER_MS },
  };
  const top = roundUpToNiceNumber(1.1 * Math.max(1, max(values) ?? 1), [1, 1.5, 2, 3, 4, 6, 8]);
  const bottom = 10 ** Math.floor(Math.log10(clamp(min(values) ?? 1, 0.1, top / 20)));
  const plot: Plot = {
    box,
    grid: report.plotted === 'repair' || report.plotted === 'scale-in' ? COUNT_GRID : GRID,
    scale: {
      latency: logScale(bottom, top),
      lag: linearScale(top),
      repair: linearScale(top),
      'scale-in': linearScale(top),
    }[report.plotted],
    layers: [
      { is: 'mark', at: report.atMs * US_PER_MS, colour: colours.line, width: 1.5 },
      ...curves.toReversed().map((curve): PlotLayer => ({ is: 'curve', ...curve })),
    ],
  };
  const title = text(triesStrings().plotted[report.plotted], MARGIN.left, 8, {
    colour: colours.ink2,
    size: 12,
    weight: 600,
  });
  return [...layOutChart({ plots: [plot], axis }, colours), title, ...labelsOf(curves, plot, axis, colours)];
}

/** Puts each curve's label as near the curve's end as possible without covering a line or label. One with no such place is left out. */
function labelsOf(curves: readonly Curve[], plot: Plot, axis: TimeAxis, colours: Palette): Shape[] {
  const { box } = plot;
  const h = LABEL.heightPx;
  const pointsOf = ({ samples }: Curve) =>
    samples.flatMap(({ at, value }) =>
      Number.isNaN(value) ? [] : { x: xOfTime(axis, at), y: yOfValue(plot, value) },
    );
  const taken: Rect[] = curves
    .flatMap((curve) => pairs(pointsOf(curve)))
    .map(([a, b]) => rect(a.x - 1, Math.min(a.y, b.y) - 2, b.x - a.x + 2, Math.abs(b.y - a.y) + 4));
  return curves.flatMap((curve): Shape[] => {
    const end = pointsOf(curve).at(-1);
    if (end === undefined || curve.name === '') return [];
    const words = fitTextToWidth(curve.name, LABEL, 0.7 * box.w);
    const w = textWidth(words, LABEL);
    const right = box.x + box.w - w - 2;
    const places = cross([right, right - box.w / 8], range(box.y, box.y + box.h - h, 3), (x, y) =>
      rect(x, y, w, h),
    );
    const place = least(
      places.filter((each) => !taken.some((other) => overlaps(each, other))),
      ({ x, y }) => Math.hypot(right - x, y + h / 2 - end.y),
    );
    if (place === undefined) return [];
    taken.push(place);
    const style = { colour: curve.colour, size: LABEL.px, weight: LABEL.weight, halo: colours.paper };
    return [text(words, place.x, place.y + h / 2, style)];
  });
}

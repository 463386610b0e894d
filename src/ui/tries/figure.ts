import { cross, least, max, min, range } from 'd3-array';
import { US_PER_MS, type SimTime } from '../../model/time.ts';
import type { TriesReport } from '../../model/tries.ts';
import { clamp, overlaps, rect, type Rect, type Size } from '../base/geometry.ts';
import { textWidth } from '../base/text-width.ts';
import type { Plot, PlotLayer, Sample, TimeAxis } from '../chart/chart.ts';
import { layOutChart } from '../chart/layout.ts';
import { yOfValue } from '../chart/plot.ts';
import { linearScale, logScale } from '../chart/scales.ts';
import { text, type Shape } from '../chart/shapes.ts';
import { roundUpToNiceNumber } from '../chart/ticks.ts';
import { xOfTime } from '../chart/time-scale.ts';
import type { Palette } from '../theme/palette.ts';
import { triesStrings, type TryRow } from './rows.ts';

const MARGIN = { left: 48, right: 16, top: 20, bottom: 20 };
const LABEL = { px: 11, weight: 600, heightPx: 13, letters: 38 };
const GRID = {
  tickPx: 30,
  label: (ms: number) => (ms === 0 || ms >= 1_000 ? `${ms / 1_000} s` : `${ms} ms`),
};
const REGIONS_GRID = { ...GRID, label: (count: number) => (Number.isInteger(count) ? String(count) : '') };

interface Curve {
  readonly name: string;
  readonly colour: string;
  readonly width: number;
  readonly dashes: readonly number[];
  readonly samples: readonly Sample[];
}

/** Lays out one named curve for each try that has been played. A latency spans decades, so its scale is logarithmic. */
export function triesFigure(
  report: TriesReport,
  rows: readonly TryRow[],
  size: Size,
  colours: Palette,
): Shape[] {
  const times = report.timesMs.map((ms) => ms * US_PER_MS);
  const curves = rows.flatMap(({ name, colour, dashes, result, isBest }): Curve[] => {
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
    grid: report.plotted === 'repair' ? REGIONS_GRID : GRID,
    scale: report.plotted === 'latency' ? logScale(bottom, top) : linearScale(top),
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
  return [
    ...layOutChart({ plots: [plot], axis }, colours),
    title,
    ...labelsOf(curves, plot, axis, report.atMs * US_PER_MS, colours),
  ];
}

/** Names each curve near the end of its peak, where the name covers no other name and few points. A dotted grey line, unlike any curve, leads from a distant name to the peak. */
function labelsOf(
  curves: readonly Curve[],
  plot: Plot,
  axis: TimeAxis,
  forkAt: SimTime,
  colours: Palette,
): Shape[] {
  const { box } = plot;
  const h = LABEL.heightPx;
  const pointsOf = ({ samples }: Curve) =>
    samples.flatMap(({ at, value }) =>
      Number.isNaN(value) ? [] : { x: xOfTime(axis, at), y: yOfValue(plot, value) },
    );
  const obstacles = curves.flatMap(pointsOf).map(({ x, y }) => rect(x - 1, y - 1, 2, 2));
  const taken: Rect[] = [];
  return curves.flatMap((curve): Shape[] => {
    const { name, colour } = curve;
    const peak = least(
      pointsOf(curve)
        .filter(({ x }) => x >= xOfTime(axis, forkAt))
        .toReversed(),
      ({ y }) => y,
    );
    if (peak === undefined) return [];
    const letters = Array.from(name);
    const words = letters.length > LABEL.letters ? `${letters.slice(0, LABEL.letters - 1).join('')}…` : name;
    const w = textWidth(words, LABEL);
    const places = cross(
      [peak.x + 8, peak.x - 8 - w, box.x + box.w - w],
      range(box.y, box.y + box.h - h, h / 2),
      (x, y) => rect(clamp(x, box.x + 2, box.x + box.w - w), y, w, h - 1),
    ).filter((place) => !taken.some((other) => overlaps(place, other)));
    const nearest = ({ x, y }: Rect) => ({
      x: clamp(peak.x, x - 2, x + w + 2),
      y: clamp(peak.y, y + 3, y + h - 3),
    });
    const distanceOf = (place: Rect) => Math.hypot(nearest(place).x - peak.x, nearest(place).y - peak.y);
    const place = least(
      places,
      (each) => distanceOf(each) + (obstacles.some((point) => overlaps(each, point)) ? 200 : 0),
    );
    if (place === undefined) return [];
    taken.push(place);
    const leader: Shape = {
      is: 'polyline',
      points: [peak, nearest(place)],
      colour: colours.ink3,
      width: 1,
      dashes: [1, 2],
    };
    const style = { colour, size: LABEL.px, weight: LABEL.weight, halo: colours.paper };
    return [...(distanceOf(place) > 10 ? [leader] : []), text(words, place.x, place.y + h / 2, style)];
  });
}

import type { Outcome } from '../../model/outcome.ts';
import type { MarkRow, SeriesId, SeriesWindow } from '../../model/series.ts';
import { formatMoment, US_PER_MS } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import { rect } from '../base/geometry.ts';
import type { Rect } from '../base/geometry.ts';
import { markColour } from '../base/mark-colour.ts';
import type { Stroke } from '../base/pen.ts';
import type { Chart, Plot, PlotLayer } from '../chart/chart.ts';
import { decadesAround, linearScale, logScale } from '../chart/scales.ts';
import { CHART_SERIES, measuredIn } from '../chart/series.ts';
import { text } from '../chart/shapes.ts';
import { gapLayers } from '../chart/silence.ts';
import { tickMs } from '../strings/format.ts';
import { say, tell } from '../strings/index.ts';
import type { Palette } from '../theme/palette.ts';

export const SIDES = ['a', 'b'] as const;
export type Side = (typeof SIDES)[number];
type Runs = Readonly<
  Record<Side, { readonly series: SeriesWindow; readonly report: { readonly outcome: Outcome } }>
>;

const LEFT = 150;
const RIGHT = 14;
const TIMELINE_H = 20;
const MARK_H = 12;
const ROW_H = 70;
const ROW_GAP = 16;
const AXIS_H = 22;
const GRID = { tickPx: 17, label: tickMs };
const OF_WRITES = new Set<SeriesId>(['write-p50', 'write-p99', 'oldest-waiting']);
const KINDS = new Set<MarkRow['kind']>(['command', 'refused', 'fault', 'heal', 'violation', 'drained']);

export function strokeOf(side: Side, colours: Palette): Stroke {
  return side === 'a'
    ? { colour: colours.ink2, width: 1.6 }
    : { colour: colours.accent, width: 2, dashes: [6, 3] };
}

/** The series that either run has. */
export function seriesIn(runs: Runs): SeriesId[] {
  return CHART_SERIES.filter((id) =>
    SIDES.some((side) => runs[side].series.values[id].some((value) => value > 0)),
  );
}

/** What was done and what happened in a run up to a moment. */
export function marksUntil({ marks }: SeriesWindow, to: SimTime): MarkRow[] {
  return marks.filter(({ kind, at }) => KINDS.has(kind) && at <= to);
}

/** Two timelines, then one plot for each series, all on one time axis from 0 to `to`. */
export function layoutCompare(runs: Runs, to: SimTime, width: number, colours: Palette): Chart {
  const row = (y: number, h: number) => rect(LEFT, y, Math.max(40, width - LEFT - RIGHT), h);
  const topOf = (index: number) => 2 * TIMELINE_H + ROW_GAP + index * (ROW_H + ROW_GAP);
  const timelines = SIDES.map((side, i) => {
    const box = row(i * TIMELINE_H + (TIMELINE_H - MARK_H) / 2, MARK_H);
    const plot = timelinePlot(say.compare.sides[side], marksUntil(runs[side].series, to), box, colours);
    return { ...plot, layers: [...gapsOf(runs, side, colours), ...plot.layers] };
  });
  const plots = seriesIn(runs).map((id, i) => seriesPlot(runs, id, to, row(topOf(i), ROW_H), colours));
  return {
    plots: [...timelines, ...plots],
    axis: { box: row(topOf(plots.length) - ROW_GAP, AXIS_H), window: { from: 0, to } },
  };
}

/** A run's times without service, in the colour of its lines. */
function gapsOf(runs: Runs, side: Side, colours: Palette): PlotLayer[] {
  const { outcome } = runs[side].report;
  return gapLayers(outcome, outcome.atMs * US_PER_MS, strokeOf(side, colours).colour);
}

function timelinePlot(name: string, marks: readonly MarkRow[], box: Rect, colours: Palette): Plot {
  const markLayer = ({ at, kind, says }: MarkRow): PlotLayer => {
    const title = `${formatMoment(at)}  ${tell(says)}`;
    return { is: 'mark', at, colour: markColour(kind, colours), width: 4, title };
  };
  return {
    box,
    scale: linearScale(1),
    layers: [{ is: 'level', value: 0.5, colour: colours.line, width: 2 }, ...marks.map(markLayer)],
    notes: [text(name, 0, box.y + box.h / 2, { colour: colours.ink2 })],
  };
}

/** A series of both runs over each other, on a scale that fits both. */
function seriesPlot(runs: Runs, id: SeriesId, to: SimTime, box: Rect, colours: Palette): Plot {
  const lines = SIDES.map((side) => {
    const { series } = runs[side];
    const samples = measuredIn(series, id).filter(({ at }) => at <= to);
    return { is: 'line', samples, bucketUs: series.bucketUs, ...strokeOf(side, colours) } as const;
  });
  const values = lines
    .flatMap(({ samples }) => samples.map(({ value }) => value))
    .filter((value) => value > 0);
  return {
    box,
    scale: logScale(...decadesAround(values)),
    grid: GRID,
    layers: [...(OF_WRITES.has(id) ? SIDES.flatMap((side) => gapsOf(runs, side, colours)) : []), ...lines],
    notes: [text(say.series[id], 0, box.y + 8, { colour: colours.ink2 })],
  };
}

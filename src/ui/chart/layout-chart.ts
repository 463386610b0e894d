import { scaleLinear, scaleLog } from 'd3-scale';
import type { ScaleLinear, ScaleLogarithmic } from 'd3-scale';
import type { AgeId, LineId, MarkRow, SeriesId, SeriesWindow } from '../../model/series.ts';
import type { SimTime } from '../../model/time.ts';
import type { Rect } from '../base/geometry.ts';
import { rect } from '../base/geometry.ts';
import { placeLabels } from '../base/labels.ts';
import { firstViolations } from '../base/violations.ts';
import { tell } from '../strings/index.ts';
import { runsOf } from './samples.ts';
import { decadesAround } from './scales.ts';
import { CHART_SERIES, measuredIn } from './series.ts';
import { decadeTicks } from './ticks.ts';
import { ticksOn } from './time-axis.ts';
import type { Tick } from './time-axis.ts';

export function isAge(id: string): id is AgeId {
  return id.startsWith('age:');
}

/** With materialized views the chart is about their ages, beside the lag of the changefeed that feeds them. */
export function linesOf(series: SeriesWindow | null): readonly LineId[] {
  const ages = Object.keys(series?.values ?? {})
    .filter(isAge)
    .sort();
  if (ages.length === 0) return CHART_SERIES;
  const hasWaited = series?.values['oldest-waiting'].some((value) => value > 0) === true;
  return [...(hasWaited ? (['oldest-waiting'] as const) : []), 'checkpoint-lag', ...ages];
}

export interface ChartLayout {
  readonly plot: Rect;
  readonly x: ScaleLinear<number, number>;
  readonly y: ScaleLogarithmic<number, number>;
  /** Powers of ten inside the axis. */
  readonly decades: readonly number[];
  readonly ticks: readonly Tick[];
  /** Also those that are switched off. */
  readonly ids: readonly LineId[];
  readonly lines: readonly {
    readonly id: LineId;
    readonly points: readonly (readonly [number, number] | null)[];
  }[];
  readonly marks: readonly ChartMark[];
}

export interface ChartMark {
  readonly mark: MarkRow;
  readonly x: number;
  /** Null when there is no room for words: the line stays. */
  readonly label: { readonly left: number; readonly row: number } | null;
}

export interface ChartInput {
  readonly series: SeriesWindow;
  /** The moment drawn at the left edge, and the one at the right. */
  readonly from: SimTime;
  readonly to: SimTime;
  readonly off: readonly LineId[];
  readonly width: number;
  readonly height: number;
  readonly measure: (words: string) => number;
}

/** Ages are seconds: decades below this would take their room. */
const AGE_MIN_MS = 100;
const LABEL_ROWS_MAX = 2;
/** Lower charts keep their height for the lines. */
const TALL = 190;
const DECADE_GAP = 17;
const LABEL_ROW_H = 15;
/** Marks that a chart shows; captions belong to the timeline. */
const KINDS = new Set<MarkRow['kind']>(['command', 'fault', 'heal', 'violation', 'outage', 'drained']);

export function layoutChart(input: ChartInput): ChartLayout {
  const { series, width, height } = input;
  const rows = height >= TALL ? LABEL_ROWS_MAX : 1;
  const head = rows * LABEL_ROW_H + 5;
  const plot = rect(56, head, Math.max(40, width - 56 - 20), Math.max(30, height - head - 22));
  const x = scaleLinear([input.from, Math.max(input.from + 1, input.to)], [plot.x, plot.x + plot.w]);
  const shown = linesOf(series).filter((id) => !input.off.includes(id));
  const values = shown.flatMap((id) => Array.from(series.values[id] ?? []).filter((value) => value > 0));
  const [least, most] = decadesAround(values);
  const y = scaleLog([shown.some(isAge) ? AGE_MIN_MS : least, most], [plot.y + plot.h, plot.y]);
  const [low = 1, high = 10] = y.domain();
  const lines = shown.map((id) => ({
    id,
    points: pointsOf(series, id, x, y),
  }));
  return {
    plot,
    x,
    y,
    decades: decadeTicks(low, high, plot.h / DECADE_GAP),
    ticks: ticksOn({ box: plot, window: { from: input.from, to: input.to } }),
    ids: linesOf(series),
    lines,
    marks: placeMarks(series.marks, input, x, plot, rows),
  };
}

/** The line of a series inside the two axes; null where it is interrupted. */
function pointsOf(
  series: SeriesWindow,
  id: LineId,
  x: ScaleLinear<number, number>,
  y: ScaleLogarithmic<number, number>,
): readonly (readonly [number, number] | null)[] {
  const [from = 0, to = 0] = x.domain();
  const [low = 1] = y.domain();
  const samples = measuredIn(series, id).filter(({ at }) => at >= from && at <= to);
  return runsOf(samples, series.bucketUs).flatMap((run) => [
    ...run.map(({ at, value }) => [x(at), y(Math.max(low, value))] as const),
    null,
  ]);
}

function placeMarks(
  marks: readonly MarkRow[],
  input: ChartInput,
  x: ScaleLinear<number, number>,
  plot: Rect,
  rows: number,
): readonly ChartMark[] {
  const first = new Set(firstViolations(marks).map(({ mark }) => mark));
  const shown = marks.filter(
    (mark) =>
      KINDS.has(mark.kind) &&
      (mark.kind !== 'violation' || first.has(mark)) &&
      mark.at >= input.from &&
      mark.at <= input.to,
  );
  const places = placeLabels(
    shown.map((mark, index) => ({
      x: x(mark.at),
      width: input.measure(tell(mark.says)),
      // What was done last is what somebody looks for.
      priority: priority(mark) + index / shown.length,
    })),
    { low: plot.x, high: plot.x + plot.w, rows, gap: 10 },
    'middle',
  );
  return shown.map((mark, index) => ({ mark, x: x(mark.at), label: places[index] ?? null }));
}

function priority(mark: MarkRow): number {
  switch (mark.kind) {
    case 'violation':
      return 4;
    case 'fault':
      return 3;
    case 'command':
      return 2;
    default:
      return 1;
  }
}

/** A rate is told over this much time: in one bucket there is room for a write or two, or for none. */
const RATE_OVER_US = 1_000_000;

/**
 * Mean of a rate over the whole buckets of the last second; NaN before there is one. A series ends where something was
 * last measured: behind it nothing happened when it is up to date, else nobody has asked yet.
 */
export function rateAt(series: SeriesWindow, id: SeriesId, at: SimTime, upToDate: boolean): number {
  const { t, bucketUs } = series;
  const whole = Math.floor((at - (t[0] ?? at)) / bucketUs);
  const end = upToDate ? whole : Math.min(whole, t.length);
  const from = Math.max(0, end - Math.max(1, Math.round(RATE_OVER_US / bucketUs)));
  let sum = 0;
  for (let i = from; i < end; i++) sum += series.values[id][i] ?? 0;
  return end <= from ? Number.NaN : sum / (end - from);
}

import type { HeatMapWindow } from '../../model/heat.ts';
import type { SimTime } from '../../model/time.ts';
import type { HeatmapMetric } from '../state/store.ts';
import { clamp } from '../base/geometry.ts';
import type { Point, Rect } from '../base/geometry.ts';

export interface HeatLayout {
  readonly plot: Rect;
  readonly columnW: number;
  readonly bandH: number;
  /** The value that gets the darkest colour; 0 if no cell has a positive value, or if cells are coloured by leader. */
  readonly top: number;
  x(at: SimTime): number;
  timeAt(x: number): SimTime;
}

export interface HeatCellIndex {
  readonly column: number;
  readonly band: number;
}

const MARGIN_LEFT_PX = 76;
const MARGIN_RIGHT_PX = 16;
const MARGIN_TOP_PX = 4;
const MARGIN_BOTTOM_PX = 20;
/** The shortest time span of the heat map's axis, so that a run that has just begun is not stretched over the whole width. */
const SPAN_MIN_US = 10_000_000;

export function layoutHeatMap(
  heat: HeatMapWindow,
  by: HeatmapMetric,
  width: number,
  height: number,
): HeatLayout {
  const plot = {
    x: MARGIN_LEFT_PX,
    y: MARGIN_TOP_PX,
    w: Math.max(40, width - MARGIN_LEFT_PX - MARGIN_RIGHT_PX),
    h: Math.max(40, height - MARGIN_TOP_PX - MARGIN_BOTTOM_PX),
  };
  const span = Math.max(SPAN_MIN_US, heat.columns * heat.columnUs);
  return {
    plot,
    columnW: (plot.w * heat.columnUs) / span,
    bandH: plot.h / Math.max(1, heat.bands),
    top: topOf(heat, by),
    x: (at) => plot.x + ((at - heat.from) / span) * plot.w,
    timeAt: (x) => heat.from + ((x - plot.x) / plot.w) * span,
  };
}

/** Returns the top of the colour scale: the 98th percentile of the positive values, so that one outlier does not make all other cells pale. */
function topOf(heat: HeatMapWindow, by: HeatmapMetric): number {
  if (by === 'leader') return 0;
  const values = Array.from(by === 'writes' ? heat.writes : heat.lags).filter((value) => value > 0);
  values.sort((a, b) => a - b);
  return values[Math.floor((values.length - 1) * 0.98)] ?? 0;
}

/** Returns the heat map's cell under a point, or null outside the recorded cells. Keys increase downwards. */
export function cellIndexAt(heat: HeatMapWindow, layout: HeatLayout, point: Point): HeatCellIndex | null {
  const { plot, columnW, bandH } = layout;
  const column = Math.floor((point.x - plot.x) / columnW);
  const band = Math.floor((point.y - plot.y) / bandH);
  const isInsidePlot = column >= 0 && column < heat.columns && band >= 0 && band < heat.bands;
  return isInsidePlot ? { column, band } : null;
}

/**
 * Moves the focused cell by some columns and bands, staying inside the map. If no cell is focused, returns the middle cell of the newest
 * column.
 */
export function moveCellFocus(
  heat: HeatMapWindow,
  from: HeatCellIndex | null,
  byColumns: number,
  byBands: number,
): HeatCellIndex | null {
  if (heat.columns === 0 || heat.bands === 0) return null;
  if (from === null) return { column: heat.columns - 1, band: Math.floor(heat.bands / 2) };
  return {
    column: clamp(from.column + byColumns, 0, heat.columns - 1),
    band: clamp(from.band + byBands, 0, heat.bands - 1),
  };
}

export interface HeatCell {
  readonly region: number;
  readonly leader: number;
  readonly writes: number;
  readonly lagMs: number;
  readonly from: SimTime;
  readonly to: SimTime;
  readonly startWords: string;
  readonly endWords: string;
  /** Writes per second to the whole Region, not only to this band of keys. */
  readonly regionWrites: number;
}

export function heatCellAt(heat: HeatMapWindow, { column, band }: HeatCellIndex): HeatCell {
  const columnOffset = column * heat.bands;
  const region = heat.regions[columnOffset + band] ?? 0;
  let first = band;
  while (first > 0 && heat.regions[columnOffset + first - 1] === region) first--;
  let end = band + 1;
  while (end < heat.bands && heat.regions[columnOffset + end] === region) end++;
  const writes = heat.writes[columnOffset + band] ?? 0;
  const from = heat.from + column * heat.columnUs;
  return {
    region,
    leader: heat.leaders[columnOffset + band] ?? 0,
    writes,
    lagMs: heat.lags[columnOffset + band] ?? -1,
    from,
    to: from + heat.columnUs,
    startWords: heat.startWords[first] ?? '',
    endWords: heat.startWords[end] ?? '+∞',
    regionWrites: writes * (end - first),
  };
}

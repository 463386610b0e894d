import type { RegionId, StoreId } from '../model/ids.ts';
import { roundUpToNiceNumber } from '../axis/values.ts';
import { formatDuration } from '../model/time.ts';
import type { SimTime } from '../model/time.ts';
import { regionTrackId } from '../model/tracks.ts';
import type { MapMeasure, RegionMap, TrackId, Tracks } from '../model/tracks.ts';
import { PAINTS, storeColorOf } from './colors.ts';
import type { TrackLabels } from './labels.ts';
import { briefly } from './format.ts';
import { LINE_PX } from './pen.ts';
import type { LegendItem, Pen, Reading } from './pen.ts';
import { ESSENTIAL } from './row.ts';
import type { RowGroup } from './row.ts';
import { linePath } from './shapes.ts';

const ID = 'map';
/** The opacities of the steps of a color scale. */
const STEPS = [0.22, 0.46, 0.7, 0.95];
/** The boundaries between Regions are drawn if a band is at least this high. */
const BOUNDARY_BAND_PX = 5;
/** With more stores than this, their colors repeat, so the legend cannot list them. */
const STORES_LISTED_MAX = 12;

/** The map of all Regions: keys from top to bottom, colored by one measure. */
export function mapGroup(
  tracks: Tracks,
  labels: TrackLabels,
  measure: MapMeasure,
  highlighted: ReadonlySet<TrackId>,
): RowGroup {
  const { map, form, regionCount } = tracks;
  const height =
    form === 'map' ? { least: 80, usual: 320, most: 4_000 } : { least: 72, usual: 130, most: 320 };
  // Without a changefeed there is no lag, and its map shows only where there is no leader.
  const coloredBy =
    measure === 'lag' && tracks.changefeed === null ? labels.withoutLeader : labels.measures[measure];
  const row = { id: ID, names: [], detail: '', height, interest: ESSENTIAL - 1 };
  return {
    heading: {
      names: () => [labels.allRegions(regionCount), labels.regions],
      notes: [labels.mapNote(coloredBy), coloredBy],
    },
    rows:
      map === null
        ? []
        : [{ ...row, draw: (pen, y, h) => draw(pen, map, measure, highlighted, y + 1, h - 4) }],
  };
}

/** Returns the function that gives each cell its entry of the legend, and adds the whole scale to the legend. */
function scaleOf(pen: Pen, map: RegionMap, measure: MapMeasure): (cell: number) => LegendItem | null {
  const { labels } = pen;
  const noLeader = { ...PAINTS.trouble, text: labels.legend.noLeader };
  const graded = (color: 's3' | 'deep', bounds: readonly number[], format: (value: number) => string) => {
    const items = bounds.map((bound, i) => ({ color, opacity: STEPS[i] ?? 1, text: `≤ ${format(bound)}` }));
    for (const item of items) pen.explain(item);
    return (value: number) => items[bounds.findIndex((bound) => value <= bound)] ?? null;
  };
  const highestOf = (values: Float32Array) => values.reduce((most, each) => Math.max(most, each), 0);
  if (measure === 'writes') {
    const top = roundUpToNiceNumber(Math.max(1, highestOf(map.writes)));
    const stepOf = graded('deep', [top / 10, top / 4, top / 2, top], (rate) =>
      labels.writeRate(String(rate)),
    );
    return (cell) => ((map.writes[cell] ?? 0) > 0 ? stepOf(map.writes[cell] ?? 0) : null);
  }
  if (measure === 'leader') {
    const stores = [...new Set(map.leaders)].filter((store) => store !== 0).sort((a, b) => a - b);
    const items = new Map<number, LegendItem>();
    for (const store of stores) {
      const { color, round } = storeColorOf(pen.sheet.tracks, store as StoreId);
      const text = stores.length > STORES_LISTED_MAX ? labels.legend.leader : labels.store(store);
      items.set(store, { color, opacity: round === 0 ? 0.4 : 0.85, text });
    }
    for (const item of items.values()) pen.explain(item);
    return (cell) => items.get(map.leaders[cell] ?? 0) ?? noLeader;
  }
  const [lateUs, highestUs] = [highestOf(map.lateUs), highestOf(map.lags)];
  const normal: LegendItem = { ...PAINTS.lag, text: labels.normalLag(briefly(lateUs)) };
  const notCaptured = { color: 'ink3', opacity: 0.03, text: labels.notCaptured } as const;
  if (map.lags.some((us) => us >= 0))
    for (const text of [labels.legend.lag, normal.text]) pen.explain({ ...normal, text });
  const isLate = (us: number, cell: number) => us > (map.lateUs[Math.floor(cell / map.bands.length)] ?? 0);
  const stepUs = (highestUs - Math.min(lateUs, highestUs / 2)) / STEPS.length;
  const bounds = STEPS.map((_, i) => highestUs - (STEPS.length - 1 - i) * stepUs).filter(
    (us) => us > lateUs || us === highestUs,
  );
  const stepOf = graded('s3', map.lags.some(isLate) ? bounds : [], briefly);
  return (cell) => {
    const us = map.lags[cell] ?? -1;
    if (map.leaders[cell] === 0) return noLeader;
    if (us < 0) return pen.sheet.tracks.changefeed === null ? null : notCaptured;
    return isLate(us, cell) ? stepOf(us) : normal;
  };
}

function draw(
  pen: Pen,
  map: RegionMap,
  measure: MapMeasure,
  highlighted: ReadonlySet<TrackId>,
  top: number,
  height: number,
): void {
  const { from, columnUs, columns, bands, regions } = map;
  const bandPx = height / bands.length;
  const xOf = (column: number) => pen.x(Math.min(from + column * columnUs, pen.sheet.tracks.until));
  // Rounding the edges to whole pixels leaves no seams between the cells.
  const yOf = (band: number) => Math.round(top + band * bandPx);
  /** Calls `visit` for each run of columns in a band for which `valueOf` is the same and not null. */
  const eachRun = <T>(
    band: number,
    valueOf: (cell: number) => T | null,
    visit: (value: T, x: number, w: number) => void,
  ) => {
    let [start, value]: [number, T | null] = [0, null];
    for (let column = 0; column <= columns; column++) {
      const cell = column * bands.length + band;
      const next = column < columns && regions[cell] !== 0 ? valueOf(cell) : null;
      if (next === value) continue;
      const [left, right] = [Math.round(xOf(start)), Math.round(xOf(column))];
      if (value !== null && right > left) visit(value, left, right - left);
      [start, value] = [column, next];
    }
  };
  const itemOf = scaleOf(pen, map, measure);
  for (let band = 0; band < bands.length; band++) {
    const [y, h] = [yOf(band), Math.max(1, yOf(band + 1) - yOf(band))];
    eachRun(band, itemOf, (item, x, w) => {
      pen.rect(
        { color: item.color, ...(item.opacity !== undefined && { opacity: item.opacity }) },
        { x, y, w, h },
      );
      pen.explain(item);
    });
  }
  for (let band = 1; band < bands.length && bandPx >= BOUNDARY_BAND_PX; band++)
    eachRun(
      band,
      (cell) => regions[cell] !== regions[cell - 1] || null,
      (_, x, w) =>
        pen.path({ color: 'ink3', opacity: 0.6, strokeWidth: 1 }, linePath(x, yOf(band), x + w, yOf(band))),
    );
  pen.path(
    PAINTS.baseline,
    `${linePath(pen.left, top, pen.right, top)}${linePath(pen.left, top + height, pen.right, top + height)}`,
  );
  drawMargins(pen, map, highlighted, yOf);
  const read = (at: SimTime, y: number) =>
    readCell(
      pen,
      map,
      Math.floor((at - from) / columnUs),
      Math.min(bands.length - 1, Math.floor((y - top) / bandPx)),
    );
  pen.spots.push({ x: pen.left, y: top, w: pen.sheet.plot.w, h: height, read });
}

/** Writes the keys to the left of the map, and marks the highlighted Regions on its right. Regions that are high enough are named there. */
function drawMargins(
  pen: Pen,
  map: RegionMap,
  highlighted: ReadonlySet<TrackId>,
  yOf: (band: number) => number,
): void {
  const { bands, regions, columns } = map;
  const marked = new Set([...highlighted].map((id) => Number(/^region:(\d+)$/.exec(id)?.[1])));
  let freeY = -Infinity;
  for (const [band, key] of bands.entries()) {
    const [y, h] = [yOf(band), yOf(band + 1) - yOf(band)];
    if (y >= freeY && y + LINE_PX - 2 <= yOf(bands.length)) {
      const text = pen.fitted([key], pen.left - 14);
      pen.text(text, pen.left - 8 - pen.width(text), y + 5, { color: 'ink3' });
      pen.path(PAINTS.baseline, linePath(pen.left - 5, y, pen.left, y));
      freeY = y + 1.5 * LINE_PX;
    }
    const inColumn = (column: number, offset = 0) => regions[column * bands.length + band + offset] ?? 0;
    if (
      Array.from({ length: marked.size > 0 ? columns : 0 }).some((_, column) => marked.has(inColumn(column)))
    )
      pen.rect({ color: 'accent' }, { x: pen.right + 1, y, w: 3, h: Math.max(2, h) });
    const last = inColumn(columns - 1);
    if (h >= LINE_PX - 2 && last !== 0 && (band === 0 || last !== inColumn(columns - 1, -1)))
      pen.scaleText(`R${last}`, y + h / 2);
  }
}

function readCell(pen: Pen, map: RegionMap, column: number, band: number): Reading | null {
  const { labels } = pen;
  const { bands, regions, columnUs } = map;
  const offset = column * bands.length;
  const region = column < 0 || column >= map.columns ? 0 : ((regions[offset + band] ?? 0) as RegionId);
  if (region === 0) return null;
  let [first, end] = [band, band + 1];
  while (first > 0 && regions[offset + first - 1] === region) first--;
  while (end < bands.length && regions[offset + end] === region) end++;
  const [leader = 0, lagUs = -1] = [map.leaders[offset + band], map.lags[offset + band]];
  const rate = map.writes.subarray(offset + first, offset + end).reduce((sum, each) => sum + each, 0);
  const from = map.from + column * columnUs;
  const to = Math.min(from + columnUs, pen.sheet.tracks.until);
  return {
    title: labels.region(region),
    details: [
      labels.period(pen.time(from), pen.time(to), formatDuration(to - from)),
      leader === 0 ? labels.noLeader : labels.leaderOn(leader as StoreId),
      lagUs < 0 ? labels.notCaptured : labels.resolvedLagIs(formatDuration(lagUs)),
      `${labels.keys(bands[first] ?? '', bands[end] ?? '+∞')}: ${labels.writeRate(rate.toFixed(rate < 10 ? 1 : 0))}`,
    ],
    at: to - 1,
    track: regionTrackId(region),
  };
}

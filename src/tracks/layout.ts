import { timeScale } from '../axis/time.ts';
import type { TimeRange } from '../model/range.ts';
import type { SimTime } from '../model/time.ts';
import type { MapMeasure, TrackId, Tracks } from '../model/tracks.ts';
import { axisTicks, drawHead } from './axis.ts';
import type { Rule } from './axis.ts';
import { PAINTS } from './colors.ts';
import type { TrackWords } from './labels.ts';
import { lagRow } from './lag-row.ts';
import { drawLegend, legendHeight } from './legend.ts';
import { mapGroup } from './map-row.ts';
import { FONTS, LINE_PX, Pen } from './pen.ts';
import type { Part, Sheet } from './pen.ts';
import { drawForksAndJoins } from './forks.ts';
import { regionGroup } from './region-rows.ts';
import type { Row, RowGroup } from './row.ts';
import { serverGroups } from './server-rows.ts';
import { estimateTextWidth, linePath } from './shapes.ts';
import type { TrackFont } from './shapes.ts';
import { writesRow } from './writes-row.ts';

export interface TracksLayoutOptions {
  readonly width: number;
  /** The height to which the tracks shrink or grow, within limits. Without it they have their usual heights. */
  readonly height?: number;
  /** If the tracks do not fit into `height`, the drawing is higher (`scroll`, the default), or the quietest are left out (`omit`). */
  readonly overflow?: 'scroll' | 'omit';
  /** The time range to draw; by default that of the tracks. */
  readonly range?: TimeRange;
  /** If set, the axis counts from this time, as T+0, instead of from the start of the run. */
  readonly origin?: SimTime;
  readonly words: TrackWords;
  /** The tracks to highlight, besides the culprits of the query's lag. */
  readonly highlighted?: readonly TrackId[];
  /** If given, only these tracks and the highlighted ones are drawn, and they may grow higher than usual. */
  readonly only?: readonly TrackId[] | undefined;
  /** What the map of the Regions is colored by; by default their lag, but their writes if there is only the map. */
  readonly mapMeasure?: MapMeasure | null;
  /** A line below the legend, such as where the picture comes from. */
  readonly footnote?: string;
  readonly measure?: (text: string, font: TrackFont) => number;
}

interface PlacedRow {
  readonly id: TrackId;
  /** The track's full name, such as `Region 3 [i, m)`. */
  readonly name: string;
  readonly y: number;
  readonly h: number;
}

export interface TracksLayout extends Pick<Sheet, 'range' | 'width' | 'plot' | 'xOfTime'> {
  readonly height: number;
  /** The time axis and the actions, the tracks, and the legend. */
  readonly head: Part;
  readonly body: Part;
  readonly foot: Part;
  readonly rows: readonly PlacedRow[];
  readonly highlighted: ReadonlySet<TrackId>;
}

const HEADING_PX = 16;
/** The space above a group without a heading. */
const GAP_PX = 3;
/** Below this width, the margins get narrower, and the names lose their details. */
const NARROW_PX = 560;
const MARGINS_PX = { wide: { names: 150, scales: 54 }, narrow: { names: 66, scales: 48 } };
/** The margin for the names grows up to this share of the width, to fit the long IDs of a pasted cluster. */
const NAMES_SHARE_MAX = 0.28;
/** The room that the margin keeps after a long name, enough for a zone or two short keys. */
const DETAIL_PX = 64;

export function defaultMapMeasure({ form }: Pick<Tracks, 'form'>): MapMeasure {
  return form === 'map' ? 'writes' : 'lag';
}

/** Lays out the Timeline as plain shapes, which the page paints on a canvas and `tracksToSvg` writes as SVG. */
export function layoutTracks(tracks: Tracks, options: TracksLayoutOptions): TracksLayout {
  const { words, measure = estimateTextWidth } = options;
  const { from, to } = options.range ?? tracks;
  const range = { from, to: Math.max(to, from + 1) };
  const width = Math.max(1, options.width);
  const highlighted = new Set([...(options.highlighted ?? []), ...(tracks.culprits?.tracks ?? [])]);
  const allGroups = withOnly(groupsOf(tracks, range, options, highlighted), options.only, highlighted);
  const plot = plotOf(allGroups, width, measure);
  const sheet: Sheet = {
    tracks,
    range,
    origin: options.origin ?? null,
    width,
    plot,
    xOfTime: timeScale(range, plot),
    words,
    measure,
    legend: new Map(),
  };

  const headPen = new Pen(sheet);
  const { height: headPx, rules } = drawHead(headPen);
  const drawBodyAbove = (footPx: number) => {
    const roomPx = options.height === undefined ? null : options.height - headPx - footPx;
    const groups =
      roomPx !== null && options.overflow === 'omit' ? thatFit(allGroups, roomPx, highlighted) : allGroups;
    return drawBody(sheet, groups, roomPx, rules, highlighted);
  };
  // The legend lists what the tracks have drawn, and takes its height from them. It rarely needs more than one line.
  let body = drawBodyAbove(legendHeight(1));
  let foot = drawLegend(sheet, options.footnote);
  for (let footPx = legendHeight(1); foot.height > footPx && options.height !== undefined;) {
    footPx = foot.height;
    body = drawBodyAbove(footPx);
    foot = drawLegend(sheet, options.footnote);
  }
  const head = { height: headPx, shapes: headPen.shapes, spots: headPen.spots };
  return {
    range,
    width,
    plot,
    xOfTime: sheet.xOfTime,
    height: headPx + body.height + foot.height,
    head,
    body,
    foot,
    rows: body.rows,
    highlighted,
  };
}

function groupsOf(
  tracks: Tracks,
  range: TimeRange,
  { words, mapMeasure }: TracksLayoutOptions,
  highlighted: ReadonlySet<TrackId>,
): RowGroup[] {
  const { labels } = words;
  const map = mapGroup(tracks, labels, mapMeasure ?? defaultMapMeasure(tracks), highlighted);
  if (tracks.form === 'map') return [map];
  const lagRows = (isView: boolean) =>
    tracks.lags.filter(({ of }) => (of === 'view') === isView).map((track) => lagRow(track, labels));
  return [
    { heading: null, rows: [writesRow(labels), ...lagRows(false)] },
    { heading: { names: () => [labels.views], notes: [labels.viewsNote] }, rows: lagRows(true) },
    regionGroup(tracks, range, labels),
    map,
    ...serverGroups(tracks, range, words, highlighted),
  ].filter(({ rows }) => rows.length > 0);
}

function withOnly(
  groups: RowGroup[],
  only: TracksLayoutOptions['only'],
  highlighted: ReadonlySet<TrackId>,
): RowGroup[] {
  if (only === undefined) return groups;
  const chosen = (row: Row) =>
    only.includes(row.id) || highlighted.has(row.id)
      ? { ...row, height: { ...row.height, most: 3 * row.height.most } }
      : [];
  return groups
    .map((group) => ({ ...group, rows: group.rows.flatMap(chosen) }))
    .filter(({ rows }) => rows.length > 0);
}

function plotOf(groups: readonly RowGroup[], width: number, measure: Sheet['measure']): Sheet['plot'] {
  const { names, scales } = width < NARROW_PX ? MARGINS_PX.narrow : MARGINS_PX.wide;
  const neededBy = ({ names: [long = '', short = long], detail }: Row) =>
    width < NARROW_PX
      ? measure(short, FONTS.name)
      : measure(long, FONTS.name) + Math.min(DETAIL_PX, measure(detail, FONTS.label));
  const needed = groups.flatMap(({ rows }) =>
    rows.map((row) => neededBy(row) + (width < NARROW_PX ? 23 : 29)),
  );
  const x = Math.min(width / 2, Math.max(names, Math.min(NAMES_SHARE_MAX * width, Math.max(0, ...needed))));
  return { x: Math.round(x), w: Math.max(1, Math.round(width - x - scales)) };
}

function heightOf(groups: readonly RowGroup[], size: keyof Row['height']): number {
  return groups
    .flatMap(({ heading, rows }) => [
      heading === null ? GAP_PX : HEADING_PX,
      ...rows.map(({ height }) => height[size]),
    ])
    .reduce((sum, each) => sum + each, 0);
}

/** Leaves out the least interesting tracks, from the bottom up, until the rest fits. */
function thatFit(
  all: readonly RowGroup[],
  roomPx: number,
  highlighted: ReadonlySet<TrackId>,
): readonly RowGroup[] {
  const interestOf = ({ id, interest }: Row) => interest + (highlighted.has(id) ? 600 : 0);
  const dullestFirst = all
    .flatMap(({ rows }) => rows)
    .reverse()
    .sort((a, b) => interestOf(a) - interestOf(b));
  let groups = all;
  for (const row of dullestFirst.slice(0, -1)) {
    if (heightOf(groups, 'least') <= roomPx) break;
    groups = groups
      .map((group) => ({ ...group, rows: group.rows.filter((each) => each !== row) }))
      .filter(({ rows }) => rows.length > 0);
  }
  return groups;
}

/** Returns the function that gives each track its height, so that together they fill `roomPx` as far as their limits allow. */
function heightsFor(groups: readonly RowGroup[], roomPx: number | null): (row: Row) => number {
  const usualPx = heightOf(groups, 'usual');
  const limit = roomPx !== null && roomPx < usualPx ? 'least' : 'most';
  const slackPx = heightOf(groups, limit) - usualPx;
  const share = roomPx === null || slackPx === 0 ? 0 : Math.min(1, (roomPx - usualPx) / slackPx);
  return ({ height }) => Math.floor(height.usual + share * (height[limit] - height.usual));
}

function drawBody(
  sheet: Sheet,
  groups: readonly RowGroup[],
  roomPx: number | null,
  rules: readonly Rule[],
  highlighted: ReadonlySet<TrackId>,
): Part & { rows: PlacedRow[] } {
  const heightOfRow = heightsFor(groups, roomPx);
  const back = new Pen(sheet);
  const pens = [back];
  const rows: PlacedRow[] = [];
  let y = 0;
  for (const group of groups) {
    const headingPen = new Pen(sheet);
    if (y > 0 || group.heading !== null)
      headingPen.path(PAINTS.baseline, linePath(0, y + 1.5, sheet.width, y + 1.5));
    if (group.heading !== null) drawHeading(headingPen, group.heading, group.rows.length, y);
    pens.push(headingPen);
    y += group.heading === null ? GAP_PX : HEADING_PX;
    for (const row of group.rows) {
      const [pen, h] = [new Pen(sheet), heightOfRow(row)];
      if (highlighted.has(row.id)) drawHighlight(back, row.id, y, h);
      drawName(pen, row, y, h, highlighted.has(row.id));
      row.draw(pen, y, h);
      pens.push(pen);
      rows.push({ id: row.id, name: `${row.names[0] ?? ''} ${row.detail}`.trim(), y, h });
      y += h;
    }
  }
  const vertical = (x: number) => linePath(x, 0, x, y);
  for (const { at } of axisTicks(back)) back.path(PAINTS.grid, vertical(back.x(at)));
  for (const { x, color } of rules) back.path({ color, opacity: 0.5, strokeWidth: 1 }, vertical(x));
  const front = new Pen(sheet);
  drawForksAndJoins(front, (id) => rows.find((row) => row.id === id));
  pens.push(front);
  return {
    height: y,
    rows,
    shapes: pens.flatMap(({ shapes }) => shapes),
    spots: pens.flatMap(({ spots }) => spots),
  };
}

function drawHighlight(pen: Pen, id: TrackId, y: number, h: number): void {
  const { culprits } = pen.sheet.tracks;
  pen.rect(PAINTS.highlight, { x: 0, y, w: pen.sheet.width, h });
  pen.rect({ color: 'accent' }, { x: 0, y, w: 2, h });
  // The period in which the selected lag built up is darker.
  if (culprits?.tracks.includes(id) === true && pen.shows(culprits))
    pen.rect({ ...PAINTS.highlight, opacity: 0.12 }, pen.boxOf(culprits, y, h));
}

function drawHeading(pen: Pen, heading: NonNullable<RowGroup['heading']>, shown: number, top: number): void {
  const y = top + HEADING_PX / 2 + 1;
  const style = { font: FONTS.strong, color: 'ink3', isBacked: true } as const;
  const name = pen.firstFitting(heading.names(shown), pen.right / 2, style.font);
  const x = Math.max(pen.left + 4, 4 + pen.text(name, 4, y, style) + 8);
  pen.text(pen.fitted(heading.notes, pen.right - x), x, y, { color: 'ink3', isBacked: true });
  pen.scaleText(heading.scale ?? '', y);
}

/** Writes a track's name. Its detail goes on a second line if the track is high enough, and otherwise after the name. */
function drawName(
  pen: Pen,
  { names, detail, swatch }: Row,
  top: number,
  h: number,
  isHighlighted: boolean,
): void {
  const x = swatch === undefined ? 6 : 16;
  const room = pen.left - x - 6;
  const isTwoLines = h >= 2 * LINE_PX + 10 && swatch === undefined && detail !== '';
  // The name of a Region or a server is level with its band, which is at the bottom if there is a lane above it.
  const bandY = h > 2 * LINE_PX - 4 && h < 48 ? h - 7.5 : h / 2;
  const y = top + (isTwoLines ? h / 2 - LINE_PX / 2 : bandY);
  if (swatch !== undefined) pen.rect({ color: swatch }, { x: 6, y: y - 3.5, w: 7, h: 7 });
  const name = pen.fitted(names, room, FONTS.name);
  const w = pen.text(name, x, y, { font: FONTS.name, color: isHighlighted ? 'accent' : 'ink' });
  if (isTwoLines) pen.text(pen.fitted([detail], room), x, y + LINE_PX, { color: 'ink3' });
  else pen.text(pen.fitted([detail], room - w - 6), x + w + 6, y, { color: 'ink3' });
}

import { clamp, rect } from '../base/geometry.ts';
import type { Frame, ProcessRow, StoreRow, ZoneRow } from '../../model/frame.ts';
import type { Rect, Size } from '../base/geometry.ts';
import type { StagePart } from '../state/tools.ts';
import {
  chartShareBelow,
  hasTide,
  layoutChart,
  leastTableHeight,
  widthBesideChart,
  withRangeBelow,
} from './chart-layout.ts';

/** With more stores than this, each zone gets one row, which opens on a click. */
const STORES_MAX = 12;
const TIDE_LEAST_PX = 46;
const SUBJECT_LEAST_PX = { usual: 190, tight: 104 };
/** The two histories, with the cards of a recovery below them. */
const RECOVERY_LEAST_PX = 270;
/** A chart below the stage, with the space above it. */
const CHART_LEAST_PX = 136;
/** Two clusters of four views, with their chart. */
const PHONE_BOARD_PX = 600;

/** The quantity of the main chart. Ids are fixed: they are its `data-chart`. */
export type ChartId = 'latency' | 'lag' | 'rpo' | 'cross-zone-traffic' | 'view-age';

/** What the stage has to show besides Regions and stores. */
export interface Parts {
  readonly hasChangefeed: boolean;
  readonly captures: number;
  readonly hasPd: boolean;
  /** PD is healthy and no part of the story, so its row goes before the stage scrolls. */
  readonly isPdOptional?: boolean;
  /** A picture of the story's subject takes the tide's place. */
  readonly hasSubject: boolean;
  /** Transactions are what the run is about, so cells are high enough for their locks. */
  readonly hasLocks?: boolean;
  /** Balances stand below their keys, above the tide. */
  readonly hasLedger?: boolean;
  /** The height of the strip of transactions on a page of 1440 × 900; 0 or absent without one. */
  readonly txnStripH?: number;
  /** The zones that have readers. */
  readonly readerZones?: readonly string[];
  /** The tide is that of the safe ts, and the chart is about reads. */
  readonly showsReads?: boolean;
  /** The chart of a design. Beside a tide it gives way to the lag, which shares the tide's scale. */
  readonly chart?: ChartId;
  /** A board takes the place of all rows. */
  readonly hasBoard?: boolean;
  /** It has several clusters. */
  readonly hasTallBoard?: boolean;
  readonly openZone: string | null;
  /** The story has a subject, so a switch between its picture and the tide needs a row. */
  readonly hasSwitch: boolean;
  /** In a low place it leaves parts out before it scrolls, as in an embed. */
  readonly shrinks?: boolean;
  /** A table of results stands below the chart, however few rows the captures have. */
  readonly hasTable?: boolean;
  /** A range is selected, and its table gets room below the chart wherever that stands. */
  readonly hasRange?: boolean;
  /** The upstream cluster is lost, and its servers fold into the row of the switch. */
  readonly isLost?: boolean;
  /** Rows and pictures are as low as they can be. */
  readonly isTight?: boolean;
  /** Without the rows of the captures and the target. */
  readonly hidesSink?: boolean;
  /** Without the client and the zones, and without the Regions' names. Hidden rows have no height. */
  readonly hidesCluster?: boolean;
  readonly hidesRegions?: boolean;
  /** One part alone, as in an embed; `present` is all but the chart. Null: everything. */
  readonly only: StagePart | 'present' | null;
}

/** What a layout needs of a store. A document has as much as a frame. */
interface Placed {
  readonly az: string;
}

/** One store, or all stores of a zone that is folded. */
export interface Line<S = StoreRow> {
  readonly stores: readonly S[];
  readonly y: number;
  readonly h: number;
  /** Its cells, which are centred in it. */
  readonly cellY: number;
  readonly cellH: number;
}

export interface Band<S = StoreRow> {
  readonly zone: ZoneRow;
  readonly box: Rect;
  readonly lines: readonly Line<S>[];
  readonly isFolded: boolean;
  /** The height of its readers' lane, which lies below its stores; 0 without readers. */
  readonly readersH: number;
}

/**
 * Left is the present, by key; right is the past, by time. All rectangles are in CSS pixels from the stage's corner. Those of the left
 * side span the key axis, and their labels stand left of them.
 */
export interface StageLayout<S = StoreRow> {
  /** At least what its rows need. In a lower place the stage scrolls. */
  readonly height: number;
  readonly hasPresent: boolean;
  readonly hasChart: boolean;
  /** 1 on a page of 1440 × 900. */
  readonly unit: number;
  /** Labels and cells have room for few words. */
  readonly isCompact: boolean;
  readonly isStacked: boolean;
  /** Some zone lists several stores. */
  readonly isCrowded: boolean;
  readonly client: Rect;
  readonly pd: Rect | null;
  readonly header: Rect;
  readonly bands: readonly Band<S>[];
  readonly showsReads: boolean;
  /** What a read of each reader takes and costs; null where there is no room. */
  readonly readCosts: Rect | null;
  readonly hasLocks: boolean;
  /** Both lie below the zones, and are as wide as they. */
  readonly ledger: Rect | null;
  readonly txnStrip: Rect | null;
  /** Its top edge is now. */
  readonly tide: Rect | null;
  readonly subject: Rect | null;
  /** The switch between the subject's picture and the tide. */
  readonly choice: Rect | null;
  /** The row of the lost servers, which stands for all rows above the picture. */
  readonly lost: Rect | null;
  readonly lanes: readonly Rect[];
  readonly target: Rect | null;
  readonly board: Rect | null;
  readonly chart: ChartId;
  /** Of a design's own quantity: the upper plot, and for the age of views also the lower. Otherwise empty. */
  readonly panels: readonly Rect[];
  readonly latency: Rect;
  readonly timeline: Rect;
  readonly lag: Rect | null;
  /** Above the chart and below it; null where there is no room. */
  readonly aboveChart: Rect | null;
  readonly belowChart: Rect | null;
  /** A row for the buttons of a range, where the plots are too small to hold them. */
  readonly rangeButtons?: Rect;
}

/** What both sides of the stage are laid out by. */
export interface Room extends Size, Pick<StageLayout, 'isCompact' | 'isStacked' | 'isCrowded'> {
  /** The width of the left side. */
  readonly stageW: number;
  /** The height that a chart below the stage takes from it; 0 for a chart beside it. */
  readonly chartH: number;
  /** A length that grows with the page, and is at least `least`. */
  readonly px: (size: number, least: number) => number;
}

interface Cluster<S> {
  readonly zones: readonly ZoneRow[];
  readonly stores: readonly S[];
}

export function layoutStage<S extends Placed>(
  cluster: Cluster<S>,
  size: Size,
  isPhone: boolean,
  pageUnit: number,
  parts: Parts,
): StageLayout<S> {
  const layout = fitStage(cluster, size, isPhone, pageUnit, parts);
  return parts.hasRange === true && layout.hasChart && layout.isStacked
    ? withRangeBelow(layout, size.w)
    : layout;
}

function fitStage<S extends Placed>(
  cluster: Cluster<S>,
  size: Size,
  isPhone: boolean,
  pageUnit: number,
  parts: Parts,
): StageLayout<S> {
  const unit = unitOf(size, pageUnit, parts);
  if (parts.hasBoard === true) return layoutBoard(size, isPhone, unit, parts);
  let layout = layoutParts(cluster, size, isPhone, unit, parts);
  // A phone scrolls with ease, and PD must stay within reach there.
  if (!isPhone && (layout.height > size.h || isTideSqueezed(layout))) {
    const hasPd = parts.hasPd && parts.isPdOptional !== true;
    const smaller = [{ hasPd }, { hasPd, isTight: true }].map((less) =>
      layoutParts(cluster, size, isPhone, unit, { ...parts, ...less }),
    );
    const fitting =
      smaller.find(({ height }) => height <= size.h) ?? (layout.txnStrip === null ? undefined : smaller[0]);
    if (fitting !== undefined) return fitting;
  }
  // On a phone, what a disaster would lose matters more than the rows of the captures.
  if (isPhone && parts.chart === 'rpo' && parts.hidesSink !== true && layout.height > size.h)
    return fitStage(cluster, size, isPhone, unit, { ...parts, hidesSink: true });
  for (const fewer of parts.shrinks === true ? fewerParts(parts, isPhone) : [])
    if (layout.height > size.h || isRecoverySqueezed(layout))
      layout = layoutParts(cluster, size, isPhone, unit, fewer);
  return layout;
}

/** A picture that stands alone takes its scale from its own room. */
function unitOf({ w, h }: Size, pageUnit: number, { hidesCluster, only }: Parts): number {
  return hidesCluster === true && only !== null ? Math.max(pageUnit, Math.min(w / 1_000, h / 330)) : pageUnit;
}

function isRecoverySqueezed({ lost, subject, isStacked, hasChart }: StageLayout<unknown>): boolean {
  return lost !== null && isStacked && hasChart && subject !== null && subject.h < RECOVERY_LEAST_PX;
}

function isTideSqueezed({ txnStrip, tide, unit }: StageLayout<unknown>): boolean {
  return txnStrip !== null && tide !== null && tide.h < 170 * unit;
}

/** The board has all the room that the chart leaves, and scrolls by itself. On a phone that has little, the chart goes. */
function layoutBoard<S extends Placed>(
  size: Size,
  isPhone: boolean,
  unit: number,
  parts: Parts,
): StageLayout<S> {
  const leastH =
    parts.shrinks === true && parts.hasTallBoard === true ? PHONE_BOARD_PX : 2 * CHART_LEAST_PX + 40;
  const isLow = isPhone && size.h < leastH;
  const bare = {
    hasChangefeed: false,
    hasPd: false,
    hasSubject: false,
    hasSwitch: false,
    hasLedger: false,
    txnStripH: 0,
    only: isLow ? 'present' : parts.only,
  } as const;
  // On a phone the chart scrolls before the board does.
  const h =
    isPhone && !isLow && parts.only === null && parts.shrinks !== true
      ? Math.max(size.h, PHONE_BOARD_PX)
      : size.h;
  const layout = layoutParts<S>({ zones: [], stores: [] }, { ...size, h }, isPhone, unit, {
    ...parts,
    ...bare,
  });
  const chartY = layout.hasChart ? (layout.panels[0]?.y ?? 0) - 8 : size.h;
  const board = isPhone ? rect(0, 0, size.w, chartY) : rect(0, 0, widthBesideChart(size.w), layout.height);
  return { ...layout, hasPresent: false, aboveChart: null, board };
}

/** First the chart below the stage goes, then the sink's rows, then the tide. The zones and a subject's picture stay. */
function fewerParts(parts: Parts, isPhone: boolean): readonly Parts[] {
  const withoutChart: Parts = { ...parts, only: parts.only ?? (isPhone ? 'present' : null) };
  const withoutSink = { ...withoutChart, hidesSink: true };
  const isAboutTide = parts.only === 'tide' || parts.only === 'latency';
  return [withoutChart, withoutSink, { ...withoutSink, hasChangefeed: isAboutTide && parts.hasChangefeed }];
}

function layoutParts<S extends Placed>(
  cluster: Cluster<S>,
  size: Size,
  isPhone: boolean,
  unit: number,
  parts: Parts,
): StageLayout<S> {
  const { w } = size;
  const { only } = parts;
  const groups =
    only === 'tide' || parts.isLost === true || parts.hidesCluster === true
      ? []
      : groupsOf(cluster.zones, cluster.stores, parts);
  const isStacked = isPhone && only !== 'latency';
  const stageW = isPhone || only !== null ? w : widthBesideChart(w);
  const traits = {
    isStacked,
    isCompact: stageW < 640,
    isCrowded: groups.some(({ lines }) => lines.length > 1),
  };
  const px = (length: number, least: number) => Math.round(Math.max(least, length * unit));
  const leastChartH = isStacked && only === null ? CHART_LEAST_PX : 0;
  const unsized = { ...traits, w, stageW, px };
  const h =
    only === 'latency'
      ? Math.max(size.h, 200)
      : Math.max(size.h, leastHeight(unsized, groups, parts) + leastChartH);
  const chartH =
    leastChartH === 0
      ? 0
      : clamp(
          Math.round(h * chartShareBelow(parts)),
          leastChartH - 10,
          h - leastHeight(unsized, groups, parts) - 10,
        );
  const room: Room = { ...unsized, h, chartH };
  const present = layoutPresent(room, groups, parts);
  const shown = {
    hasPresent: only !== 'latency' && parts.isLost !== true,
    hasChart: only === null || only === 'latency',
  };
  return {
    unit,
    height: h,
    board: null,
    lost: parts.isLost === true ? present.rows.choice : null,
    ...shown,
    ...traits,
    ...present.rows,
    ...layoutChart(room, present, parts),
  };
}

function hasSink({ hasChangefeed, hidesSink = false }: Parts): boolean {
  return hasChangefeed && !hidesSink;
}

/** Room for the pills, and above them for the first stretch of a read's way. */
function readersHeight({ px }: Pick<Room, 'px'>, { hasReaders }: Group): number {
  return hasReaders ? px(62, 44) : 0;
}

/** The heights of the rows that do not grow with the stage. */
function fixedHeights({ px, isStacked }: Pick<Room, 'px' | 'isStacked'>, parts: Parts) {
  const { hasSubject, hasSwitch, captures, only } = parts;
  const laneH =
    parts.isTight === true ? 17 : Math.max(17, Math.min(px(30, 23), px(100, 68) / Math.max(1, captures)));
  const targetH = px(32, 24);
  // The zones share what is left with the tide or the subject's picture, if there is one.
  const isShared = only !== 'map' && (hasTide(parts) || hasSubject);
  const gaps = { switched: px(30, 28), plain: isStacked ? 10 : px(28, 22) };
  const { hasLedger = false, txnStripH = 0 } = parts;
  const sinkH = hasSink(parts) ? px(10, 4) + captures * laneH + px(12, 4) + targetH : 0;
  // Beside a tide, the table has only the height of the rows below that.
  const tableH = isShared && !hasSubject && !isStacked ? leastTableHeight(parts) : 0;
  return {
    ledgerH: hasLedger ? px(txnStripH === 0 ? 84 : 66, 62) : 0,
    stripH: txnStripH === 0 ? 0 : px(txnStripH + 8, txnStripH * (isStacked ? 1 : 0.82) + 8),
    ...topHeights(px, parts),
    laneH,
    targetH,
    isShared,
    footH: Math.max(sinkH, tableH),
    spareH: Math.max(0, tableH - sinkH),
    gap: hasSwitch ? gaps.switched : Number(isShared && parts.hidesCluster !== true) * gaps.plain,
  };
}

function topHeights(px: Room['px'], { hidesCluster, hidesRegions, hasPd, isLost }: Parts) {
  const clientH = hidesCluster === true ? 0 : px(28, 22);
  const headerH = hidesRegions === true ? 0 : px(32, 22);
  return { clientH, headerH, top: isLost === true ? -2 : clientH * (hasPd ? 2 : 1) + headerH };
}

/** No row gets thinner than its words. */
function leastZonesHeight(
  room: Pick<Room, 'isCrowded' | 'px'>,
  groups: readonly Group[],
  { hasSubject, isTight = false }: Parts,
): number {
  const loneH = hasSubject || isTight ? 22 : 31;
  const storesH = ({ lines }: Group) => (room.isCrowded ? Math.max(1.4, lines.length) * 14 + 7 : loneH + 3);
  return groups.reduce((sum, group) => sum + storesH(group) + readersHeight(room, group), 0);
}

function leastHeight(room: Omit<Room, 'h' | 'chartH'>, groups: readonly Group[], parts: Parts): number {
  const { top, footH, gap, isShared, ledgerH, stripH } = fixedHeights(room, parts);
  const sharedH = parts.hasSubject
    ? SUBJECT_LEAST_PX[parts.isTight === true ? 'tight' : 'usual']
    : leastTideHeight(parts);
  return Math.ceil(
    top + leastZonesHeight(room, groups, parts) + ledgerH + stripH + gap + (isShared ? sharedH : 0) + footH,
  );
}

/** The safe ts has a second surface, and the line of stale reads. Locks lie above the surface. */
function leastTideHeight({ showsReads = false, hasLocks = false }: Parts): number {
  if (showsReads) return 2 * TIDE_LEAST_PX;
  return hasLocks ? 1.5 * TIDE_LEAST_PX : TIDE_LEAST_PX;
}

export type Present = ReturnType<typeof layoutPresent<unknown>>;

/** The rows on the key axis, and the two heights that a chart beside them lines up with. */
function layoutPresent<S>(room: Room, groups: readonly Group<S>[], parts: Parts) {
  const { h, stageW, chartH, isCompact, px } = room;
  const { clientH, headerH, top, laneH, targetH, footH, spareH, gap, isShared, ledgerH, stripH } =
    fixedHeights(room, parts);
  const { hasSubject, showsReads = false } = parts;
  const labelW = labelWidth(room, parts);
  const row = (y: number, height: number) =>
    rect(labelW, y, stageW - labelW - px(isCompact ? 0 : 10, 2), height);

  const client = row(parts.hasPd ? clientH : 0, clientH);
  const pd = parts.hasPd ? row(0, clientH) : null;
  const header = row(top - headerH, headerH);
  const free = h - (chartH === 0 ? 0 : chartH + 10) - top - footH - gap - ledgerH - stripH;
  const leastH = leastZonesHeight(room, groups, parts);
  const costsH =
    showsReads && !isCompact && parts.only === null && free - leastH > px(260, 220) ? px(76, 62) : 0;
  const zonesH = Math.max(leastH, zonesHeight(room, groups, parts, free - costsH));
  const bands = bandsOf(
    room,
    groups,
    rect(0, top, stageW, zonesH),
    px(isShared ? 32 : 48, 22),
    parts.hasLocks === true ? px(27, 22) : 18,
  );
  const ledgerY = top + zonesH + costsH;
  const below = row(ledgerY + ledgerH + stripH + gap, free - zonesH - costsH);

  const lanesY = below.y + below.h + px(10, 4) + spareH / 2;
  const lanes = Array.from({ length: hasSink(parts) ? parts.captures : 0 }, (_, i) =>
    row(lanesY + i * laneH, laneH),
  );
  const rows = {
    client,
    pd,
    header,
    bands,
    showsReads,
    readCosts: costsH === 0 ? null : row(top + zonesH, costsH),
    hasLocks: parts.hasLocks === true,
    ledger: ledgerH === 0 ? null : rect(0, ledgerY + 4, stageW, ledgerH - 4),
    txnStrip: stripH === 0 ? null : rect(0, ledgerY + ledgerH + 8, stageW, stripH - 8),
    tide: isShared && !hasSubject ? below : null,
    subject: hasSubject ? rect(0, below.y, stageW, below.h) : null,

    choice: parts.hasSwitch ? rect(0, below.y - gap, stageW, gap) : null,
    lanes,
    target: hasSink(parts) ? row(lanesY + lanes.length * laneH + px(12, 4) + spareH / 2, targetH) : null,
  };
  return { rows, zonesH: zonesH + costsH + ledgerH + stripH, footH, gap };
}

function labelWidth({ isCompact, isCrowded, px }: Room, { hasSubject, hasLocks = false }: Parts): number {
  if (isCompact) return isCrowded || hasSubject || hasLocks ? px(96, 96) : px(80, 80);
  return isCrowded ? px(214, 180) : px(196, 172);
}

/** A share of the free height, and no more than the rows of stores can use. */
function zonesHeight(room: Room, groups: readonly Group[], parts: Parts, free: number): number {
  const { isCrowded, px } = room;
  const count = groups.reduce((sum, { lines }) => sum + lines.length, 0);
  if (parts.hasSubject)
    return Math.min(
      free * 0.4,
      free - SUBJECT_LEAST_PX.usual,
      count * (isCrowded ? px(21, 16) : px(parts.hasLocks === true ? 50 : 36, 28)) + 8,
    );
  const readersH = groups.reduce((sum, group) => sum + readersHeight(room, group), 0);
  if (hasTide(parts) && parts.only !== 'map')
    return Math.min(
      free * (parts.hasLocks === true ? 0.45 : 0.61),
      free - leastTideHeight(parts),
      count * px(130, 70) + readersH,
    );
  return Math.min(free, count * px(190, 70) + readersH);
}

interface Group<S = unknown> {
  readonly zone: ZoneRow;
  readonly lines: readonly (readonly S[])[];
  readonly hasReaders: boolean;
  readonly isFolded: boolean;
}

function groupsOf<S extends Placed>(
  zones: readonly ZoneRow[],
  upstream: readonly S[],
  { openZone, readerZones = [] }: Parts,
): readonly Group<S>[] {
  return zones
    .filter(({ id }) => upstream.some(({ az }) => az === id) || readerZones.includes(id))
    .map((zone) => {
      const stores = upstream.filter(({ az }) => az === zone.id);
      const isFolded = upstream.length > STORES_MAX && stores.length > 1 && zone.id !== openZone;
      const lines = isFolded ? [stores] : stores.map((store) => [store]);
      return { zone, lines, isFolded, hasReaders: readerZones.includes(zone.id) };
    });
}

function bandsOf<S>(
  room: Room,
  groups: readonly Group<S>[],
  area: Rect,
  cellMax: number,
  cellLeast: number,
): Band<S>[] {
  const gap = room.px(4, 3);
  const lanes = groups.map((group) => readersHeight(room, group));
  // A zone of one row gets a little more than a row's share, for its name.
  const weights = groups.map(({ lines }) => Math.max(1.4, lines.length));
  const total = (all: readonly number[]) => all.reduce((sum, each) => sum + each, 0);
  const each = (area.h - gap * (groups.length - 1) - total(lanes)) / total(weights);
  let y = area.y;
  return groups.map(({ zone, lines, isFolded }, i) => {
    const [storesH, readersH] = [each * (weights[i] ?? 1), lanes[i] ?? 0];
    const box = rect(area.x, y, area.w, storesH + readersH);
    const pad = lines.length > 1 ? Math.min(4, storesH / 20) : 0;
    const h = (storesH - 2 * pad) / lines.length;
    const cellH = Math.round(
      clamp(h * (lines.length > 1 ? 0.66 : 0.42), Math.min(h - 2, cellLeast), cellMax),
    );
    y += box.h + gap;
    return {
      zone,
      box,
      isFolded,
      readersH,
      lines: lines.map((stores, k) => {
        const lineY = box.y + pad + k * h;
        return { stores, y: lineY, h, cellY: Math.round(lineY + (h - cellH) / 2), cellH };
      }),
    };
  });
}

/** How far above a chart beside the stage its title is centred: on the line of the Regions' names, even where those are hidden. */
export function titleRiseOf({ unit }: StageLayout): number {
  return Math.round(Math.max(22, 32 * unit)) / 2;
}

/** Each member's share of PD's row; empty without that row. */
export function pdMemberBoxes(
  { pd, unit }: StageLayout,
  { processes }: Frame,
): (ProcessRow & { readonly box: Rect })[] {
  if (pd === null) return [];
  const members = processes.filter(({ kind, cluster }) => kind === 'pd' && cluster === 'upstream');
  const w = Math.min(pd.w / members.length, Math.max(96, 124 * unit));
  return members.map((member, i) => ({ ...member, box: { ...pd, x: pd.x + i * w, w } }));
}

/** The space between two columns, which shrinks with them. */
export function gutterOf(columnW: number): number {
  if (columnW > 40) return 4;
  return columnW > 16 ? 3 : 1;
}

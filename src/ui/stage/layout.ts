import { clamp, rect } from '../base/geometry.ts';
import type { Frame, ProcessRow, StoreRow, ZoneRow } from '../../model/frame.ts';
import type { Rect, Size } from '../base/geometry.ts';
import { labelFont, textWidth } from '../base/text-width.ts';
import type { EmbeddableStagePart } from '../state/tools.ts';
import {
  stackedChartHeightShare,
  hasResolvedTsView,
  layoutChart,
  minTableHeight,
  widthBesideChart,
  addRangeControls,
} from './chart-layout.ts';

/** With more stores than this, each zone gets one row, which opens on a click. */
const STORES_MAX = 12;
/** Below this height no layout of the cluster diagram fits. The tightest is then used, so that all zones are in view without scrolling. */
const SLIT_PX = 260;
const PLOT_IN_VIEW_LEAST_PX = 120;
/** A phone whose cluster diagram is at least this wide lies on its side. */
const SIDEWAYS_PHONE_PX = 520;
/** From this width of the cluster diagram on, its labels have room for clocks in full, and for the switch between their designs. */
const WIDE_STAGE_PX = 800;
const WIDE_LABELS_PX = 204;
const TIDE_LEAST_PX = 46;
const SUBJECT_LEAST_PX = { usual: 190, tight: 104 };
/** The least height of a disaster's picture: the two clusters' histories, with the recovery cards below them. */
const RECOVERY_LEAST_PX = 270;
/** The least height of a chart below the cluster diagram, with the space above it. */
const CHART_LEAST_PX = 136;
/** The height that the panel of materialized views needs on a phone: two clusters of four views, with their chart. */
const PHONE_BOARD_PX = 600;
/** The height that the two plots beside the panel of materialized views need. */
const BOARD_LEAST_PX = 170;

/** The metric that the main chart plots. The ids must not change: they are the chart's `data-chart` attribute. */
export type ChartId = 'latency' | 'lag' | 'rpo' | 'cross-zone-traffic' | 'view-age';

/** What the cluster diagram has to show besides Regions and stores. */
export interface StageContentOptions {
  readonly hasChangefeed: boolean;
  readonly captures: number;
  readonly hasPd: boolean;
  /** True if PD is healthy and irrelevant to the story, so its row is dropped before the cluster diagram would scroll. */
  readonly isPdOptional?: boolean;
  /** True if a picture specific to the story, such as bank accounts, replaces the resolved-ts view. */
  readonly hasSubject: boolean;
  /** True if the run is about transactions, so cells are made high enough for their locks. */
  readonly hasLocks?: boolean;
  /** True if account balances are shown below their keys, above the resolved-ts view (tide). */
  readonly hasLedger?: boolean;
  /** The height of the strip that shows transactions, in pixels on a page of 1440 × 900; 0 or absent if there is no such strip. */
  readonly txnStripH?: number;
  /** The ids of the zones that have read clients. */
  readonly readerZones?: readonly string[];
  /** True if the resolved-ts view (tide) shows the safe ts, and the chart is about reads. */
  readonly showsReads?: boolean;
  /**
   * The metric to chart for the system design being shown. If the resolved-ts view is shown, the lag plot is drawn instead, since it shares
   * that view's range.
   */
  readonly chart?: ChartId;
  /** True if the panel of materialized views replaces all rows of the cluster diagram. */
  readonly hasBoard?: boolean;
  /** True if the panel of materialized views shows several clusters. */
  readonly hasTallBoard?: boolean;
  readonly openZone: string | null;
  /** The labels of the view switch. If there are none, no row is kept for the switch. */
  readonly switchLabels: readonly string[];
  /** True if the cluster diagram drops parts rather than scroll when it lacks height, as in an embed. */
  readonly shrinks?: boolean;
  /** True if room must be kept for a table of results below the chart. */
  readonly hasTable?: boolean;
  /** True if a time range is selected. Its table then gets room below the chart, wherever the chart is. */
  readonly hasRange?: boolean;
  readonly isZoomed?: boolean;
  /** True if the upstream cluster is lost. Its servers are then collapsed into the row that holds the view switch. */
  readonly isLost?: boolean;
  /** True if rows and pictures get their minimum heights. */
  readonly isTight?: boolean;
  /** True while the effects of a user's action on a store or Region are shown. A short phone then has the chart right under the zones. */
  readonly favoursZones?: boolean;
  /** True to hide the rows of the captures and of the changefeed's target. */
  readonly hidesSink?: boolean;
  /** `hidesCluster` hides the client and the zones, and `hidesRegions` the Regions' names. Hidden rows have no height. */
  readonly hidesCluster?: boolean;
  readonly hidesRegions?: boolean;
  /** The only part of the cluster diagram and its chart to show, as in an embed; `present` means all but the chart. Null shows everything. */
  readonly only: EmbeddableStagePart | 'present' | null;
}

/** What the layout needs to know of a store. Both a scenario's stores and a frame's have this field. */
interface Placed {
  readonly az: string;
}

/** A row of the cluster diagram: one store, or all stores of a collapsed zone. */
export interface StoreRowLayout<S = StoreRow> {
  readonly stores: readonly S[];
  readonly y: number;
  readonly h: number;
  /** The top of the row's cells, which are vertically centred in the row. */
  readonly cellY: number;
  readonly cellH: number;
}

export interface ZoneBand<S = StoreRow> {
  readonly zone: ZoneRow;
  readonly box: Rect;
  readonly lines: readonly StoreRowLayout<S>[];
  readonly isFolded: boolean;
  /** The height of the zone's row of read clients, below its stores; 0 if it has none. */
  readonly readersH: number;
}

/**
 * The positions of everything in the cluster diagram and its chart. The left side shows the present, by key; the right side shows the past,
 * by time. Rectangles are in CSS pixels from the top left corner. Those of the left side span the key axis, with their labels to the left.
 */
export interface StageLayout<S = StoreRow> {
  /** The height of the cluster diagram with its chart, at least what the rows need. In a shorter container the diagram scrolls. */
  readonly height: number;
  readonly hasPresent: boolean;
  readonly hasChart: boolean;
  /** The scale factor of lengths and text: 1 on a page of 1440 × 900. */
  readonly unit: number;
  /** True if the cluster diagram is so narrow that labels and cells use short texts. */
  readonly isCompact: boolean;
  readonly isStacked: boolean;
  /** True if some zone has a row for each of several stores. */
  readonly isCrowded: boolean;
  readonly client: Rect;
  readonly pd: Rect | null;
  readonly header: Rect;
  readonly bands: readonly ZoneBand<S>[];
  readonly showsReads: boolean;
  /** The row that shows the time and cost of each read client's reads; null if it is not shown. */
  readonly readCosts: Rect | null;
  readonly hasLocks: boolean;
  /** The row of account balances. Like `txnStrip`, it lies below the zones and is as wide as they are. */
  readonly ledger: Rect | null;
  readonly txnStrip: Rect | null;
  /** The area of the resolved-ts view (tide), whose top edge is the present time. */
  readonly tide: Rect | null;
  readonly subject: Rect | null;
  /** The row of the switch between the story's picture and the resolved-ts view (tide). */
  readonly choice: Rect | null;
  /** The width that the switch takes at the right end of that row; 0 without a switch. */
  readonly viewSwitchW: number;
  /** The single row for the servers lost in a disaster, which replaces all rows above the story's picture. */
  readonly lost: Rect | null;
  readonly lanes: readonly Rect[];
  readonly target: Rect | null;
  readonly board: Rect | null;
  readonly chart: ChartId;
  /** The plots of a design's own metric: the upper plot, and for the age of views also the lower. Empty for the latency chart. */
  readonly panels: readonly Rect[];
  readonly latency: Rect;
  readonly timeline: Rect;
  readonly lag: Rect | null;
  /** The free area above the chart; null if there is no room. `belowChart` is the same below the chart. */
  readonly aboveChart: Rect | null;
  readonly belowChart: Rect | null;
  /** The place of the zoom and clear buttons of a selected time range, unless they share the row of the chart's title. */
  readonly rangeButtons?: Rect;
  /** How much of the timeline's right end those buttons take, if they stand there. */
  readonly timelineCoveredPx?: number;
}

/** The available space and the scale from which the cluster diagram and its chart are laid out. */
export interface LayoutSpace extends Size, Pick<StageLayout, 'isCompact' | 'isStacked' | 'isCrowded'> {
  /** The width of the cluster diagram alone, without the chart beside it. */
  readonly stageW: number;
  /** The height taken by the chart when it is below the cluster diagram; 0 when it is beside the diagram. */
  readonly chartH: number;
  /** Scales a length with the page, to no less than `least` pixels. */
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
  content: StageContentOptions,
): StageLayout<S> {
  return addRangeControls(fitStage(cluster, size, isPhone, pageUnit, content), size, content);
}

function fitStage<S extends Placed>(
  cluster: Cluster<S>,
  size: Size,
  isPhone: boolean,
  pageUnit: number,
  content: StageContentOptions,
): StageLayout<S> {
  const unit = unitOf(size, pageUnit, content);
  if (content.hasBoard === true) return layoutBoard(size, isPhone, unit, content);
  let layout = layoutParts(cluster, size, isPhone, unit, content);
  const hasPd = content.hasPd && content.isPdOptional !== true;
  if (shrinksToFit(size, isPhone, content) && (layout.height > size.h || isTideSqueezed(layout))) {
    const smallerLayouts = [{ hasPd }, { hasPd, isTight: true }].map((less) =>
      layoutParts(cluster, size, isPhone, unit, { ...content, ...less }),
    );
    const fittingLayout =
      smallerLayouts.find(({ height }) => height <= size.h) ?? scrollingLayout(smallerLayouts, size);
    if (fittingLayout !== undefined) return fittingLayout;
  }
  if (isPhone && needsChartUnderZones(layout, size, content))
    return layoutParts(cluster, size, isPhone, unit, {
      ...content,
      hasPd,
      hasChangefeed: false,
      isTight: true,
    });
  // On a phone, what a disaster would lose matters more than the rows of the captures.
  if (isPhone && content.chart === 'rpo' && content.hidesSink !== true && layout.height > size.h)
    return fitStage(cluster, size, isPhone, unit, { ...content, hidesSink: true });
  for (const fewer of content.shrinks === true ? fewerParts(content, isPhone) : [])
    if (layout.height > size.h || isRecoverySqueezed(layout))
      layout = layoutParts(cluster, size, isPhone, unit, fewer);
  return layout;
}

/** False on an upright phone: scrolling is easy there, and PD's row must stay reachable. On its side, it needs the height for the zones. */
function shrinksToFit({ w, h }: Size, isPhone: boolean, { shrinks, only }: StageContentOptions): boolean {
  return !isPhone || (h < SLIT_PX && w >= SIDEWAYS_PHONE_PX && shrinks !== true && only === null);
}

/** Returns the scale factor of the cluster diagram. A picture that is embedded alone is scaled to its own size, if that makes it larger. */
function unitOf({ w, h }: Size, pageUnit: number, { hidesCluster, only }: StageContentOptions): number {
  return hidesCluster === true && only !== null ? Math.max(pageUnit, Math.min(w / 1_000, h / 330)) : pageUnit;
}

/** Chooses the layout to scroll when neither the one without PD's row (`smaller`) nor the tight one fits; undefined for the full one. */
function scrollingLayout<S>(
  [smaller, tight]: readonly StageLayout<S>[],
  { h }: Size,
): StageLayout<S> | undefined {
  if (h < SLIT_PX) return tight;
  return smaller?.txnStrip === null ? undefined : smaller;
}

/** True if a user's action on a store or Region is being shown, and the Regions' names and the latency plot cannot both be in view. */
function needsChartUnderZones(
  { hasChart, header, latency }: StageLayout<unknown>,
  { h }: Size,
  { favoursZones = false, hasSubject }: StageContentOptions,
): boolean {
  return favoursZones && !hasSubject && hasChart && latency.y + latency.h - header.y > h;
}

function isRecoverySqueezed({ lost, subject, isStacked, hasChart }: StageLayout<unknown>): boolean {
  return lost !== null && isStacked && hasChart && subject !== null && subject.h < RECOVERY_LEAST_PX;
}

function isTideSqueezed({ txnStrip, tide, unit }: StageLayout<unknown>): boolean {
  return txnStrip !== null && tide !== null && tide.h < 170 * unit;
}

/**
 * Lays out the panel of materialized views, which takes all the room that the chart leaves and scrolls by itself. On a short phone screen
 * the chart is dropped.
 */
function layoutBoard<S extends Placed>(
  size: Size,
  isPhone: boolean,
  unit: number,
  content: StageContentOptions,
): StageLayout<S> {
  const leastH =
    content.shrinks === true && content.hasTallBoard === true ? PHONE_BOARD_PX : 2 * CHART_LEAST_PX + 40;
  const isShortPhone = isPhone && size.h < leastH;
  const minimalContent = {
    hasChangefeed: false,
    hasPd: false,
    hasSubject: false,
    switchLabels: [],
    hasLedger: false,
    txnStripH: 0,
    only: isShortPhone ? 'present' : content.only,
  } as const;
  // On a phone, let the chart scroll out of sight rather than shrink the panel of views until that panel scrolls.
  const h =
    isPhone && !isShortPhone && content.only === null && content.shrinks !== true
      ? Math.max(size.h, PHONE_BOARD_PX)
      : Math.max(size.h, isPhone ? 0 : BOARD_LEAST_PX);
  const layout = layoutParts<S>({ zones: [], stores: [] }, { ...size, h }, isPhone, unit, {
    ...content,
    ...minimalContent,
  });
  const chartY = layout.hasChart ? (layout.panels[0]?.y ?? 0) - 8 : size.h;
  const board = isPhone ? rect(0, 0, size.w, chartY) : rect(0, 0, widthBesideChart(size.w), layout.height);
  return { ...layout, hasPresent: false, aboveChart: null, board };
}

/**
 * Returns ever smaller sets of panes to try when height is short: first without the chart below the cluster diagram, then without the
 * sink's rows, then without the resolved-ts view. The zones and the story's picture always stay.
 */
function fewerParts(content: StageContentOptions, isPhone: boolean): readonly StageContentOptions[] {
  const withoutChart: StageContentOptions = {
    ...content,
    only: content.only ?? (isPhone ? 'present' : null),
  };
  const withoutSink = { ...withoutChart, hidesSink: true };
  const isAboutTide = content.only === 'tide' || content.only === 'latency';
  return [withoutChart, withoutSink, { ...withoutSink, hasChangefeed: isAboutTide && content.hasChangefeed }];
}

function layoutParts<S extends Placed>(
  cluster: Cluster<S>,
  size: Size,
  isPhone: boolean,
  unit: number,
  content: StageContentOptions,
): StageLayout<S> {
  const { w } = size;
  const { only } = content;
  const groups =
    only === 'tide' || content.isLost === true || content.hidesCluster === true
      ? []
      : groupsOf(cluster.zones, cluster.stores, content);
  const isStacked = isPhone && only !== 'latency';
  const stageW = isPhone || only !== null ? w : widthBesideChart(w);
  const traits = {
    isStacked,
    isCompact: stageW < 640,
    isCrowded: groups.some(({ lines }) => lines.length > 1),
  };
  const scaledPx = (length: number, minPx: number) => Math.round(Math.max(minPx, length * unit));
  const leastChartH = isStacked && only === null ? CHART_LEAST_PX : 0;
  const roomWithoutHeight = { ...traits, w, stageW, px: scaledPx };
  const h =
    only === 'latency'
      ? Math.max(size.h, 200)
      : Math.max(size.h, leastHeight(roomWithoutHeight, groups, content) + leastChartH);
  const chartH =
    leastChartH === 0
      ? 0
      : clamp(
          Math.round(h * stackedChartHeightShare(content)),
          leastChartH - 10,
          h - leastHeight(roomWithoutHeight, groups, content) - 10,
        );
  const space: LayoutSpace = { ...roomWithoutHeight, h, chartH };
  const present = layoutPresent(space, groups, content);
  const shownParts = {
    hasPresent: only !== 'latency' && content.isLost !== true,
    hasChart: only === null || only === 'latency',
  };
  return {
    unit,
    height: h,
    board: null,
    lost: content.isLost === true ? present.rows.choice : null,
    viewSwitchW: viewSwitchWidth(content.switchLabels, unit),
    ...shownParts,
    ...traits,
    ...present.rows,
    ...layoutChart(present.rows.tide === null ? inView(space, size, content) : space, present, content),
  };
}

/** Limits the room of a single plot beside the diagram to the part in view, so that a low pane does not cut the plot in half. */
function inView(space: LayoutSpace, { h }: Size, content: StageContentOptions): LayoutSpace {
  const isSinglePlot = (content.chart ?? 'latency') === 'latency' && minTableHeight(content) === 0;
  return isSinglePlot && !space.isStacked && content.only === null && h < SLIT_PX
    ? { ...space, h: clamp(h, PLOT_IN_VIEW_LEAST_PX, space.h) }
    : space;
}

function hasSink({ hasChangefeed, hidesSink = false }: StageContentOptions): boolean {
  return hasChangefeed && !hidesSink;
}

/** Returns the height of a zone's row of read clients: room for their labels, and above those for the start of a read's path. */
function readersHeight({ px }: Pick<LayoutSpace, 'px'>, { hasReaders }: Group): number {
  return hasReaders ? px(62, 44) : 0;
}

/** The heights of the rows that do not grow with the cluster diagram. */
function fixedHeights(
  { px, isStacked }: Pick<LayoutSpace, 'px' | 'isStacked'>,
  content: StageContentOptions,
) {
  const { hasSubject, switchLabels, captures, only } = content;
  const laneH =
    content.isTight === true ? 17 : Math.max(17, Math.min(px(30, 23), px(100, 68) / Math.max(1, captures)));
  const targetH = px(32, 24);
  // The zones share the remaining height with the resolved-ts view or the story's own picture, if there is one.
  const sharesHeight = only !== 'map' && (hasResolvedTsView(content) || hasSubject);
  const gaps = { switched: px(30, 28), plain: isStacked ? 17 : px(28, 22) };
  const { hasLedger = false, txnStripH = 0 } = content;
  const sinkH = hasSink(content) ? px(10, 4) + captures * laneH + px(12, 4) + targetH : 0;
  // If the chart is beside the resolved-ts view, its table of metrics is only as tall as the rows below that view. So make those rows tall
  // enough for the table.
  const tableH = sharesHeight && !hasSubject && !isStacked ? minTableHeight(content) : 0;
  return {
    ledgerH: hasLedger ? px(txnStripH === 0 ? 84 : 66, 62) : 0,
    stripH: txnStripH === 0 ? 0 : px(txnStripH + 8, txnStripH * (isStacked ? 1 : 0.82) + 8),
    ...topHeights(px, content),
    laneH,
    targetH,
    isShared: sharesHeight,
    footH: Math.max(sinkH, tableH),
    spareH: Math.max(0, tableH - sinkH),
    gap:
      switchLabels.length > 0
        ? gaps.switched
        : Number(sharesHeight && content.hidesCluster !== true) * gaps.plain,
  };
}

function topHeights(
  px: LayoutSpace['px'],
  { hidesCluster, hidesRegions, hasPd, isLost }: StageContentOptions,
) {
  const clientH = hidesCluster === true ? 0 : px(28, 22);
  const headerH = hidesRegions === true ? 0 : px(32, 22);
  return { clientH, headerH, top: isLost === true ? -2 : clientH * (hasPd ? 2 : 1) + headerH };
}

/** Returns the least total height of the zones, at which no row is lower than its text. */
function leastZonesHeight(
  room: Pick<LayoutSpace, 'isCrowded' | 'px'>,
  groups: readonly Group[],
  { hasSubject, isTight = false }: StageContentOptions,
): number {
  const loneH = hasSubject || isTight ? 22 : 31;
  const storesH = ({ lines }: Group) => (room.isCrowded ? Math.max(1.4, lines.length) * 14 + 7 : loneH + 3);
  return groups.reduce((sum, group) => sum + storesH(group) + readersHeight(room, group), 0);
}

function leastHeight(
  room: Omit<LayoutSpace, 'h' | 'chartH'>,
  groups: readonly Group[],
  content: StageContentOptions,
): number {
  const { top, footH, gap, isShared, ledgerH, stripH } = fixedHeights(room, content);
  const sharedH = content.hasSubject
    ? SUBJECT_LEAST_PX[content.isTight === true ? 'tight' : 'usual']
    : leastTideHeight(content);
  return Math.ceil(
    top + leastZonesHeight(room, groups, content) + ledgerH + stripH + gap + (isShared ? sharedH : 0) + footH,
  );
}

/**
 * Returns the least height of the resolved-ts view. A safe ts adds a second level and the line of stale reads, and locks need room above
 * the resolved ts.
 */
function leastTideHeight({ showsReads = false, hasLocks = false }: StageContentOptions): number {
  if (showsReads) return 2 * TIDE_LEAST_PX;
  return hasLocks ? 1.5 * TIDE_LEAST_PX : TIDE_LEAST_PX;
}

export type KeyRowsLayout = ReturnType<typeof layoutPresent<unknown>>;

/** Lays out the rows that span the key axis. Also returns the heights that a chart beside them lines up with. */
function layoutPresent<S>(room: LayoutSpace, groups: readonly Group<S>[], content: StageContentOptions) {
  const { h, stageW, chartH, isCompact, px } = room;
  const { clientH, headerH, top, laneH, targetH, footH, spareH, gap, isShared, ledgerH, stripH } =
    fixedHeights(room, content);
  const { hasSubject, showsReads = false } = content;
  const labelW = labelWidth(room, content);
  const row = (y: number, height: number) =>
    rect(labelW, y, stageW - labelW - px(isCompact ? 0 : 10, 2), height);

  const client = row(content.hasPd ? clientH : 0, clientH);
  const pdBox = content.hasPd ? row(0, clientH) : null;
  const header = row(top - headerH, headerH);
  const freeHeight = h - (chartH === 0 ? 0 : chartH + 10) - top - footH - gap - ledgerH - stripH;
  const leastH = leastZonesHeight(room, groups, content);
  const costsH =
    showsReads && !isCompact && content.only === null && freeHeight - leastH > px(260, 220) ? px(76, 62) : 0;
  const zonesH = Math.max(leastH, zonesHeight(room, groups, content, freeHeight - costsH));
  const bands = bandsOf(
    room,
    groups,
    rect(0, top, stageW, zonesH),
    px(isShared ? 32 : 48, 22),
    content.hasLocks === true ? px(27, 22) : 18,
  );
  const ledgerY = top + zonesH + costsH;
  const boxBelowZones = row(ledgerY + ledgerH + stripH + gap, freeHeight - zonesH - costsH);

  const lanesY = boxBelowZones.y + boxBelowZones.h + px(10, 4) + spareH / 2;
  const lanes = Array.from({ length: hasSink(content) ? content.captures : 0 }, (_, i) =>
    row(lanesY + i * laneH, laneH),
  );
  const rows = {
    client,
    pd: pdBox,
    header,
    bands,
    showsReads,
    readCosts: costsH === 0 ? null : row(top + zonesH, costsH),
    hasLocks: content.hasLocks === true,
    ledger: ledgerH === 0 ? null : rect(0, ledgerY + 4, stageW, ledgerH - 4),
    txnStrip: stripH === 0 ? null : rect(0, ledgerY + ledgerH + 8, stageW, stripH - 8),
    tide: isShared && !hasSubject ? boxBelowZones : null,
    subject: hasSubject ? rect(0, boxBelowZones.y, stageW, boxBelowZones.h) : null,

    choice: content.switchLabels.length > 0 ? rect(0, boxBelowZones.y - gap, stageW, gap) : null,
    lanes,
    target: hasSink(content) ? row(lanesY + lanes.length * laneH + px(12, 4) + spareH / 2, targetH) : null,
  };
  return { rows, zonesH: zonesH + costsH + ledgerH + stripH, footH, gap };
}

function labelWidth(
  { isCompact, isCrowded, stageW, px }: LayoutSpace,
  { hasSubject, hasLocks = false }: StageContentOptions,
): number {
  if (isCompact) return isCrowded || hasSubject || hasLocks ? px(96, 96) : px(102, 102);
  if (stageW >= WIDE_STAGE_PX && !hasLocks) return px(236, WIDE_LABELS_PX);
  return isCrowded ? px(214, 180) : px(196, 172);
}

/** Returns the height of the zones: a share of the free height, and no more than the rows of stores can use. */
function zonesHeight(
  room: LayoutSpace,
  groups: readonly Group[],
  content: StageContentOptions,
  free: number,
): number {
  const { isCrowded, px } = room;
  const count = groups.reduce((sum, { lines }) => sum + lines.length, 0);
  if (content.hasSubject)
    return Math.min(
      free * 0.4,
      free - SUBJECT_LEAST_PX.usual,
      count * (isCrowded ? px(21, 16) : px(content.hasLocks === true ? 50 : 36, 28)) + 8,
    );
  const readersH = groups.reduce((sum, group) => sum + readersHeight(room, group), 0);
  if (hasResolvedTsView(content) && content.only !== 'map')
    return Math.min(
      free * (content.hasLocks === true ? 0.45 : 0.61),
      free - leastTideHeight(content),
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
  { openZone, readerZones = [] }: StageContentOptions,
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
  room: LayoutSpace,
  groups: readonly Group<S>[],
  area: Rect,
  cellMax: number,
  cellLeast: number,
): ZoneBand<S>[] {
  const gap = room.px(4, 3);
  const readerLaneHeights = groups.map((group) => readersHeight(room, group));
  // A zone of one row gets a little more than a row's share, for its name.
  const weights = groups.map(({ lines }) => Math.max(1.4, lines.length));
  const total = (all: readonly number[]) => all.reduce((sum, each) => sum + each, 0);
  const heightPerWeight = (area.h - gap * (groups.length - 1) - total(readerLaneHeights)) / total(weights);
  let y = area.y;
  return groups.map(({ zone, lines, isFolded }, i) => {
    const [storesH, readersH] = [heightPerWeight * (weights[i] ?? 1), readerLaneHeights[i] ?? 0];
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

/** Returns how far above the chart its title is centred, in pixels: level with the Regions' names, even if those are hidden. */
export function chartTitleOffset({ unit }: StageLayout): number {
  return Math.round(Math.max(22, 32 * unit)) / 2;
}

/** Returns the width of the view switch, with the font, padding and borders that `.stage-choice` gives its buttons. */
function viewSwitchWidth(labels: readonly string[], unit: number): number {
  const font = labelFont(12.5, unit, 600);
  return labels.reduce((w, label) => w + textWidth(label, font) + 1.3 * font.px + 4, 0);
}

/** Returns the place of the switch between the designs of timestamps, right above the stores' clocks; null if it has no room there. */
export function clockSwitchBox({ header, bands, hasPresent, hasLocks }: StageLayout<unknown>): Rect | null {
  const hasRoom = hasPresent && !hasLocks && bands.length > 0 && header.h > 0 && header.x >= WIDE_LABELS_PX;
  return hasRoom ? { ...header, x: 0, w: header.x - 6 } : null;
}

/** Returns each PD member with its box in PD's row; empty if that row is not shown. */
export function pdMemberBoxes(
  { pd, unit }: StageLayout,
  { processes }: Frame,
): (ProcessRow & { readonly box: Rect })[] {
  if (pd === null) return [];
  const members = processes.filter(({ kind, cluster }) => kind === 'pd' && cluster === 'upstream');
  const w = Math.min(pd.w / members.length, Math.max(92, 102 * unit));
  return members.map((member, i) => ({ ...member, box: { ...pd, x: pd.x + i * w, w } }));
}

/** The space between two columns, which shrinks with them. */
export function columnGapFor(columnW: number): number {
  if (columnW > 40) return 4;
  return columnW > 16 ? 3 : 1;
}

import { rect } from '../base/geometry.ts';
import type { Rect, Size } from '../base/geometry.ts';
import type { StageContentOptions, KeyRowsLayout, LayoutSpace, StageLayout } from './layout.ts';

/** Lays out the chart's plots and its table, beside the cluster diagram or below it. */

/** The chart's share of the width, beside the cluster diagram. `story.css` has the same value. */
const CHART_SHARE = 0.32;
/** The least width of a chart beside the cluster diagram: enough for its axis, its last value, and the table or legend below it. */
const CHART_LEAST_WIDTH_PX = 248;
/** The least height of the results table: a header and three rows, with the space above them. */
const TABLE_LEAST_PX = 76;
/** The height of a selected time range's table: a header, up to six rows and a note, with the space above them. */
const RANGE_TABLE_PX = 122;
/** The side of a range's button that shows an icon, with its margin. */
export const RANGE_BUTTON_PX = 26;

type ChartLayout = Pick<
  StageLayout,
  'chart' | 'panels' | 'latency' | 'timeline' | 'lag' | 'aboveChart' | 'belowChart'
>;

export function widthBesideChart(w: number): number {
  return Math.min(w * (1 - CHART_SHARE), w - CHART_LEAST_WIDTH_PX);
}

/** The share of the height for a chart below the cluster diagram. */
export function stackedChartHeightShare({ hasBoard, hidesCluster }: StageContentOptions): number {
  if (hasBoard === true) return 0.3;
  return hidesCluster === true ? 0.5 : 0.25;
}

export function layoutChart(
  room: LayoutSpace,
  present: KeyRowsLayout,
  content: StageContentOptions,
): ChartLayout {
  if (content.only === 'latency')
    return chartBeside(
      { ...room, stageW: 0 },
      { ...present, rows: { ...present.rows, tide: null } },
      { ...content, chart: 'latency' },
    );
  const chartContent: StageContentOptions =
    present.rows.tide === null ? content : { ...content, chart: 'latency' };
  return room.isStacked || content.only !== null
    ? chartBelow(room, chartContent)
    : chartBeside(room, present, chartContent);
}

export function hasResolvedTsView({ hasChangefeed, showsReads = false }: StageContentOptions): boolean {
  return hasChangefeed || showsReads;
}

export function minTableHeight({ hasRange = false, hasTable = false }: StageContentOptions): number {
  if (hasRange) return RANGE_TABLE_PX;
  return hasTable ? TABLE_LEAST_PX : 0;
}

/**
 * Finds room for the buttons of a time range where they cannot stand beside the chart's title: on a phone, and where the title may scroll
 * out of sight. A phone has no room to spare for the range's table, so it gets rows for both, and scrolls. Otherwise the buttons take the end
 * of the timeline, beyond the playhead.
 */
export function addRangeControls<S>(
  layout: StageLayout<S>,
  { w: width, h }: Size,
  { hasRange = false, isZoomed = false }: StageContentOptions,
): StageLayout<S> {
  const { hasChart, isStacked, height, timeline } = layout;
  if (!hasChart || !(hasRange || isZoomed) || (!isStacked && height <= h)) return layout;
  if (isStacked && hasRange) {
    const rangeButtons = rect(0, height + 2, width, RANGE_BUTTON_PX);
    const belowChart = rect(0, rangeButtons.y + rangeButtons.h, width, RANGE_TABLE_PX - 6);
    return { ...layout, rangeButtons, belowChart, height: belowChart.y + belowChart.h };
  }
  const w = (Number(isZoomed) + 2 * Number(hasRange)) * RANGE_BUTTON_PX;
  const y = timeline.y + (timeline.h - RANGE_BUTTON_PX) / 2;
  return {
    ...layout,
    rangeButtons: rect(timeline.x + timeline.w - w, y, w, RANGE_BUTTON_PX),
    timelineCoveredPx: w,
  };
}

function chartBelow({ w, h, chartH }: LayoutSpace, content: StageContentOptions): ChartLayout {
  const area = rect(46, h - chartH, w - 46, chartH);
  return { ...plotsIn(area, 22, content, null), aboveChart: null, belowChart: null };
}

function chartBeside(room: LayoutSpace, present: KeyRowsLayout, content: StageContentOptions): ChartLayout {
  const { w, h, stageW, px } = room;
  const { client, header, tide } = present.rows;
  const x = stageW + px(68, 50);
  const titleH = px(32, 22);
  const top = content.hasBoard === true ? titleH - px(6, 2) : Math.max(header.y, client.h) + titleH;
  const hasRoom = content.hasRange === true || h >= (content.hasTable === true ? 260 : 440);
  const ownTableH = hasRoom ? px(112, Math.max(TABLE_LEAST_PX, minTableHeight(content))) : 0;
  // If the resolved-ts view is shown, the lag plot gets the same position and scale, so that the checkpoint line continues into the lag
  // curve. The latency plot then gets the height of the zones' rows.
  const [latencyH, trackH, tableH] =
    tide === null || content.hidesCluster === true
      ? [null, px(28, 22), ownTableH]
      : [present.zonesH, present.gap, present.footH];
  const boxAbove = rect(x, -px(9, 6), w - x, client.h + px(6, 4));
  const table = rect(x, h - tableH + px(10, 6), w - x, tableH - px(10, 6));
  return {
    ...plotsIn(rect(x, top, w - x, h - top - tableH), trackH, content, latencyH),
    aboveChart: boxAbove,
    belowChart: tableH >= TABLE_LEAST_PX ? table : null,
  };
}

/**
 * Divides the chart's area into an upper plot, the timeline and a lower plot. The plots are latency and, if the resolved-ts view is shown,
 * lag; or else a design's main metric and latency. Without `fixedH` the upper plot is a little taller.
 */
function plotsIn(area: Rect, trackH: number, content: StageContentOptions, fixedH: number | null) {
  const { chart = 'latency' } = content;
  const plotsH = area.h - trackH;
  const share = {
    latency: hasResolvedTsView(content) ? 0.54 : 1,
    'view-age': 0.5,
    lag: 0.6,
    // With the cluster hidden no write is visible, so the plot of data at risk takes the whole chart.
    rpo: content.hidesCluster === true ? 1 : 0.6,
    'cross-zone-traffic': 0.6,
  }[chart];
  const upperH = (hasResolvedTsView(content) ? fixedH : null) ?? Math.round(plotsH * share);
  const row = (offset: number, h: number) => rect(area.x, area.y + offset, area.w, h);
  const [upper, timeline, lower] = [
    row(0, upperH),
    row(upperH, trackH),
    row(upperH + trackH, plotsH - upperH),
  ];
  if (chart === 'latency')
    return { chart, panels: [], latency: upper, timeline, lag: hasResolvedTsView(content) ? lower : null };
  return {
    chart,
    panels: chart === 'view-age' ? [upper, lower] : [upper],
    latency: lower,
    timeline,
    lag: null,
  };
}

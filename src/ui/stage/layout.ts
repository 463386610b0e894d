import { clamp, rect } from '../base/geometry.ts';
import type { ZoneRow, Frame, StoreRow } from '../../model/frame.ts';
import type { Rect, Size } from '../base/geometry.ts';
import { storeZones } from '../base/lookup.ts';

/** With more stores than this, each zone gets one row, which opens on a click. */
const STORES_MAX = 12;
/** The chart's share of the width, beside the stage. `story.css` has the same figure. */
const CHART_SHARE = 0.32;

/** What the stage has to show besides Regions and stores. */
export interface Parts {
  readonly hasChangefeed: boolean;
  readonly captures: number;
  readonly hasPd: boolean;
  /** A picture of the story's subject takes the tide's place. */
  readonly hasSubject: boolean;
  readonly openZone: string | null;
}

/** One store, or all stores of a zone that is folded. */
export interface Line {
  readonly stores: readonly StoreRow[];
  readonly y: number;
  readonly h: number;
  /** Its cells, which are centred in it. */
  readonly cellY: number;
  readonly cellH: number;
}

export interface Band {
  readonly zone: ZoneRow;
  readonly box: Rect;
  readonly lines: readonly Line[];
  readonly isFolded: boolean;
}

/**
 * Left is the present, by key; right is the past, by time. All rectangles are in CSS pixels from the stage's corner. Those of the left
 * side span the key axis, and their labels stand left of them.
 */
export interface StageLayout {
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
  readonly bands: readonly Band[];
  /** Its top edge is now. */
  readonly tide: Rect | null;
  readonly subject: Rect | null;
  readonly lanes: readonly Rect[];
  readonly target: Rect | null;
  readonly latency: Rect;
  readonly timeline: Rect;
  readonly lag: Rect | null;
  /** Above the chart and below it; null where there is no room. */
  readonly aboveChart: Rect | null;
  readonly belowChart: Rect | null;
}

/** What both sides of the stage are laid out by. */
interface Room extends Size, Pick<StageLayout, 'isCompact' | 'isStacked' | 'isCrowded'> {
  /** The width of the left side. */
  readonly stageW: number;
  /** The height that a chart below the stage takes from it; 0 for a chart beside it. */
  readonly chartH: number;
  /** A length that grows with the page, and is at least `least`. */
  readonly px: (size: number, least: number) => number;
}

export function layoutStage(
  frame: Frame,
  { w, h }: Size,
  isStacked: boolean,
  unit: number,
  parts: Parts,
): StageLayout {
  const groups = groupsOf(frame, parts.openZone);
  const stageW = isStacked ? w : w * (1 - CHART_SHARE);
  const stackedH = Math.round(h * (parts.hasChangefeed ? 0.25 : 0.22));
  const traits = {
    isStacked,
    isCompact: stageW < 640,
    isCrowded: groups.some(({ lines }) => lines.length > 1),
  };
  const px = (size: number, least: number) => Math.round(Math.max(least, size * unit));
  const room: Room = { ...traits, w, h, stageW, chartH: isStacked ? stackedH : 0, px };
  const present = layoutPresent(room, groups, parts);
  const past = isStacked ? chartBelow(room, parts) : chartBeside(room, present, parts);
  return { unit, ...traits, ...present.rows, ...past };
}

/** The rows on the key axis, and the two heights that a chart beside them lines up with. */
function layoutPresent(room: Room, groups: readonly Group[], parts: Parts) {
  const { h, stageW, chartH, isStacked, isCompact, px } = room;
  const { hasChangefeed, hasSubject } = parts;
  const labelW = labelWidth(room, parts);
  const row = (y: number, height: number) =>
    rect(labelW, y, stageW - labelW - px(isCompact ? 0 : 10, 2), height);

  const client = row(0, px(28, 22));
  const pd = parts.hasPd ? row(client.h, px(28, 22)) : null;
  const header = row(client.h + (pd?.h ?? 0), px(32, 22));
  const top = header.y + header.h;

  const laneH = Math.min(px(30, 23), px(100, 68) / Math.max(1, parts.captures));
  const targetH = px(32, 24);
  const footH = hasChangefeed ? px(10, 4) + parts.captures * laneH + px(12, 4) + targetH : 0;

  // The zones share what is left with the tide or the subject's picture, if there is one.
  const isShared = hasChangefeed || hasSubject;
  const sharedGap = isStacked ? 10 : px(28, 22);
  const gap = isShared ? sharedGap : 0;
  const free = h - (isStacked ? chartH + 10 : 0) - top - footH - gap;
  const zonesH = zonesHeight(room, groups, parts, free);
  const bands = bandsOf(groups, rect(0, top, stageW, zonesH), px(4, 3), px(isShared ? 32 : 48, 22));
  const below = row(top + zonesH + gap, free - zonesH);

  const lanesY = below.y + below.h + px(10, 4);
  const lanes = Array.from({ length: hasChangefeed ? parts.captures : 0 }, (_, i) =>
    row(lanesY + i * laneH, laneH),
  );
  const rows = {
    client,
    pd,
    header,
    bands,
    tide: hasChangefeed && !hasSubject ? below : null,
    subject: hasSubject ? rect(0, below.y - gap / 2, stageW, below.h + gap / 2) : null,
    lanes,
    target: hasChangefeed ? row(lanesY + lanes.length * laneH + px(12, 4), targetH) : null,
  };
  return { rows, zonesH, footH };
}

function labelWidth({ isCompact, isCrowded, px }: Room, { hasSubject }: Parts): number {
  if (isCompact) return isCrowded || hasSubject ? 96 : 80;
  return isCrowded ? px(214, 180) : px(176, 166);
}

/** A share of the free height, and no more than the rows of stores can use. */
function zonesHeight({ isCrowded, px }: Room, groups: readonly Group[], parts: Parts, free: number): number {
  const count = groups.reduce((sum, { lines }) => sum + lines.length, 0);
  if (parts.hasSubject) return Math.min(free * 0.4, count * (isCrowded ? px(21, 16) : px(34, 22)) + 8);
  if (parts.hasChangefeed) return Math.min(free * 0.61, count * px(130, 70));
  return Math.min(free, count * px(190, 70));
}

type ChartLayout = Pick<StageLayout, 'latency' | 'timeline' | 'lag' | 'aboveChart' | 'belowChart'>;

function chartBelow({ w, h, chartH }: Room, parts: Parts): ChartLayout {
  const area = rect(40, h - chartH, w - 40, chartH);
  return { ...plotsIn(area, 22, parts, null), aboveChart: null, belowChart: null };
}

function chartBeside(room: Room, present: ReturnType<typeof layoutPresent>, parts: Parts): ChartLayout {
  const { w, h, stageW, px } = room;
  const { client, header, tide } = present.rows;
  const x = stageW + px(68, 50);
  const top = header.y + header.h;
  const ownTableH = h >= 440 ? px(112, 84) : 0;
  // Beside a tide the lag has the tide's place and scale, so the checkpoint line draws its curve.
  const [latencyH, tableH] = tide === null ? [null, ownTableH] : [present.zonesH, present.footH];
  const above = rect(stageW + px(24, 16), -px(9, 6), w - stageW - px(24, 16), client.h + px(6, 4));
  const table = rect(x, h - tableH + px(10, 6), w - x, tableH - px(10, 6));
  return {
    ...plotsIn(rect(x, top, w - x, h - top - tableH), px(28, 22), parts, latencyH),
    aboveChart: w - stageW >= 380 ? above : null,
    belowChart: tableH >= 76 ? table : null,
  };
}

/** The latency, the timeline, and the lag if there is a changefeed. Without `fixedH` the latency gets a little more than the lag. */
function plotsIn(area: Rect, trackH: number, { hasChangefeed }: Parts, fixedH: number | null) {
  const plotsH = area.h - trackH;
  const latencyH = hasChangefeed ? (fixedH ?? Math.round(plotsH * 0.54)) : plotsH;
  const row = (offset: number, h: number) => rect(area.x, area.y + offset, area.w, h);
  return {
    latency: row(0, latencyH),
    timeline: row(latencyH, trackH),
    lag: hasChangefeed ? row(latencyH + trackH, plotsH - latencyH) : null,
  };
}

interface Group {
  readonly zone: ZoneRow;
  readonly lines: readonly (readonly StoreRow[])[];
  readonly isFolded: boolean;
}

function groupsOf(frame: Frame, openZone: string | null): readonly Group[] {
  const upstream = frame.stores.filter(({ cluster }) => cluster === 'upstream');
  return storeZones(frame).map((zone) => {
    const stores = upstream.filter(({ az }) => az === zone.id);
    const isFolded = upstream.length > STORES_MAX && stores.length > 1 && zone.id !== openZone;
    return { zone, lines: isFolded ? [stores] : stores.map((store) => [store]), isFolded };
  });
}

function bandsOf(groups: readonly Group[], area: Rect, gap: number, cellMax: number): Band[] {
  // A zone of one row gets a little more than a row's share, for its name.
  const weights = groups.map(({ lines }) => Math.max(1.4, lines.length));
  const each = (area.h - gap * (groups.length - 1)) / weights.reduce((sum, weight) => sum + weight, 0);
  let y = area.y;
  return groups.map(({ zone, lines, isFolded }, i) => {
    const box = rect(area.x, y, area.w, each * (weights[i] ?? 1));
    const pad = lines.length > 1 ? Math.min(4, box.h / 20) : 0;
    const h = (box.h - 2 * pad) / lines.length;
    const cellH = Math.round(clamp(h * (lines.length > 1 ? 0.66 : 0.42), Math.min(h - 2, 18), cellMax));
    y += box.h + gap;
    return {
      zone,
      box,
      isFolded,
      lines: lines.map((stores, k) => {
        const lineY = box.y + pad + k * h;
        return { stores, y: lineY, h, cellY: Math.round(lineY + (h - cellH) / 2), cellH };
      }),
    };
  });
}

/** The space between two columns, which shrinks with them. */
export function gutterOf(columnW: number): number {
  if (columnW > 40) return 4;
  return columnW > 16 ? 3 : 1;
}

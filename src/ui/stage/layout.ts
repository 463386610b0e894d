import { clamp, rect } from '../base/geometry.ts';
import type { AzRow, Frame, StoreRow } from '../../model/frame.ts';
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
  readonly zone: AzRow;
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

export function layoutStage(
  frame: Frame,
  { w, h }: Size,
  isStacked: boolean,
  unit: number,
  parts: Parts,
): StageLayout {
  const { hasChangefeed, hasSubject } = parts;
  const px = (size: number, least: number) => Math.round(Math.max(least, size * unit));
  const groups = groupsOf(frame, parts.openZone);
  const isCrowded = groups.some(({ lines }) => lines.length > 1);
  const stageW = isStacked ? w : w * (1 - CHART_SHARE);
  const isCompact = stageW < 640;
  const labelW = isCompact
    ? isCrowded || hasSubject
      ? 96
      : 80
    : px(isCrowded ? 214 : 176, isCrowded ? 180 : 166);
  const row = (y: number, height: number) =>
    rect(labelW, y, stageW - labelW - px(isCompact ? 0 : 10, 2), height);
  const chartH = isStacked ? Math.round(h * (hasChangefeed ? 0.25 : 0.22)) : 0;

  const client = row(0, px(28, 22));
  const pd = parts.hasPd ? row(client.h, px(28, 22)) : null;
  const header = row(client.h + (pd?.h ?? 0), px(32, 22));
  const top = header.y + header.h;
  const laneH = hasChangefeed ? Math.min(px(30, 23), px(100, 68) / Math.max(1, parts.captures)) : 0;
  const targetH = hasChangefeed ? px(32, 24) : 0;
  const footH = hasChangefeed ? px(10, 4) + parts.captures * laneH + px(12, 4) + targetH : 0;
  const gap = hasChangefeed || hasSubject ? (isStacked ? 10 : px(28, 22)) : 0;
  const free = h - (isStacked ? chartH + 10 : 0) - top - footH - gap;
  const lineCount = groups.reduce((sum, { lines }) => sum + lines.length, 0);
  const wantedH = hasSubject
    ? Math.min(free * 0.4, lineCount * px(isCrowded ? 21 : 34, isCrowded ? 16 : 22) + 8)
    : hasChangefeed
      ? free * 0.61
      : free;
  const zonesH = Math.min(wantedH, free * (gap === 0 ? 1 : 0.7), lineCount * px(gap === 0 ? 190 : 130, 70));
  const bands = bandsOf(groups, rect(0, top, stageW, zonesH), px(4, 3), px(gap === 0 ? 48 : 32, 22));

  const below = row(top + zonesH + gap, free - zonesH);
  const lanesY = below.y + below.h + px(10, 4);
  const lanes = Array.from({ length: hasChangefeed ? parts.captures : 0 }, (_, i) =>
    row(lanesY + i * laneH, laneH),
  );
  const tide = hasChangefeed && !hasSubject ? below : null;

  const chartX = isStacked ? 40 : stageW + px(68, 50);
  const chart = (y: number, height: number) => rect(chartX, y, w - chartX, height);
  const chartTop = isStacked ? h - chartH : top;
  const tableH = isStacked ? 0 : tide !== null ? footH : h >= 440 ? px(112, 84) : 0;
  const trackH = isStacked ? 22 : px(28, 22);
  const plotsH = h - chartTop - tableH - trackH;
  // Beside a tide the lag has the tide's scale, so the checkpoint line draws its curve.
  const latencyH = !hasChangefeed ? plotsH : tide !== null && !isStacked ? zonesH : Math.round(plotsH * 0.54);
  return {
    unit,
    isCompact,
    isStacked,
    isCrowded,
    client,
    pd,
    header,
    bands,
    tide,
    subject: hasSubject ? rect(0, below.y - gap / 2, stageW, below.h + gap / 2) : null,
    lanes,
    target: hasChangefeed ? row(lanesY + lanes.length * laneH + px(12, 4), targetH) : null,
    latency: chart(chartTop, latencyH),
    timeline: chart(chartTop + latencyH, trackH),
    lag: hasChangefeed ? chart(chartTop + latencyH + trackH, plotsH - latencyH) : null,
    aboveChart:
      isStacked || w - stageW < 380
        ? null
        : rect(stageW + px(24, 16), -px(9, 6), w - stageW - px(24, 16), client.h + px(6, 4)),
    belowChart: tableH >= 76 ? chart(h - tableH + px(10, 6), tableH - px(10, 6)) : null,
  };
}

interface Group {
  readonly zone: AzRow;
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
  return columnW > 40 ? 4 : columnW > 16 ? 3 : 1;
}

import { rect } from '../base/geometry.ts';
import type { Rect } from '../base/geometry.ts';
import { briefZoneName, zoneName } from '../base/zone-name.ts';
import { labelFont, textWidth } from '../base/text-width.ts';
import type { ZoneRow } from '../../model/frame.ts';
import type { ZoneBand, StoreRowLayout, StageLayout } from './layout.ts';

/** The width of a zone's label `RTT 1.5 ms` at a font size of 11 px, with a gap after it. */
const ROUND_TRIP_PX = 60;

export interface StoreLabelBoxes {
  /** The outline of the store inside its zone, around its labels and replicas. */
  readonly card: Rect;
  readonly name: Rect;
  /** The box of the store's clock; null if there is no room. */
  readonly clock: Rect | null;
  /** The box beside the store's name that says what kind of clock it has; null if there is no room. */
  readonly clockKind: Rect | null;
}

interface LabelBoxes {
  readonly zone: Rect;
  /** The box of the round trip to the other zones, below the zone's name; null if there is no room. */
  readonly roundTrip: Rect | null;
  readonly ofLine: (line: StoreRowLayout<unknown>) => StoreLabelBoxes;
}

export function zoneLabelOf({ isCompact }: StageLayout<unknown>, zone: ZoneRow): string {
  return isCompact ? briefZoneName(zone) : zoneName(zone);
}

/** Lays out the left side of a zone's band: a column with the zone's name, and beside it a card for each store with its name and clock. */
export function layoutLabels(
  layout: StageLayout<unknown>,
  band: ZoneBand<unknown>,
  wantsClock = true,
): LabelBoxes {
  const { unit, isCompact, isCrowded, header } = layout;
  const left = isCompact ? 4 : 12 * unit;
  const lineH = Math.max(14, 20 * unit);
  const font = labelFont(15, unit, 600, 12);
  const nameW = Math.max(...layout.bands.map(({ zone }) => textWidth(zoneLabelOf(layout, zone), font)));
  const wantedW = isCompact ? nameW + 2 : Math.max(nameW + 8, ROUND_TRIP_PX * Math.max(1, 1.1 * unit));
  const [onPhone, otherwise] = isCrowded ? [0.6, 0.36] : [0.75, 0.6];
  const zoneW = Math.min((header.x - left) * (isCompact ? onPhone : otherwise), wantedW);
  const h = band.box.h - band.readersH;
  const hasTwoLines = h >= 2 * lineH;
  const zone = rect(left, band.box.y + (h - (hasTwoLines ? 2 : 1) * lineH) / 2, zoneW, lineH);
  const cardX = left + zoneW;
  const cardW = Math.min(band.box.w - (isCompact ? 0 : 3), header.x + header.w + 3) - cardX;
  const x = cardX + (isCompact ? 3 : Math.max(6, 9 * unit));
  const textW = header.x - x - (isCompact ? 0 : 2);

  // With several stores in a zone, each has one line. Otherwise the clock is below the store's name, if the band is high enough.
  const listed = ({ y, h: rowH }: StoreRowLayout<unknown>): StoreLabelBoxes => {
    const w = isCompact ? textW : Math.max(44, 52 * unit);
    return {
      card: rect(cardX, y + 0.5, cardW, rowH - 1),
      name: rect(x, y, w, rowH),
      clock: !isCompact && rowH >= 11 ? rect(x + w, y, textW - w, rowH) : null,
      clockKind: null,
    };
  };
  const single = ({ y, h: rowH, cellH }: StoreRowLayout<unknown>): StoreLabelBoxes => {
    const cardH = Math.min(rowH - Math.max(3, rowH / 7), Math.max(cellH, 2 * lineH) + 14 * unit);
    const card = rect(cardX, y + (rowH - cardH) / 2, cardW, cardH);
    if (!wantsClock || !hasTwoLines)
      return { card, name: rect(x, y + (rowH - lineH) / 2, textW, lineH), clock: null, clockKind: null };
    const w = Math.min(textW, isCompact ? 40 : Math.max(44, 54 * unit));
    return {
      card,
      name: rect(x, zone.y, w, lineH),
      clock: rect(x, zone.y + lineH, textW, lineH),
      clockKind: rect(x + w, zone.y, textW - w, lineH),
    };
  };
  return {
    zone,
    roundTrip: hasTwoLines ? { ...zone, y: zone.y + lineH } : null,
    ofLine: isCrowded ? listed : single,
  };
}

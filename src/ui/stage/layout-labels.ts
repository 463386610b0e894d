import { rect } from '../base/geometry.ts';
import type { Rect } from '../base/geometry.ts';
import { zoneName } from '../base/zone-name.ts';
import { labelFont, textWidth } from '../base/text-width.ts';
import type { ZoneBand, StoreRowLayout, StageLayout } from './layout.ts';

export interface StoreLabelBoxes {
  readonly name: Rect;
  /** The box of the store's clock; null if there is no room. */
  readonly clock: Rect | null;
}

interface LabelBoxes {
  readonly zone: Rect;
  readonly ofLine: (line: StoreRowLayout<unknown>) => StoreLabelBoxes;
  /** The box of the hint that explains timestamps, below the first clock; null if it is not shown. */
  readonly hint: Rect | null;
}

/** Lays out the labels to the left of a zone's band: the zone's name, and each store's name and clock. */
export function layoutLabels(
  layout: StageLayout<unknown>,
  band: ZoneBand<unknown>,
  isFirst: boolean,
  wantsClock = true,
): LabelBoxes {
  const { unit, isCompact, isCrowded, header } = layout;
  const left = isCompact ? 4 : 12 * unit;
  const lineH = Math.max(14, 20 * unit);
  const font = labelFont(15, unit, 600, 12);
  const maxNameWidth = Math.max(...layout.bands.map(({ zone }) => textWidth(zoneName(zone), font)));
  // On a phone a store's label is only its number, which leaves more room for the zone's name.
  const [onPhone, otherwise] = isCrowded ? [0.6, 0.36] : [0.75, 0.6];
  const share = isCompact ? onPhone : otherwise;
  const zoneW = Math.min((header.x - left) * share, maxNameWidth + 8);
  const box = { ...band.box, h: band.box.h - band.readersH };
  const centredBox = rect(left, box.y + (box.h - lineH) / 2, zoneW, lineH);
  return isCrowded
    ? listed(layout, centredBox)
    : single(layout, { ...band, box }, centredBox, isFirst, wantsClock);
}

/** Lays out the labels when zones have several stores: the stores are listed beside the zone's name, each with its clock. */
function listed({ header, isCompact, unit }: StageLayout<unknown>, zone: Rect): LabelBoxes {
  const x = zone.x + zone.w;
  const nameW = isCompact ? header.x - x - 2 : Math.max(48, 56 * unit);
  const ofLine = ({ y, h }: StoreRowLayout<unknown>) => ({
    name: rect(x, y, nameW, h),
    clock: !isCompact && h >= 11 ? rect(x + nameW, y, header.x - x - nameW - 6, h) : null,
  });
  return { zone, ofLine, hint: null };
}

/** Lays out the labels of a zone with one store: the zone's and the store's name, and below them the clock if the band is high enough. */
function single(
  { header, isCompact }: StageLayout<unknown>,
  { box, isFolded }: ZoneBand<unknown>,
  centred: Rect,
  isFirst: boolean,
  wantsClock: boolean,
): LabelBoxes {
  const { x: left, w: zoneW, h: lineH } = centred;
  const line = (y: number, h = lineH) => rect(left, y, header.x - left, h);
  const topFor = (lines: number) => box.y + (box.h - lines * lineH) / 2;
  // On a phone the zone's name has a line of its own, if the zone's band is three lines high.
  if (isCompact && box.h >= 3 * lineH) {
    const top = topFor(3);
    const name = { ...line(top + lineH), w: header.x - left - 2 };
    return { zone: line(top), ofLine: () => ({ name, clock: line(top + 2 * lineH, lineH + 2) }), hint: null };
  }
  const hasClock = wantsClock && box.h >= 2 * lineH;
  const hasHint = hasClock && isFirst && !isCompact && !isFolded && box.h > 3.4 * lineH;
  const top = topFor((hasClock ? 2 : 1) + (hasHint ? 0.8 : 0));
  const name = rect(left + zoneW, top, header.x - left - zoneW - 2, lineH);
  return {
    zone: { ...centred, y: top },
    ofLine: () => ({ name, clock: hasClock ? line(top + lineH, lineH + 2) : null }),
    hint: hasHint ? line(top + 2 * lineH + 2, 0.8 * lineH) : null,
  };
}

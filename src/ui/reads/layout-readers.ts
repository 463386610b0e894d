import { clamp, rect } from '../base/geometry.ts';
import type { Rect } from '../base/geometry.ts';
import type { StageRenderState } from '../stage/render-state.ts';
import type { ShownReadClient } from './readers.ts';

export interface PlacedReadClient {
  readonly reader: ShownReadClient;
  /** The part of the key axis reserved for this read client alone. */
  readonly slot: Pick<Rect, 'x' | 'w'>;
  readonly pill: Rect;
  /** The box of the read client's zone. */
  readonly zone: Rect;
  /** The y of the labels on a read's path, between the zone's stores and the read client's pill. */
  readonly wordsY: number;
}

/**
 * Places the read clients, which share the key axis evenly in the order of their keys. Each is as near to its keys as its share allows. A
 * client whose zone has no band is left out.
 */
export function layoutReadClients(
  readers: readonly ShownReadClient[],
  { layout, axis }: Pick<StageRenderState, 'layout' | 'axis'>,
): PlacedReadClient[] {
  const { header, unit } = layout;
  const columnOf = (key: string) => axis.columns.findLast(({ startKey }) => startKey <= key) ?? header;
  const middleOf = ({ firstKey, lastKey }: ShownReadClient) => {
    const last = columnOf(lastKey);
    return (columnOf(firstKey).x + last.x + last.w) / 2;
  };

  const slotW = header.w / readers.length;
  // Leave room right of the read client's pill for the line from a stuck safe ts to its cause.
  const [w, h] = [
    Math.min(slotW - (slotW > 160 ? 22 : 4), Math.max(170, 280 * unit)),
    Math.round(Math.max(22, 30 * unit)),
  ];
  return readers
    .toSorted((a, b) => middleOf(a) - middleOf(b))
    .flatMap((reader, i) => {
      const band = layout.bands.find(({ zone }) => zone.id === reader.az);
      if (band === undefined) return [];
      const slot = { x: header.x + i * slotW + 2, w: slotW - 4 };
      const bottom = band.box.y + band.box.h;
      const pill = rect(
        clamp(middleOf(reader) - w / 2, slot.x, slot.x + slot.w - w),
        bottom - h - Math.max(4, 8 * unit),
        w,
        h,
      );
      const line = band.lines.at(-1);
      const top = line === undefined ? band.box.y : line.cellY + line.cellH;
      return [
        { reader, slot, pill, zone: band.box, wordsY: Math.max((top + pill.y) / 2, pill.y - 22 * unit) },
      ];
    });
}

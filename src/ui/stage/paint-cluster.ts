import type { RegionRow } from '../../model/frame.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import { drawHatching } from '../base/canvas.ts';
import { rect } from '../base/geometry.ts';
import { hibernatingRegions, regionsById } from '../base/lookup.ts';
import type { ActionHighlights } from '../narration/highlights.ts';
import { cellExtentOf } from './key-axis.ts';
import type { StoreRowLayout } from './layout.ts';
import { paintArrowhead } from './paint-writes.ts';
import { withOpacity, verticalLine } from '../base/pen.ts';
import type { PaintContext } from './render-state.ts';

/**
 * Paints the bins into which Regions are grouped when they are too many for a cell each. A bin is darker the more of its Regions the row's
 * stores lead, blue if most hibernate, and in the accent colour if any has no leader.
 */
export function paintRegionBins(context: PaintContext): void {
  const { ctx, colours, layout, axis, frame } = context;
  const bins = axis.columns.filter(({ isBin }) => isBin);
  if (bins.length === 0) return;
  const regions = regionsById(frame.regions);
  // The number of rows sets the shading: a row of stores that leads its even share of a bin's Regions is painted at two thirds of full
  // darkness.
  const rows = layout.bands.reduce((sum, { lines }) => sum + lines.length, 0);
  const hibernatingIds = hibernatingRegions(frame.peers);
  for (const { stores, cellY, cellH } of layout.bands.flatMap(({ lines }) => lines)) {
    const liveStoreIds = new Set(stores.flatMap(({ id, health }) => (health === 'down' ? [] : [id])));
    if (liveStoreIds.size === 0) {
      drawHatching(ctx, rect(layout.header.x, cellY, layout.header.w, cellH), 0, colours.hatch);
      continue;
    }
    for (const { regions: ids, x, w } of bins) {
      const { held, led, lost, sleeping } = tally(ids, regions, liveStoreIds, hibernatingIds);
      if (held === 0) continue;
      if (lost > 0) {
        ctx.fillStyle = colours.accent;
        ctx.globalAlpha = 0.45 + (0.55 * lost) / held;
      } else {
        ctx.fillStyle = 2 * sleeping > held ? colours.water : colours.ink;
        ctx.globalAlpha = 0.1 + 0.9 * Math.min(1, (led * rows) / (1.5 * ids.length));
      }
      ctx.fillRect(x, cellY, w - 0.5, cellH);
    }
    ctx.globalAlpha = 1;
  }
}

/** Counts the Regions of a bin that the stores hold, and how many of those are led by the stores, have no leader, or hibernate. */
function tally(
  ids: readonly RegionId[],
  regions: ReadonlyMap<RegionId, RegionRow>,
  stores: ReadonlySet<StoreId>,
  asleep: ReadonlySet<RegionId>,
) {
  const counts = { held: 0, led: 0, lost: 0, sleeping: 0 };
  for (const id of ids) {
    const region = regions.get(id);
    if (region === undefined || !region.stores.some((store) => stores.has(store))) continue;
    counts.held++;
    if (stores.has(region.leader)) counts.led++;
    if (region.leader === 0) counts.lost++;
    if (asleep.has(id)) counts.sleeping++;
  }
  return counts;
}

/** Paints the boundary that a split added, the boundary that a merge removed, and the arrow of a leader transfer. */
export function paintHighlights(context: PaintContext): void {
  const { narrative, layout, axis, colours, isMarked } = context;
  if (!isMarked) return;
  const { cut, seam, transfer } = narrative.highlights;
  const lines = layout.bands.flatMap((band) => band.lines);
  const isInsideColumn = (key: string) =>
    key !== '' && axis.columns.every(({ startKey }) => startKey !== key);
  if (cut !== undefined && !isInsideColumn(cut.key)) {
    const last = layout.tide ?? layout.bands.at(-1)?.box ?? layout.header;
    verticalLine(context, axis.xOf(cut.key), layout.header.y + 4, last.y + last.h + 3, {
      colour: colours.accent,
      width: 2,
    });
  }
  for (const key of [seam?.startKey ?? '', seam?.endKey ?? ''].filter(isInsideColumn))
    for (const { cellY, cellH } of lines)
      verticalLine(context, axis.xOf(key), cellY - 4, cellY + cellH + 4, {
        colour: colours.ink3,
        width: 1.5,
        dashes: [4, 3],
      });
  if (transfer !== undefined) paintTransfer(context, transfer, lines);
}

function paintTransfer(
  context: PaintContext,
  transfer: NonNullable<ActionHighlights['transfer']>,
  lines: readonly StoreRowLayout[],
): void {
  const { axis, colours } = context;
  const column = axis.columnOf(transfer.region);
  const [from, to] = [transfer.from, transfer.to].map((store) =>
    lines.find(({ stores }) => stores.some(({ id }) => id === store)),
  );
  if (column === undefined || from === undefined || to === undefined || from === to) return;
  const direction = Math.sign(to.y - from.y);
  const [y0, y1] =
    direction > 0 ? [from.cellY + from.cellH, to.cellY - 1] : [from.cellY, to.cellY + to.cellH + 1];
  const x = column.x + cellExtentOf(column).w * 0.86;
  withOpacity(context, 0.9, () => {
    verticalLine(context, x, y0, y1 - 8 * direction, { colour: colours.accent, width: 2.5 });
    paintArrowhead(context, x, y1, 6, colours.accent, direction);
  });
}

import { hatch } from '../base/canvas.ts';
import { rect } from '../base/geometry.ts';
import { hibernating, regionsById } from '../base/lookup.ts';
import { arrowhead } from './paint-writes.ts';
import { faded, upright } from './pen.ts';
import type { Picture } from './scene.ts';

/** Regions that are too many for a cell each: a bin is the darker the more of them its row leads, and blue where most hibernate. */
export function paintBins(picture: Picture): void {
  const { ctx, colours, layout, axis, frame } = picture;
  const bins = axis.columns.filter(({ isBin }) => isBin);
  if (bins.length === 0) return;
  const regions = regionsById(frame.regions);
  // A row that leads its even share of a bin is two thirds dark.
  const rows = layout.bands.reduce((sum, { lines }) => sum + lines.length, 0);
  const asleep = hibernating(frame.peers);
  for (const { stores, cellY, cellH } of layout.bands.flatMap(({ lines }) => lines)) {
    const own = new Set(stores.flatMap(({ id, health }) => (health === 'down' ? [] : [id])));
    if (own.size === 0) hatch(ctx, rect(layout.header.x, cellY, layout.header.w, cellH), 0, colours.hatch);
    for (const { regions: ids, x, w } of own.size === 0 ? [] : bins) {
      let [held, led, lost, sleeping] = [0, 0, 0, 0];
      for (const id of ids) {
        const region = regions.get(id);
        if (region === undefined || !region.stores.some((store) => own.has(store))) continue;
        held++;
        if (asleep.has(id)) sleeping++;
        if (own.has(region.leader)) led++;
        if (region.leader === 0) lost++;
      }
      if (held === 0) continue;
      ctx.fillStyle = lost > 0 ? colours.accent : 2 * sleeping > held ? colours.water : colours.ink;
      ctx.globalAlpha =
        lost > 0 ? 0.45 + (0.55 * lost) / held : 0.1 + 0.9 * Math.min(1, (led * rows) / (1.5 * ids.length));
      ctx.fillRect(x, cellY, w - 0.5, cellH);
    }
    ctx.globalAlpha = 1;
  }
}

/** The cut of a split, the seam that a merge closed, and the way that a leader went. */
export function paintHighlights(picture: Picture): void {
  const { narrative, layout, axis, colours, isMarked } = picture;
  if (!isMarked) return;
  const { cut, seam, transfer } = narrative.highlights;
  const lines = layout.bands.flatMap((band) => band.lines);
  const isInside = (key: string) => key !== '' && axis.columns.every(({ startKey }) => startKey !== key);
  if (cut !== undefined && !isInside(cut.key)) {
    const last = layout.tide ?? layout.bands.at(-1)?.box ?? layout.header;
    upright(picture, axis.xOf(cut.key), layout.header.y + 4, last.y + last.h + 3, colours.accent, 2);
  }
  for (const key of [seam?.startKey ?? '', seam?.endKey ?? ''].filter(isInside))
    for (const { cellY, cellH } of lines)
      upright(picture, axis.xOf(key), cellY - 4, cellY + cellH + 4, colours.ink3, 1.5, [4, 3]);
  const column = axis.columnOf(transfer?.region ?? 0);
  const [from, to] = [transfer?.from, transfer?.to].map((store) =>
    lines.find(({ stores }) => stores.some(({ id }) => id === store)),
  );
  if (column === undefined || from === undefined || to === undefined || from === to) return;
  const direction = Math.sign(to.y - from.y);
  const [y0, y1] =
    direction > 0 ? [from.cellY + from.cellH, to.cellY - 1] : [from.cellY, to.cellY + to.cellH + 1];
  const x = column.x + column.w * 0.86;
  faded(picture, 0.9, () => {
    upright(picture, x, y0, y1 - 8 * direction, colours.accent, 2.5);
    arrowhead(picture, x, y1, 6, colours.accent, direction);
  });
}

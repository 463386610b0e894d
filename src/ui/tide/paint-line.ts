import { roundRect } from '../base/canvas.ts';
import type { Point, Rect } from '../base/geometry.ts';
import { dot, stroke, widthOf, write } from '../base/pen.ts';
import type { Hold } from '../causes/line.ts';
import { cellsOf } from '../stage/key-axis.ts';
import type { Column } from '../stage/key-axis.ts';
import type { Line } from '../stage/layout.ts';
import type { Picture } from '../stage/scene.ts';
import { say } from '../strings/index.ts';

/** The Line: from a stuck surface at `y` up to the replica that it waits for, and on to the lock that holds that one back. */
export function paintLine(picture: Picture, tide: Rect, column: Column, y: number, hold: Hold): void {
  const { layout, colours } = picture;
  const lines = layout.bands.flatMap((band) => band.lines);
  const end = lines.findLast((line) =>
    line.stores.some(({ id, health }) => health !== 'down' && hold.stores.includes(id)),
  );
  const cells = cellsOf(column);
  const x = cells.x + cells.w - Math.min(12, cells.w / 4);

  if (end !== undefined) {
    const ends = [
      { x, y },
      { x, y: end.cellY + end.cellH },
    ];
    stroke(picture, ends, { colour: colours.accent, width: 2 });
    for (const point of ends) dot(picture, point, 3.5, colours.accent);
    paintLockLeg(picture, hold, end, x);
  }
  // Lower down stands the age of the surface.
  if (y - tide.y > 42) tag(picture, hold.names, { x, y: tide.y + 12 }, column);
}

/** To the lock of another Region on the same store. It runs below the cells, so that it crosses no words. */
function paintLockLeg(picture: Picture, { lock }: Hold, line: Line, from: number): void {
  const column = picture.axis.columnOf(lock?.region ?? 0);
  if (column === undefined || (column.x <= from && from <= column.x + column.w)) return;
  const bottom = line.cellY + line.cellH;
  const y = bottom + Math.min(14, (line.h - line.cellH) / 2);
  const to = column.x + (column.x > from ? 12 : column.w - 12);
  const colour = picture.colours.accent;
  stroke(
    picture,
    [
      { x: from, y },
      { x: to, y },
      { x: to, y: bottom },
    ],
    { colour, width: 2 },
  );
  dot(picture, { x: to, y: bottom }, 3.5, colour);
  // Faults have their words in this strip too, at its left end and below the lock.
  const between = { x: Math.min(from, to) + 8, w: Math.abs(to - from) - 16 };
  if (y - bottom >= 11) tag(picture, [say.causes.line.storeLock], { x: (from + to) / 2, y }, between);
}

/** The longest of `names` that fits `within`, on a pill around `at`. */
function tag(picture: Picture, names: readonly string[], at: Point, within: Pick<Rect, 'x' | 'w'>): void {
  const { ctx, colours, unit } = picture;
  const lettering = { colour: colours.accent, weight: 600, size: 12.5, align: 'center' } as const;
  const words = names.find((each) => widthOf(picture, each, lettering) + 12 <= within.w);
  if (words === undefined) return;
  const [w, h] = [Math.min(within.w, widthOf(picture, words, lettering) + 16), Math.max(17, 20 * unit)];
  const left = Math.max(within.x, Math.min(at.x - w / 2, within.x + within.w - w));
  roundRect(ctx, { x: left, y: at.y - h / 2, w, h }, h);
  ctx.fillStyle = colours.panel;
  ctx.fill();
  ctx.lineWidth = 1.3;
  ctx.strokeStyle = colours.accent;
  ctx.stroke();
  write(picture, words, left + w / 2, at.y, lettering);
}

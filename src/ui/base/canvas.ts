import type { Rect } from './geometry.ts';

/** The 2D canvas context that painters draw on. Coordinates are CSS pixels; the caller has set the scale. */
export type CanvasContext = CanvasRenderingContext2D;

export function roundRect(ctx: CanvasContext, box: Rect, radius: number): void {
  ctx.beginPath();
  // A box with no room left has a negative size, and a negative radius throws.
  ctx.roundRect(box.x, box.y, box.w, box.h, Math.max(0, Math.min(radius, box.w / 2, box.h / 2)));
}

/** Strokes a rounded rectangle inside `box`, so that a 1 px stroke falls on whole pixels. */
export function strokeRoundRect(ctx: CanvasContext, box: Rect, radius: number, width = 1): void {
  const inset = width / 2;
  ctx.lineWidth = width;
  roundRect(ctx, { x: box.x + inset, y: box.y + inset, w: box.w - width, h: box.h - width }, radius - inset);
  ctx.stroke();
}

/** Draws diagonal lines over a box, so that a server that is down can be recognised without colour. */
export function drawHatching(ctx: CanvasContext, box: Rect, radius: number, colour: string, gap = 6): void {
  ctx.save();
  roundRect(ctx, box, radius);
  ctx.clip();
  ctx.strokeStyle = colour;
  ctx.lineWidth = 1;
  ctx.beginPath();
  for (let x = box.x - box.h; x < box.x + box.w; x += gap) {
    ctx.moveTo(x, box.y + box.h);
    ctx.lineTo(x + box.h, box.y);
  }
  ctx.stroke();
  ctx.restore();
}

/** Strokes a straight line with the context's present colour, width and dashes. */
export function strokeLine(ctx: CanvasContext, x0: number, y0: number, x1: number, y1: number): void {
  ctx.beginPath();
  ctx.moveTo(x0, y0);
  ctx.lineTo(x1, y1);
  ctx.stroke();
}

import { must } from '../../base/assert.ts';
import type { Rect } from './geometry.ts';

/** Small brushes shared by all painters. Coordinates are CSS pixels; the caller has set the scale. */
export type Brush = CanvasRenderingContext2D;

/** What measures letters: all that is asked of a brush for that. */
export interface Ruler {
  font: string;
  measureText(text: string): { readonly width: number };
}

export function roundRect(ctx: Brush, box: Rect, radius: number): void {
  ctx.beginPath();
  // A box with no room left has a negative size, and a negative radius throws.
  ctx.roundRect(box.x, box.y, box.w, box.h, Math.max(0, Math.min(radius, box.w / 2, box.h / 2)));
}

/** A rounded rectangle whose 1 px stroke falls on whole pixels. */
export function strokeRound(ctx: Brush, box: Rect, radius: number, width = 1): void {
  const inset = width / 2;
  ctx.lineWidth = width;
  roundRect(ctx, { x: box.x + inset, y: box.y + inset, w: box.w - width, h: box.h - width }, radius - inset);
  ctx.stroke();
}

/** Diagonal lines over a box: what is down stays readable without colour. */
export function hatch(ctx: Brush, box: Rect, radius: number, colour: string, gap = 6): void {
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

/** What is known of one font: measuring is the slowest part of drawing labels. */
interface Measures {
  readonly widths: Map<string, number>;
  readonly fits: Map<string, string>;
}

const measures = new Map<string, Measures>();
/** The font that each canvas was last given: asking the canvas itself costs more than drawing. */
const current = new WeakMap<Ruler, Measures>();
/** Enough for every label of a large cluster; cleared when full, which costs one slow frame. */
const KEPT_MAX = 4_000;

/** Every painter sets fonts with this, before it measures or writes. */
export function setFont(ctx: Ruler, font: string): void {
  let known = measures.get(font);
  if (known === undefined) measures.set(font, (known = { widths: new Map(), fits: new Map() }));
  current.set(ctx, known);
  ctx.font = font;
}

function measuresOf(ctx: Ruler): Measures {
  return must(current.get(ctx), 'a font: setFont first');
}

/** Width of `text` in the font that was set. */
export function textWidth(ctx: Ruler, text: string): number {
  const { widths } = measuresOf(ctx);
  const seen = widths.get(text);
  if (seen !== undefined) return seen;
  if (widths.size >= KEPT_MAX) widths.clear();
  const { width } = ctx.measureText(text);
  widths.set(text, width);
  return width;
}

/** Width of `text` in `font`. Setting a font is slow, so the canvas is asked only for a new text. */
export function widthIn(ctx: Ruler, font: string, text: string): number {
  const seen = measures.get(font)?.widths.get(text);
  if (seen !== undefined) return seen;
  setFont(ctx, font);
  return textWidth(ctx, text);
}

/** Fonts that load late change every width. */
export function forgetWidths(): void {
  for (const { widths, fits } of measures.values()) {
    widths.clear();
    fits.clear();
  }
}

/** `text`, or as much of it as fits into `width` with an ellipsis; '' when not even that does. */
export function fit(ctx: Ruler, text: string, width: number): string {
  if (textWidth(ctx, text) <= width) return text;
  // What was cut to this width before is not measured again.
  const { fits } = measuresOf(ctx);
  const room = Math.floor(width);
  const key = `${room} ${text}`;
  const seen = fits.get(key);
  if (seen !== undefined) return seen;
  if (fits.size >= KEPT_MAX) fits.clear();
  const words = cutTo(ctx, text, room);
  fits.set(key, words);
  return words;
}

function cutTo(ctx: Ruler, text: string, width: number): string {
  for (let length = text.length - 1; length > 0; length--) {
    const cut = `${text.slice(0, length).trimEnd()}…`;
    if (ctx.measureText(cut).width <= width) return cut;
  }
  return '';
}

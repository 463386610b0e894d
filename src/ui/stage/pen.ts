import { roundRect, setFont, textWidth } from '../base/canvas.ts';
import type { Point } from '../base/geometry.ts';
import type { Picture } from './scene.ts';

/** Strokes that all painters of the stage share. */

export interface Lettering {
  readonly colour: string;
  /** On a page of 1440 × 900. */
  readonly size?: number;
  readonly weight?: number;
  readonly align?: CanvasTextAlign;
  readonly mono?: boolean;
  /** The colour of an outline that keeps lines behind the words away from them. */
  readonly halo?: string;
}

export const DASHES = [6, 4];

function chooseFont(
  { ctx, colours, layout }: Picture,
  { size = 13, weight = 400, mono = false }: Lettering,
): void {
  const px = Math.max(11, Math.round(size * layout.unit * 2) / 2);
  setFont(ctx, `${weight} ${px}px ${mono ? colours.mono : colours.sans}`);
}

export function widthOf(picture: Picture, words: string, lettering: Lettering): number {
  chooseFont(picture, lettering);
  return textWidth(picture.ctx, words);
}

/** `y` is the middle of the line. */
export function write(picture: Picture, words: string, x: number, y: number, lettering: Lettering): void {
  const { ctx } = picture;
  chooseFont(picture, lettering);
  ctx.textAlign = lettering.align ?? 'left';
  ctx.textBaseline = 'middle';
  if (lettering.halo !== undefined) {
    ctx.lineJoin = 'round';
    ctx.lineWidth = 4;
    ctx.strokeStyle = lettering.halo;
    ctx.strokeText(words, x, y);
  }
  ctx.fillStyle = lettering.colour;
  ctx.fillText(words, x, y);
}

/** Words on a filled pill that ends at `right`. */
export function pill(picture: Picture, words: string, right: number, y: number): void {
  const { ctx, colours, layout } = picture;
  const lettering = { colour: colours.onInk, weight: 600, align: 'right' } as const;
  const h = Math.max(17, 22 * layout.unit);
  const w = widthOf(picture, words, lettering) + h;
  roundRect(ctx, { x: right - w, y: y - h / 2, w, h }, h);
  ctx.fillStyle = colours.accent;
  ctx.fill();
  write(picture, words, right - h / 2, y, lettering);
}

export function trace({ ctx }: Picture, points: readonly Point[]): void {
  ctx.beginPath();
  for (const { x, y } of points) ctx.lineTo(x, y);
}

export function stroke(
  picture: Picture,
  points: readonly Point[],
  colour: string,
  width: number,
  dashes: readonly number[] = [],
): void {
  const { ctx } = picture;
  trace(picture, points);
  ctx.setLineDash([...dashes]);
  ctx.lineJoin = 'round';
  ctx.lineWidth = width;
  ctx.strokeStyle = colour;
  ctx.stroke();
  ctx.setLineDash([]);
}

export function level(
  picture: Picture,
  from: number,
  to: number,
  y: number,
  colour: string,
  width = 1,
): void {
  stroke(
    picture,
    [
      { x: from, y },
      { x: to, y },
    ],
    colour,
    width,
  );
}

export function upright(
  picture: Picture,
  x: number,
  from: number,
  to: number,
  colour: string,
  width = 1,
  dashes: readonly number[] = [],
): void {
  stroke(
    picture,
    [
      { x, y: from },
      { x, y: to },
    ],
    colour,
    width,
    dashes,
  );
}

export function dot(
  { ctx }: Picture,
  { x, y }: Point,
  radius: number,
  fill: string | null,
  outline?: string,
): void {
  ctx.beginPath();
  ctx.arc(x, y, radius, 0, 2 * Math.PI);
  if (fill !== null) {
    ctx.fillStyle = fill;
    ctx.fill();
  }
  if (outline === undefined) return;
  ctx.lineWidth = 1.3;
  ctx.strokeStyle = outline;
  ctx.stroke();
}

/** Paints with less opacity. */
export function faded({ ctx }: Picture, opacity: number, paint: () => void): void {
  const before = ctx.globalAlpha;
  ctx.globalAlpha = before * opacity;
  paint();
  ctx.globalAlpha = before;
}

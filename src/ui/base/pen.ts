import type { Palette } from '../theme/palette.ts';
import type { CanvasContext } from './canvas.ts';
import type { Point } from './geometry.ts';
import { cssFont, fitTextToWidth, textWidth } from './text-width.ts';
import type { Font } from './text-width.ts';

/** The canvas context, colours and scale with which the cluster diagram, the resolved-ts view and the chart are painted. */
export interface CanvasPen {
  readonly ctx: CanvasContext;
  readonly colours: Palette;
  /** The scale factor of text: 1 on a page of 1440 × 900. */
  readonly unit: number;
}

export interface Stroke {
  readonly colour: string;
  readonly width?: number;
  readonly dashes?: readonly number[];
}

export interface TextStyle {
  readonly colour: string;
  /** The font size in pixels on a page of 1440 × 900. */
  readonly size?: number;
  readonly weight?: number;
  readonly align?: 'left' | 'center' | 'right';
  readonly mono?: boolean;
  /** The colour of an outline around the text, which keeps the text legible over lines. */
  readonly halo?: string;
}

function fontOf({ unit }: CanvasPen, { size = 13, weight = 400, mono = false }: TextStyle): Font {
  return { px: Math.max(11, Math.round(size * unit * 2) / 2), weight, mono };
}

export function penTextWidth(pen: CanvasPen, words: string, textStyle: TextStyle): number {
  return textWidth(words, fontOf(pen, textStyle));
}

/** Returns the height of the glyphs, without line spacing. The height is that of Chinese glyphs, which are the tallest. */
export function penTextHeight(pen: CanvasPen, textStyle: TextStyle): number {
  return 0.9 * fontOf(pen, textStyle).px;
}

/** As much of `words` as fits into `width`, with an ellipsis. */
export function truncateToWidth(pen: CanvasPen, words: string, width: number, textStyle: TextStyle): string {
  return fitTextToWidth(words, fontOf(pen, textStyle), width);
}

/** Draws one line of text, vertically centred on `y`. */
export function drawText(pen: CanvasPen, words: string, x: number, y: number, textStyle: TextStyle): void {
  const { ctx } = pen;
  ctx.font = cssFont(fontOf(pen, textStyle));
  ctx.textAlign = textStyle.align ?? 'left';
  ctx.textBaseline = 'middle';
  if (textStyle.halo !== undefined) {
    ctx.lineJoin = 'round';
    ctx.lineWidth = 4;
    ctx.strokeStyle = textStyle.halo;
    ctx.strokeText(words, x, y);
  }
  ctx.fillStyle = textStyle.colour;
  ctx.fillText(words, x, y);
}

export function tracePath({ ctx }: CanvasPen, points: readonly Point[]): void {
  ctx.beginPath();
  for (const { x, y } of points) ctx.lineTo(x, y);
}

export function stroke(
  pen: CanvasPen,
  points: readonly Point[],
  { colour, width = 1, dashes = [] }: Stroke,
): void {
  const { ctx } = pen;
  tracePath(pen, points);
  ctx.setLineDash([...dashes]);
  ctx.lineJoin = 'round';
  ctx.lineWidth = width;
  ctx.strokeStyle = colour;
  ctx.stroke();
  ctx.setLineDash([]);
}

export function horizontalLine(pen: CanvasPen, from: number, to: number, y: number, style: Stroke): void {
  stroke(
    pen,
    [from, to].map((x) => ({ x, y })),
    style,
  );
}

export function verticalLine(pen: CanvasPen, x: number, from: number, to: number, style: Stroke): void {
  stroke(
    pen,
    [from, to].map((y) => ({ x, y })),
    style,
  );
}

export function drawDot(
  { ctx }: CanvasPen,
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

/** Calls `paint` with the canvas's opacity multiplied by `opacity`. */
export function withOpacity({ ctx }: CanvasPen, opacity: number, paint: () => void): void {
  const previousAlpha = ctx.globalAlpha;
  ctx.globalAlpha = previousAlpha * opacity;
  paint();
  ctx.globalAlpha = previousAlpha;
}

import type { TracksLayout } from '../../tracks/layout.ts';
import type { PathShape, Shape, TrackColors } from '../../tracks/shapes.ts';
import { cssFont } from '../base/text-width.ts';

type Context = CanvasRenderingContext2D | OffscreenCanvasRenderingContext2D;

/** Paints the Timeline into a box of `height`. The tracks scroll by `scrollTop` between the axis at the top and the legend at the bottom. */
export function paintTracks(
  ctx: Context,
  { width, head, body, foot }: TracksLayout,
  colors: TrackColors,
  height: number,
  scrollTop = 0,
): void {
  const footTop = Math.min(height - foot.height, head.height + body.height);
  const paintPart = (shapes: readonly Shape[], top: number, bottom: number, offset: number) => {
    ctx.save();
    ctx.beginPath();
    ctx.rect(0, top, width, Math.max(0, bottom - top));
    ctx.clip();
    ctx.translate(0, top - offset);
    ctx.lineJoin = 'round';
    paintShapes(ctx, shapes, colors);
    ctx.restore();
  };
  paintPart(head.shapes, 0, head.height, 0);
  paintPart(body.shapes, head.height, footTop, scrollTop);
  paintPart(foot.shapes, footTop, height, 0);
}

function paintShapes(ctx: Context, shapes: readonly Shape[], colors: TrackColors): void {
  for (const shape of shapes) if (shape.is === 'path') paintPath(ctx, shape, colors[shape.color]);
  ctx.globalAlpha = 1;
  // Setting a font is slow, so each is set once.
  const texts = shapes.filter((shape) => shape.is === 'text');
  for (const [font, group] of Map.groupBy(texts, cssFont)) {
    ctx.font = font;
    for (const { text, x, y, color } of group) {
      ctx.fillStyle = colors[color];
      ctx.fillText(text, x, y);
    }
  }
}

function paintPath(
  ctx: Context,
  { boxes, lines, d: data, opacity = 1, strokeWidth }: PathShape,
  color: string,
): void {
  // One path, as in the SVG, so that translucent parts do not darken where they overlap.
  const path = new Path2D(data);
  for (const { x, y, w, h } of boxes) path.rect(x, y, w, h);
  for (const line of lines) {
    path.moveTo(line[0] ?? 0, line[1] ?? 0);
    for (let i = 2; i < line.length; i += 2) path.lineTo(line[i] ?? 0, line[i + 1] ?? 0);
  }
  ctx.globalAlpha = opacity;
  if (strokeWidth === undefined) {
    ctx.fillStyle = color;
    ctx.fill(path);
  } else {
    ctx.strokeStyle = color;
    ctx.lineWidth = strokeWidth;
    ctx.stroke(path);
  }
}

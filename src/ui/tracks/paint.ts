import type { TracksLayout } from '../../tracks/layout.ts';
import type { PathShape, Shape, TrackColors } from '../../tracks/shapes.ts';
import { cssFont } from '../base/text-width.ts';

type Context = CanvasRenderingContext2D | OffscreenCanvasRenderingContext2D;

/** Scrolling paints the same shapes again, so their path data is parsed only once. */
const paths = new WeakMap<PathShape, Path2D>();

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
  let font = '';
  for (const shape of shapes) {
    ctx.globalAlpha = shape.is === 'path' ? (shape.opacity ?? 1) : 1;
    ctx.fillStyle = colors[shape.color];
    if (shape.is === 'text') {
      // Setting a font is slow, even if it is the same.
      if (font !== cssFont(shape)) ctx.font = cssFont(shape);
      font = cssFont(shape);
      ctx.fillText(shape.text, shape.x, shape.y);
      continue;
    }
    const path = paths.get(shape) ?? new Path2D(shape.d);
    paths.set(shape, path);
    if (shape.strokeWidth === undefined) ctx.fill(path);
    else {
      ctx.strokeStyle = colors[shape.color];
      ctx.lineWidth = shape.strokeWidth;
      ctx.stroke(path);
    }
  }
}

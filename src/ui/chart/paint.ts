import { roundRect } from '../base/canvas.ts';
import { drawDot, withOpacity, stroke, tracePath, drawText } from '../base/pen.ts';
import type { CanvasPen } from '../base/pen.ts';
import type { Shape } from './shapes.ts';

/** Draws shapes on a canvas, for a chart that moves with every frame. */
export function paintShapes(pen: CanvasPen, shapes: readonly Shape[]): void {
  for (const shape of shapes) {
    if (shape.opacity === undefined) paintShape(pen, shape);
    else withOpacity(pen, shape.opacity, () => paintShape(pen, shape));
  }
}

function paintShape(pen: CanvasPen, shape: Shape): void {
  const { ctx } = pen;
  switch (shape.is) {
    case 'polyline':
      stroke(pen, shape.points, shape);
      break;
    case 'polygon':
      tracePath(pen, shape.points);
      ctx.fillStyle = shape.colour;
      ctx.fill();
      break;
    case 'circles':
      for (const point of shape.points) drawDot(pen, point, shape.radius, shape.colour, shape.outline);
      break;
    case 'text':
      drawText(pen, shape.words, shape.x, shape.y, shape);
      break;
    case 'panel':
      ctx.save();
      roundRect(ctx, shape.box, shape.radius);
      ctx.fillStyle = shape.colour;
      ctx.fill();
      ctx.clip();
      paintShapes(pen, shape.shapes);
      ctx.restore();
  }
}

import type { Palette } from '../theme/palette.ts';
import type { Chart } from './chart.ts';
import { plotShapes } from './plot.ts';
import { vertical } from './shapes.ts';
import type { Shape } from './shapes.ts';
import { knobShape, labelShapes, trackShapes } from './time-axis.ts';
import { xOf } from './time-scale.ts';

/** The chart in pixels, from back to front. */
export function shapesOf({ plots, axis, cursor }: Chart, colours: Palette): Shape[] {
  const { box, filledTo } = axis;
  const x = cursor === undefined ? -Infinity : xOf(axis, cursor.at);
  const shapes = [
    ...plots.flatMap((plot) => plotShapes(plot, axis, colours)),
    ...(filledTo === undefined ? labelShapes(axis, colours) : trackShapes(axis, filledTo, x, colours)),
  ];
  if (cursor === undefined) return shapes;

  const top = Math.min(...plots.map((plot) => plot.box.y));
  const bottom = Math.max(...plots.map((plot) => plot.box.y + plot.box.h));
  if (filledTo === undefined) return [...shapes, vertical(x, top, bottom, cursor)];
  return [
    ...shapes,
    vertical(x, top, Math.max(bottom, box.y + box.h / 2), cursor),
    knobShape(axis, x, cursor.colour, colours),
  ];
}

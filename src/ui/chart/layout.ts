import type { Palette } from '../theme/palette.ts';
import type { Chart } from './chart.ts';
import { plotShapes } from './plot.ts';
import { verticalLineShape } from './shapes.ts';
import type { Shape } from './shapes.ts';
import { sliderKnobShape, tickLabelShapes, sliderTrackShapes } from './time-axis.ts';
import { xOfTime } from './time-scale.ts';

/** The gap between the cursor line and a box that it avoids, in pixels. */
const CLEARANCE_PX = 3;

/** Lays a chart out as shapes in pixels, from back to front. */
export function layOutChart({ plots, axis, cursor }: Chart, colours: Palette): Shape[] {
  const { box, filledTo } = axis;
  const x = cursor === undefined ? -Infinity : xOfTime(axis, cursor.at);
  const shapes = [
    ...plots.flatMap((plot) => plotShapes(plot, axis, colours)),
    ...(filledTo === undefined
      ? tickLabelShapes(axis, colours)
      : sliderTrackShapes(axis, filledTo, x, colours)),
  ];
  if (cursor === undefined) return shapes;

  const top = Math.min(...plots.map((plot) => plot.box.y));
  const bottom = Math.max(...plots.map((plot) => plot.box.y + plot.box.h));
  if (filledTo === undefined) return [...shapes, ...cursorShapes(cursor, x, top, bottom)];
  return [
    ...shapes,
    ...cursorShapes(cursor, x, top, Math.max(bottom, box.y + box.h / 2)),
    sliderKnobShape(axis, x, cursor.colour, colours),
  ];
}

function cursorShapes(
  { avoids = [], ...stroke }: NonNullable<Chart['cursor']>,
  x: number,
  top: number,
  bottom: number,
): Shape[] {
  const crossedBoxes = avoids
    .filter((box) => x > box.x - CLEARANCE_PX && x < box.x + box.w + CLEARANCE_PX)
    .sort((a, b) => a.y - b.y);
  const segmentTops = [top, ...crossedBoxes.map(({ y, h }) => Math.max(top, y + h + CLEARANCE_PX))];
  return segmentTops.flatMap((from, i) => {
    const to = Math.min(bottom, (crossedBoxes[i]?.y ?? Infinity) - CLEARANCE_PX);
    // Drop very short pieces of the cursor: a stub above a title would look like an accent on a letter.
    return to - from > 2 * CLEARANCE_PX ? [verticalLineShape(x, from, to, stroke)] : [];
  });
}

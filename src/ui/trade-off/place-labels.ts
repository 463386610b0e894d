import { centre, clamp, overlaps, rect, type Point, type Rect } from '../base/geometry.ts';

/** The point that a label names, and the label's width. */
interface Label extends Point {
  readonly w: number;
}

interface Place<L extends Label> {
  readonly label: L;
  readonly box: Rect;
  readonly cost: number;
}

interface Obstacles {
  readonly dots: readonly Point[];
  readonly curves: readonly Point[];
}

const LABEL_PX = 18;
/** The candidate vertical offsets of a label from its point, in text lines. */
const LINE_OFFSETS = [1, -1, 0, 2.1, -2.1, 3.2, -3.2];
/** The penalties for a label's bad placement, each expressed as an equivalent distance from its point in pixels. */
const PLACEMENT_PENALTIES = { curve: 20, dot: 80, overlap: 2_000, order: 10_000 };

/**
 * Places labels near their points, in the points' vertical order, avoiding dots, curves and each other. A plot has at most three labels, so
 * every combination is tried.
 */
export function placePointLabels<L extends Label>(
  labels: readonly L[],
  obstacles: Obstacles,
  area: Rect,
): Place<L>[] {
  let layouts: { places: Place<L>[]; cost: number }[] = [{ places: [], cost: 0 }];
  for (const label of labels.toSorted((a, b) => a.y - b.y)) {
    const candidatePlaces = placesOf(label, obstacles, area);
    layouts = layouts.flatMap(({ places, cost }) =>
      candidatePlaces.map((place) => ({
        places: [...places, place],
        cost: places.reduce((sum, upper) => sum + costOfPair(upper, place), cost + place.cost),
      })),
    );
  }
  return layouts.reduce((best, each) => (each.cost < best.cost - 0.01 ? each : best)).places;
}

function placesOf<L extends Label>(label: L, { dots, curves }: Obstacles, area: Rect): Place<L>[] {
  const { x, y, w } = label;
  return [x + 12, x - 12 - w].flatMap((wanted) =>
    LINE_OFFSETS.map((lines) => {
      const left = clamp(wanted, area.x, area.x + area.w - w);
      const top = clamp(y + (lines - 0.5) * LABEL_PX, area.y, area.y + area.h - LABEL_PX);
      const box = rect(left, top, w, LABEL_PX);
      const distance = Math.abs(centre(box).y - y) + 4 * Math.abs(left - wanted);
      const cost =
        distance +
        PLACEMENT_PENALTIES.dot * covered(box, dots) +
        PLACEMENT_PENALTIES.curve * covered(box, curves);
      return { label, box, cost };
    }),
  );
}

/**
 * Returns a weighted count of the points that a label's box covers. A short plot may have no free place, so a point that the box only
 * grazes counts less.
 */
function covered(box: Rect, points: readonly Point[]): number {
  return points
    .filter(({ x, y }) => overlaps(box, rect(x - 4, y - 4, 8, 8)))
    .reduce((sum, { y }) => sum + (Math.abs(centre(box).y - y) < LABEL_PX / 2 ? 2 : 0.3), 0);
}

/** Returns the penalty for two labels that overlap or are out of vertical order. They may be at the same height only if their points are. */
function costOfPair(upper: Place<Label>, lower: Place<Label>): number {
  const leastGap = Math.min(lower.label.y - upper.label.y, LABEL_PX / 2);
  const isOutOfOrder = lower.box.y - upper.box.y < leastGap - 0.01;
  return (
    PLACEMENT_PENALTIES.order * Number(isOutOfOrder) +
    PLACEMENT_PENALTIES.overlap * Number(overlaps(upper.box, lower.box))
  );
}

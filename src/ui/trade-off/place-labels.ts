import { centre, clamp, overlaps, rect, type Point, type Rect } from '../base/geometry.ts';

/** The point that a label names, and the label's width. */
interface Label extends Point {
  readonly w: number;
}

type Obstacles = Readonly<Record<'dots' | 'curves', readonly Point[]>>;

const LABEL_PX = 18;
/** The candidate vertical offsets of a label from its point, in text lines. */
const LINE_OFFSETS = [1, -1, 0, 2.1, -2.1, 3.2, -3.2];
/** The penalties for a label's bad placement, each expressed as an equivalent distance from its point in pixels. */
const PLACEMENT_PENALTIES = { curve: 20, dot: 80, leftOut: 10_000 };

/**
 * Places labels near their points, in the points' vertical order, and as far as possible off the dots and curves. A plot has at most three
 * labels, so every combination is tried. A label that has no room beside the others is left out.
 */
export function placePointLabels<L extends Label>(labels: readonly L[], obstacles: Obstacles, area: Rect) {
  let layouts: { places: { label: L; box: Rect }[]; cost: number }[] = [{ places: [], cost: 0 }];
  for (const label of labels.toSorted((a, b) => a.y - b.y)) {
    const choices = placesOf(label, obstacles, area);
    const fitsBelow = (upper: { label: L; box: Rect }, box: Rect) =>
      !overlaps(upper.box, box) &&
      box.y - upper.box.y >= Math.min(label.y - upper.label.y, LABEL_PX / 2) - 0.01;
    layouts = layouts.flatMap(({ places, cost }) => [
      ...choices
        .filter(({ box }) => places.every((upper) => fitsBelow(upper, box)))
        .map((each) => ({ places: [...places, { label, box: each.box }], cost: cost + each.cost })),
      { places, cost: cost + PLACEMENT_PENALTIES.leftOut },
    ]);
  }
  return layouts.reduce((best, each) => (each.cost < best.cost - 0.01 ? each : best)).places;
}

function placesOf(label: Label, { dots, curves }: Obstacles, area: Rect) {
  const { x, y, w } = label;
  // In a short plot three labels fit only in its own rows, so the second row from the top and from the bottom are tried too.
  const rows = [area.y + LABEL_PX, area.y + area.h - 2 * LABEL_PX];
  const tops = [...LINE_OFFSETS.map((lines) => y + (lines - 0.5) * LABEL_PX), ...rows];
  return [x + 12, x - 12 - w].flatMap((wanted) =>
    tops.map((top) => {
      const left = clamp(wanted, area.x, area.x + area.w - w);
      const box = rect(left, clamp(top, area.y, area.y + area.h - LABEL_PX), w, LABEL_PX);
      const distance = Math.abs(centre(box).y - y) + 4 * Math.abs(left - wanted);
      const cost =
        distance +
        PLACEMENT_PENALTIES.dot * covered(box, dots) +
        PLACEMENT_PENALTIES.curve * covered(box, curves);
      return { box, cost };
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

import { centre, clamp, overlaps, rect, type Point, type Rect } from '../base/geometry.ts';
import { LabelPlacer } from '../base/place-labels.ts';

/** The point that a label names, and the label's width. */
interface Label extends Point {
  readonly w: number;
}

interface Obstacles {
  readonly dots: readonly Point[];
  readonly curves: readonly Point[];
}

const LABEL_PX = 18;
/** The candidate vertical offsets of a label from its point, in text lines. */
const LINE_OFFSETS = [1, -1, 0, 2.1, -2.1, 3.2, -3.2];
/** The penalties for a label's bad placement, each expressed as an equivalent distance from its point in pixels. */
const PLACEMENT_PENALTIES = { curve: 20, dot: 80 };

/** Places labels near their points, in the points' vertical order, and as far as possible off the dots and curves. */
export function placePointLabels<L extends Label>(labels: readonly L[], obstacles: Obstacles, area: Rect) {
  const placer = new LabelPlacer();
  return labels
    .toSorted((a, b) => a.y - b.y)
    .flatMap((label, i) => {
      // Each label stands below the one before it, and leaves a row for each of those after it.
      const y = (placer.taken.at(-1)?.y ?? area.y - LABEL_PX / 2) + LABEL_PX / 2;
      const bounds = { ...area, y, h: area.y + area.h - y - (labels.length - 1 - i) * LABEL_PX };
      const boxes = placesOf(label, obstacles, bounds)
        .sort((a, b) => a.cost - b.cost)
        .map(({ box }) => box);
      const box = placer.place({ texts: [''], boxesOf: () => boxes, bounds })?.box;
      return box === undefined ? [] : { label, box };
    });
}

function placesOf(label: Label, { dots, curves }: Obstacles, area: Rect) {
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

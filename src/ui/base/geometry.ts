/** A position in CSS pixels, in the coordinates of one pane. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Rect extends Point, Size {}

export interface Size {
  readonly w: number;
  readonly h: number;
}

export function rect(x: number, y: number, w: number, h: number): Rect {
  return { x, y, w, h };
}

export function centre(box: Rect): Point {
  return { x: box.x + box.w / 2, y: box.y + box.h / 2 };
}

export function overlaps(a: Rect, b: Rect): boolean {
  return a.x < b.x + b.w && b.x < a.x + a.w && a.y < b.y + b.h && b.y < a.y + a.h;
}

export function contains(box: Rect, point: Point): boolean {
  return point.x >= box.x && point.x < box.x + box.w && point.y >= box.y && point.y < box.y + box.h;
}

export function clamp(value: number, low: number, high: number): number {
  if (value < low) return low;
  return value > high ? high : value;
}

/** Below this page width the chart goes under the cluster diagram. `story.css` has the same breakpoint. */
export const PHONE_BREAKPOINT_PX = 700;

export function inflateRect({ x, y, w, h }: Rect, by: number): Rect {
  return rect(x - by, y - by, w + 2 * by, h + 2 * by);
}

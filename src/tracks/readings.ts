import type { SimTime } from '../model/time.ts';
import type { TracksLayout } from './layout.ts';
import type { Part, Reading, Spot } from './pen.ts';

/** Returns the time at an x of the drawing, which may be outside its range. */
export function timeAtX({ xOfTime }: TracksLayout, x: number): SimTime {
  return Math.round(xOfTime.invert(x));
}

/** Returns what a point in a part of the drawing stands for. Where spots overlap, the smallest that has something to say counts. */
export function readAt(
  layout: TracksLayout,
  { spots }: Part,
  x: number,
  y: number,
): { spot: Spot; reading: Reading } | null {
  const under = spots.filter(
    (spot) => x >= spot.x && x <= spot.x + spot.w && y >= spot.y && y < spot.y + spot.h,
  );
  for (const spot of under.sort((a, b) => a.w * a.h - b.w * b.h)) {
    const reading = spot.read(timeAtX(layout, x), y);
    if (reading !== null) return { spot, reading };
  }
  return null;
}

/** Returns the events and periods among some spots, in order of time. */
export function eventsAmong(spots: readonly Spot[]): (Spot & { readonly at: SimTime })[] {
  return spots
    .filter((spot): spot is Spot & { readonly at: SimTime } => spot.at !== undefined)
    .sort((a, b) => a.at - b.at);
}

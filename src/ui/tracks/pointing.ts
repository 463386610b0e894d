import type { SimTime } from '../../model/time.ts';
import type { TracksLayout } from '../../tracks/layout.ts';
import type { Reading, Spot } from '../../tracks/pen.ts';
import { eventsAmong, readAt, timeAtX } from '../../tracks/readings.ts';
import { clamp } from '../base/geometry.ts';

/** The place in the Timeline that the pointer or the keyboard is at. */
export interface Pointed {
  readonly part: 'head' | 'body';
  /** The position from the top of that part. */
  readonly y: number;
  /** The time to which a click moves the playhead. */
  readonly at: SimTime;
  readonly reading: Reading;
  /** The event or period at that place; null on a curve or on the map. */
  readonly event: Spot | null;
}

/** A spot up to this wide marks one moment, so a click on it goes to that moment, and not to the time under the pointer. */
const MOMENT_PX = 16;
/** The steps of the arrow keys where there are no events to step through. */
const MAP_STEP_PX = 8;
const STEPS_PER_WIDTH = 100;

export function pointedAt(layout: TracksLayout, part: Pointed['part'], x: number, y: number): Pointed | null {
  const found = readAt(layout, layout[part], x, y);
  if (found === null) return null;
  const { spot, reading } = found;
  const isPeriod = part === 'body' && spot.at !== undefined && spot.w > MOMENT_PX;
  const at = isPeriod ? timeAtX(layout, x) : reading.at;
  return { part, y, at, reading, event: spot.at === undefined ? null : spot };
}

/** A horizontal strip through which the left and right arrow keys move: the actions, a track, or a slice of the map. */
interface Strip {
  readonly part: Pointed['part'];
  readonly y: number;
  readonly h: number;
  readonly name: string;
  readonly track: string;
}

function stripsOf({ head, rows }: TracksLayout, actionsName: string): Strip[] {
  const tracks = rows.flatMap(({ id: track, name, y, h }): Strip[] => {
    const count = track === 'map' ? Math.max(1, Math.floor(h / MAP_STEP_PX)) : 1;
    return Array.from({ length: count }, (_, i) => ({
      part: 'body',
      y: y + (i * h) / count,
      h: h / count,
      name,
      track,
    }));
  });
  return [{ part: 'head', y: 0, h: head.height, name: actionsName, track: '' }, ...tracks];
}

function pointedAtEvent(strip: Strip, event: Spot & { readonly at: SimTime }, from: SimTime): Pointed | null {
  const reading = event.read(event.at, event.y);
  const y = clamp(event.y + event.h / 2, strip.y, strip.y + strip.h - 1);
  return reading && { part: strip.part, y, at: Math.max(from, event.at), reading, event };
}

function pointedInStrip(layout: TracksLayout, strip: Strip, at: SimTime): Pointed {
  const { part, y, h, name, track } = strip;
  const x = layout.xOfTime(at);
  const found =
    pointedAt(layout, part, x, y + Math.max(h / 2, h - 8)) ?? pointedAt(layout, part, x, y + h / 3);
  const reading = { title: name, details: [], at, track };
  return { part, y: y + h / 2, reading, event: null, ...found, at };
}

/**
 * Returns where an arrow key leads from `from`, or from the playhead on the first track. Returns null at the end of the visible range, and
 * the same place at the top or bottom.
 */
export function movedByKey(
  layout: TracksLayout,
  from: Pointed | null,
  [right, down]: readonly [number, number],
  start: { readonly at: SimTime; readonly actionsName: string },
): Pointed | null {
  const { range } = layout;
  const strips = stripsOf(layout, start.actionsName);
  const at = clamp(from?.at ?? start.at, range.from, range.to);
  const index = strips.findIndex(({ part, y, h }) => part === from?.part && from.y >= y && from.y < y + h);
  const strip = strips[clamp(index < 0 ? 1 : index + down, 0, strips.length - 1)] as Strip;
  if (from === null || index < 0 || right === 0) return pointedInStrip(layout, strip, at);

  const events = eventsAmong(
    layout[strip.part].spots.filter(({ y }) => y >= strip.y - 1 && y < strip.y + strip.h - 1),
  );
  if (events.length === 0) {
    const next = Math.round(at + (right * (range.to - range.from)) / STEPS_PER_WIDTH);
    return next < range.from || next > range.to ? null : pointedInStrip(layout, strip, next);
  }
  // The layout may have been made anew since `from`, so its event is recognized by time and text.
  const current = events.findIndex(
    (each) => each.at === from.event?.at && each.read(each.at, each.y)?.title === from.reading.title,
  );
  const byTime = right > 0 ? events.find((each) => each.at > at) : events.findLast((each) => each.at < at);
  // From the middle of a period, Left goes to its start.
  const isAtStart = current >= 0 && at <= Math.max(range.from, from.event?.at ?? at);
  const next = isAtStart ? events[current + right] : byTime;
  return next === undefined ? null : pointedAtEvent(strip, next, range.from);
}

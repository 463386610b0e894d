import { grown, overlaps, rect } from '../base/geometry.ts';
import type { Rect } from '../base/geometry.ts';

const GAP_PX = 5;
export const ROW_PX = 14;
const STACKED_MAX = 3;

/** A vertical line of the chart. */
export interface Line {
  readonly x: number;
  /** From the longest to the shortest. */
  readonly names: readonly string[];
  /** It crosses a spike that began before it. */
  readonly isInSpike: boolean;
}

interface Room {
  readonly box: Rect;
  readonly taken: readonly Rect[];
  readonly widthOf: (words: string) => number;
  /** One name for so many lines that have no room for their own. */
  readonly summarize: (lines: number) => string;
}

interface Name<L> {
  readonly lines: readonly L[];
  readonly words: string;
  readonly box: Rect;
}

/**
 * A name seems to explain what lies below it. So it starts at its line and ends before the next, and within another's spike it
 * stands at the foot. Lines that are too close have their names stacked or summarized. If any line stays unnamed, so do all.
 */
export function layOutNames<L extends Line>(lines: readonly L[], room: Room): Name<L>[] {
  const { y, h } = room.box;
  const offsets = Array.from({ length: Math.max(0, Math.floor(h / ROW_PX)) }, (_, row) => row * ROW_PX);
  const high = placeAll(
    lines.filter(({ isInSpike }) => !isInSpike),
    offsets.map((offset) => y + offset),
    room,
  );
  if (high === null) return [];
  const low = placeAll(
    lines.filter(({ isInSpike }) => isInSpike),
    offsets.map((offset) => y + h - ROW_PX - offset),
    {
      ...room,
      taken: [...room.taken, ...high.map(({ box }) => box)],
    },
  );
  return low === null ? [] : [...high, ...low];
}

/** `rows` are the heights at which a name may stand, the best first. */
function placeAll<L extends Line>(
  lines: readonly L[],
  rows: readonly number[],
  room: Room,
): Name<L>[] | null {
  const names: Name<L>[] = [];
  let group: L[] = [];
  for (const [i, line] of lines.entries()) {
    group.push(line);
    const placed = placeGroup(group, rows, lines[i + 1]?.x ?? room.box.x + room.box.w, room);
    if (placed === null) continue;
    names.push(...placed);
    group = [];
  }
  return group.length === 0 ? names : null;
}

function placeGroup<L extends Line>(
  group: readonly L[],
  rows: readonly number[],
  right: number,
  room: Room,
): Name<L>[] | null {
  const place = (lines: readonly L[], choices: readonly string[], free: readonly number[]) =>
    free
      .flatMap((y) =>
        choices.map((words) => ({
          lines,
          words,
          box: rect((lines[0]?.x ?? 0) + GAP_PX, y, room.widthOf(words), ROW_PX),
        })),
      )
      .find(
        ({ box }) => box.x + box.w + 2 <= right && !room.taken.some((each) => overlaps(grown(each, 2), box)),
      );
  const stack: Name<L>[] = [];
  for (const line of group.length <= STACKED_MAX ? group : []) {
    const name = place([line], line.names, rows.slice(rows.indexOf(stack.at(-1)?.box.y ?? Number.NaN) + 1));
    if (name !== undefined) stack.push(name);
  }
  if (stack.length === group.length) return stack;
  const summary = group.length > 1 ? place(group, [room.summarize(group.length)], rows) : undefined;
  return summary === undefined ? null : [summary];
}

import type { SimTime } from '../../model/time.ts';
import { US_PER_S } from '../../model/time.ts';
import type { Rect } from '../base/geometry.ts';
import { clamp, rect } from '../base/geometry.ts';
import type { TimelineFlag } from '../state/timeline-flags.ts';

export const TIMELINE_STRIP_HEIGHT = 43;
/** The y of the flags' labels on the timeline strip. */
export const LABEL_Y = 13;
/** The width reserved for the label "Run" at the left of the timeline strip. */
const NAME_W = 34;
const EDGE_MARGIN_PX = 7;
/** The width reserved for the time label at the timeline strip's right end. */
export const END_LABEL_WIDTH = 44;
const STRIP_END_TIMES_US = [
  2, 5, 10, 15, 20, 30, 45, 60, 100, 150, 200, 300, 450, 600, 900, 1_200, 1_800, 3_600,
].map((seconds) => seconds * US_PER_S);

/** The timeline strip's track and time range: all that is needed to convert between times and x. */
export interface StripAxis {
  readonly track: Rect;
  /** The time at the right end of the timeline strip. */
  readonly horizonUs: SimTime;
}

export interface StripFlag {
  readonly flag: TimelineFlag;
  readonly x: number;
  /** The left edge of a timeline flag's label; null if the whole label does not fit. */
  readonly labelX: number | null;
}

export function stripAxis(width: number, horizonUs: SimTime): StripAxis {
  return { track: rect(NAME_W, 27, Math.max(20, width - NAME_W - EDGE_MARGIN_PX), 6), horizonUs };
}

/**
 * Returns the time at the timeline strip's right end: a little after the last command or the newest moment, but not past the run's end. It
 * grows in steps, so that the strip rarely rescales.
 */
export function stripEndTimeOf(run: {
  readonly untilUs: SimTime;
  readonly newest: SimTime;
  readonly commands: readonly { readonly at: SimTime }[];
}): SimTime {
  const wantedEndUs = 1.2 * Math.max(run.newest, run.commands.at(-1)?.at ?? 0, 4 * US_PER_S);
  return Math.min(run.untilUs, STRIP_END_TIMES_US.find((end) => wantedEndUs <= end) ?? run.untilUs);
}

/** Returns the x of a time on the run's timeline, clamped to the timeline's track. */
export function stripXOf({ track, horizonUs }: StripAxis, at: SimTime): number {
  return track.x + clamp(at / Math.max(1, horizonUs), 0, 1) * track.w;
}

export function timeAtStripX({ track, horizonUs }: StripAxis, x: number): SimTime {
  return Math.round(clamp((x - track.x) / track.w, 0, 1) * horizonUs);
}

/**
 * Places the label of each timeline flag right of the flag, or else left of it. A label never covers another flag, another label or the
 * time at the timeline's end.
 */
export function layoutStripFlags(
  axis: StripAxis,
  flags: readonly TimelineFlag[],
  measure: (words: string) => number,
): readonly StripFlag[] {
  const { track } = axis;
  const placedFlags = flags.map((flag) => ({
    flag,
    x: stripXOf(axis, flag.at),
    labelX: null as number | null,
  }));
  const occupiedRanges = placedFlags.map(({ x }) => ({ left: x - 2, right: x + 7 }));
  const isFree = (left: number, right: number) =>
    left >= 0 &&
    right <= track.x + track.w - END_LABEL_WIDTH &&
    occupiedRanges.every((other) => right <= other.left || left >= other.right);
  // Among flags of equal rank, place the labels of later flags first: what was just done must be readable.
  for (const placedFlag of placedFlags.toReversed().sort((a, b) => rankOf(b.flag) - rankOf(a.flag))) {
    const w = measure(placedFlag.flag.words);
    const left = [placedFlag.x + 10, placedFlag.x - 4 - w].find((x) => isFree(x, x + w));
    if (left === undefined) continue;
    placedFlag.labelX = left;
    occupiedRanges.push({ left: left - 6, right: left + w + 6 });
  }
  return placedFlags;
}

/** Returns a timeline flag's priority for getting a label: a violation first, and a command that is still to come last. */
function rankOf({ kind, pending }: TimelineFlag): number {
  if (kind === 'violation') return 1;
  return pending ? -1 : 0;
}

import { layOutFlags } from '../../axis/flags.ts';
import type { FlagPlace } from '../../axis/flags.ts';
import { timeScale } from '../../axis/time.ts';
import type { TimeScale } from '../../axis/time.ts';
import type { SimTime } from '../../model/time.ts';
import { US_PER_S } from '../../model/time.ts';
import type { Rect } from '../base/geometry.ts';
import { rect } from '../base/geometry.ts';
import type { TimelineFlag } from '../state/timeline-flags.ts';

export const TIMELINE_STRIP_HEIGHT = 43;
/** The y of the flags' labels on the timeline strip. */
export const LABEL_Y = 13;
/** The width reserved for the label "Run" at the left of the timeline strip. */
const NAME_W = 34;
const EDGE_MARGIN_PX = 7;
export const PENNANT_PX = 7;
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
  /** The x of a time, clamped to the track. */
  readonly xOf: TimeScale;
}

export interface StripFlag extends FlagPlace {
  readonly flag: TimelineFlag;
  readonly x: number;
}

export function stripAxis(width: number, horizonUs: SimTime): StripAxis {
  const track = rect(NAME_W, 27, Math.max(20, width - NAME_W - EDGE_MARGIN_PX), 6);
  return { track, horizonUs, xOf: timeScale({ from: 0, to: horizonUs }, track).clamp(true) };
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

export function timeAtStripX({ xOf }: StripAxis, x: number): SimTime {
  return Math.round(xOf.invert(x));
}

/** Places the flags' labels in the strip's one lane, clear of the time at its end. A label is shown whole or not at all. */
export function layoutStripFlags(
  axis: StripAxis,
  flags: readonly TimelineFlag[],
  measure: (words: string) => number,
): readonly StripFlag[] {
  const { track, xOf } = axis;
  const poles = flags.map((flag) => ({ flag, x: xOf(flag.at), rank: rankOf(flag) }));
  return layOutFlags(poles, {
    left: 0,
    right: track.x + track.w - END_LABEL_WIDTH,
    lanes: 1,
    gapPx: 3,
    pennantPx: PENNANT_PX,
    textsOf: ({ flag }) => [flag.words],
    measure,
  });
}

/** Returns a timeline flag's priority for getting a label: a violation first, and a command that is still to come last. */
function rankOf({ kind, pending }: TimelineFlag): number {
  if (kind === 'violation') return 1;
  return pending ? -1 : 0;
}

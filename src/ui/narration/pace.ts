import type { UndoRow } from '../../model/frame.ts';
import type { SimTime } from '../../model/time.ts';
import type { Step } from './evidence.ts';

/** Each step of a protocol gets at least this much of the viewer's time, in µs. */
export const STEP_US = 900_000;
/** Likewise for the work that ends a step, such as a scan after a backoff. */
const WORK_US = 300_000;

/** Below this speed a message between two zones flies long enough to be followed by eye. */
export const SLOW_MOTION_RATE = 0.01;

/** A stretch of simulated time with a speed of its own. Where several overlap, the slowest counts. At 0 the playhead waits. */
export interface Stretch {
  readonly from: SimTime;
  readonly to: SimTime;
  readonly rate: number;
}

/** Slow motion between steps that would follow each other too fast at `rate`. */
export function slowMotionOf(from: SimTime, steps: readonly Step[], rate: number): Stretch[] {
  const moments = [from, ...steps.flatMap(({ at }) => (at === null ? [] : [at]))].sort((a, b) => a - b);
  const lasting = (start: SimTime, to: SimTime, viewerUs: number): Stretch[] => {
    const slower = (to - start) / viewerUs;
    return to > start && slower < rate ? [{ from: start, to, rate: slower }] : [];
  };
  return [
    ...moments.slice(1).flatMap((to, i) => lasting(moments[i] ?? from, to, STEP_US)),
    ...steps.flatMap(({ beganAt, at }) =>
      beganAt === undefined || at === null ? [] : lasting(beganAt, at, WORK_US),
    ),
  ];
}

export function rateAt(stretches: readonly Stretch[], at: SimTime, rate: number): number {
  const own = stretches.filter(({ from, to }) => from <= at && at < to).map((each) => each.rate);
  return own.length === 0 ? rate : Math.min(...own);
}

/** Where the playhead is after `viewerUs`. It stops at the edge of a stretch, so that a long frame skips no step. */
export function playOn(stretches: readonly Stretch[], at: SimTime, viewerUs: number, rate: number): SimTime {
  const edges = stretches.flatMap(({ from, to }) => [from, to]).filter((edge) => edge > at);
  return Math.min(at + viewerUs * rateAt(stretches, at, rate), ...edges);
}

/** About what one transaction of an undo takes inside a downstream cluster. */
const INVERSE_US = 4_300;
const INVERSES_VIEWER_US = 8_000_000;
/** Reading waits for one resolved ts. */
const READING = { us: 1_200_000, rate: 0.1 };

/** Each inverse of an undo is a step. The playhead slows down before them, so as not to leap into them. A tool that is stuck is not waited for. */
export function undoPace(undo: UndoRow | null = null): Stretch[] {
  if (undo === null || undo.phase === 'over') return [];
  const { phase, since: from, total } = undo;
  if (phase === 'reads') return [{ from, to: from + READING.us, rate: READING.rate }];
  return [
    {
      from,
      to: from + 2 * total * INVERSE_US,
      rate: INVERSE_US / Math.min(STEP_US, INVERSES_VIEWER_US / total),
    },
  ];
}

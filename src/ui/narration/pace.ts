import type { UndoRecoveryRow } from '../../model/frame.ts';
import type { SimTime } from '../../model/time.ts';
import type { ProtocolStep } from './command-data.ts';

/** Each step of a protocol is shown for at least this much real time, in µs. */
export const STEP_DISPLAY_US = 900_000;
/**
 * If a protocol step ends with a short piece of work, such as a scan after a backoff, that work is shown for at least this much real time,
 * in µs.
 */
const WORK_VIEWING_MIN_US = 300_000;

/** Below this speed a message between two zones flies long enough to be followed by eye. */
export const SLOW_MOTION_RATE = 0.01;

/** A range of simulated time with its own playback speed. If several overlap, the slowest applies. At a rate of 0 the playhead waits. */
export interface SpeedRange {
  readonly from: SimTime;
  readonly to: SimTime;
  readonly rate: number;
}

/** Returns slow-motion ranges between the steps that would follow each other too fast at `rate`. */
export function slowMotionForSteps(
  from: SimTime,
  steps: readonly ProtocolStep[],
  rate: number,
): SpeedRange[] {
  const stepTimes = [from, ...steps.flatMap(({ at }) => (at === null ? [] : [at]))].sort((a, b) => a - b);
  const slowedRanges = (start: SimTime, to: SimTime, viewerUs: number): SpeedRange[] => {
    const slowedRate = (to - start) / viewerUs;
    return to > start && slowedRate < rate ? [{ from: start, to, rate: slowedRate }] : [];
  };
  return [
    ...stepTimes.slice(1).flatMap((to, i) => slowedRanges(stepTimes[i] ?? from, to, STEP_DISPLAY_US)),
    ...steps.flatMap(({ beganAt, at }) =>
      beganAt === undefined || at === null ? [] : slowedRanges(beganAt, at, WORK_VIEWING_MIN_US),
    ),
  ];
}

export function playbackRateAt(stretches: readonly SpeedRange[], at: SimTime, rate: number): number {
  const activeRates = stretches.filter(({ from, to }) => from <= at && at < to).map((each) => each.rate);
  return activeRates.length === 0 ? rate : Math.min(...activeRates);
}

/**
 * Returns the playhead's position after `viewerUs` of real time. The playhead stops at the edge of a speed range, so that a long frame
 * skips no step.
 */
export function advancePlayhead(
  stretches: readonly SpeedRange[],
  at: SimTime,
  viewerUs: number,
  rate: number,
): SimTime {
  const edges = stretches.flatMap(({ from, to }) => [from, to]).filter((edge) => edge > at);
  return Math.min(at + viewerUs * playbackRateAt(stretches, at, rate), ...edges);
}

/** The approximate duration of one inverse transaction, when the downstream cluster is rolled back after a disaster. */
const INVERSE_TXN_US = 4_300;
const INVERSES_VIEWER_US = 8_000_000;
/** The duration and playback speed of an undo's read phase, which waits for one resolved ts. */
const UNDO_READ_PHASE = { us: 1_200_000, rate: 0.1 };

/**
 * Returns the slow-motion ranges for a rollback of the downstream cluster (undo), so that each inverse transaction can be seen. Playback
 * slows already in the read phase, so as not to skip the first ones. The ranges are bounded, in case the undo is stuck.
 */
export function undoSlowMotion(undo: UndoRecoveryRow | null = null): SpeedRange[] {
  if (undo === null || undo.phase === 'over') return [];
  const { phase, since: from, total } = undo;
  if (phase === 'reads') return [{ from, to: from + UNDO_READ_PHASE.us, rate: UNDO_READ_PHASE.rate }];
  return [
    {
      from,
      to: from + 2 * total * INVERSE_TXN_US,
      rate: INVERSE_TXN_US / Math.min(STEP_DISPLAY_US, INVERSES_VIEWER_US / total),
    },
  ];
}

import type { EntityRef } from '../../model/inspection.ts';
import type { SimTime } from '../../model/time.ts';
import type { AdvanceReply } from '../../worker/protocol.ts';
import { messageOfRef, txnOfRef } from '../base/refs.ts';
import type { PageEnvironment } from './page-environment.ts';
import type { RunStore } from './run-store.ts';
import type { UiState } from './store.ts';
import { playbackRateAt, SLOW_MOTION_RATE } from '../narration/pace.ts';
import { lessonIfOpen } from './lesson.ts';

/** The interval between updates of React's text and numbers: quick enough to follow, slow enough to read. */
const SHOWN_EVERY_MS = 200;
/** The shorter update interval, every fourth frame at 60 Hz, used while the eye follows something that React draws. */
export const FAST_UPDATE_MS = 60;
/** The achieved playback speed is measured over this much real time. */
const RATE_OVER_MS = 1_000;

/**
 * Publishes the engine's frames to the store: at once for the canvases, and throttled for React.
 *
 *                       ┌ store ─────────────────────────────┐
 *     moved ───take───▶ │ frame, cursor, newest   (canvases) │──show, a few times a second──▶ shown … (React)
 *                       └────────────────────────────────────┘
 */
export class FramePublisher {
  private lastShown = -Infinity;
  private rateSince: { wall: number; at: SimTime } | null = null;

  constructor(
    private readonly store: RunStore,
    private readonly host: Pick<PageEnvironment, 'now'>,
  ) {}

  /**
   * Puts the engine's answer into the store. `target` is the wanted playhead, clamped to the frame's validity; null means the frame's own
   * time.
   */
  take(moved: AdvanceReply, target: SimTime | null): void {
    const { frame, newest, keyframeAt, marks, tryNext, differsFrom } = moved;
    const cursor =
      target === null ? frame.at : Math.min(Math.max(target, frame.at), Math.max(frame.at, frame.validUntil));
    this.store.setState(({ untilUs, differsFrom: known }) => ({
      frame,
      cursor: Math.min(cursor, untilUs),
      ...(target === null && { drawnAt: null }),
      newest,
      keyframeAt,
      marks,
      tryNext,
      // Set the warning that the run differs from its link only when it changes, so that a dismissed warning does not reappear.
      ...(differsFrom === known ? {} : { differsFrom, linkNote: differsFrom }),
    }));
  }

  /** Publishes the canvases' current frame to React. Throttled, unless `now` is true. */
  show(now: boolean): void {
    const wallClockMs = this.host.now();
    if (!now && wallClockMs - this.lastShown < gapMsOf(this.store.getState())) return;
    this.lastShown = wallClockMs;
    this.store.setState(({ frame, cursor, newest }) => ({
      shown: frame,
      shownAt: cursor,
      shownNewest: newest,
    }));
  }

  /** Measures how fast simulated time really advances, and publishes that once a second. */
  measureRate(): void {
    const { cursor } = this.store.getState();
    const wallClockMs = this.host.now();
    this.rateSince ??= { wall: wallClockMs, at: cursor };
    const elapsedMs = wallClockMs - this.rateSince.wall;
    if (elapsedMs < RATE_OVER_MS) return;
    this.store.setState({ achievedRate: (cursor - this.rateSince.at) / (elapsedMs * 1_000) });
    this.rateSince = { wall: wallClockMs, at: cursor };
  }

  /** Restarts the measurement of the playback speed. Call this when the playhead has jumped or the speed has changed. */
  forgetRate(): void {
    this.rateSince = null;
  }
}

/**
 * Returns the interval between updates of React. It is shorter in lessons, whose pictures React mostly draws, and in slow motion, where the
 * user waits for each event.
 */
function gapMsOf({ lesson, frame, shown, pace, cursor, rate }: UiState): number {
  const isSlowMotionFrame =
    frame !== shown && playbackRateAt(pace, cursor, rate) < Math.min(rate, SLOW_MOTION_RATE);
  return isSlowMotionFrame || lessonIfOpen({ lesson }) !== null ? FAST_UPDATE_MS : SHOWN_EVERY_MS;
}

/**
 * Returns the entity on which the Log and Messages tools focus. Selecting a message, which is short-lived, or a transaction, which has no
 * location, keeps the previous focus.
 */
export function logFocusAfterSelection(
  selection: EntityRef | null,
  before: EntityRef | null,
): EntityRef | null {
  return messageOfRef(selection) === null && txnOfRef(selection) === null ? selection : before;
}

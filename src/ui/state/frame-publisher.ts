import type { EntityRef } from '../../model/inspection.ts';
import type { SimTime } from '../../model/time.ts';
import type { Moved } from '../../worker/protocol.ts';
import { messageOf, txnOf } from '../base/refs.ts';
import type { Host } from './page-host.ts';
import type { RunStore } from './run-store.ts';
import type { UiState } from './store.ts';
import { rateAt, SLOW_MOTION_RATE } from '../narration/pace.ts';
import { framedLesson } from './lesson.ts';

/** Words and figures of React: quick enough to follow, slow enough to read. */
const SHOWN_EVERY_MS = 200;
/** Every fourth frame at 60 Hz, while the eye follows what React draws. */
export const FOLLOWED_EVERY_MS = 60;
/** A speed is told over this much of the viewer's time. */
const RATE_OVER_MS = 1_000;

/**
 * What the engine answered, put where the page sees it:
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
    private readonly host: Pick<Host, 'now'>,
  ) {}

  /** `target` is the wished display moment inside the frame's validity; null: where the frame stands. */
  take(moved: Moved, target: SimTime | null): void {
    const { frame, newest, keyframeAt, marks, tryNext, differsFrom } = moved;
    const cursor =
      target === null ? frame.at : Math.min(Math.max(target, frame.at), Math.max(frame.at, frame.validUntil));
    this.store.setState(({ untilUs, differsFrom: known }) => ({
      frame,
      cursor: Math.min(cursor, untilUs),
      newest,
      keyframeAt,
      marks,
      tryNext,
      // Whoever has read it is not told again.
      ...(differsFrom === known ? {} : { differsFrom, linkNote: differsFrom }),
    }));
  }

  /** Lets React see what the canvases see; unless it has to be now, not too often. */
  show(now: boolean): void {
    const wall = this.host.now();
    if (!now && wall - this.lastShown < gapMsOf(this.store.getState())) return;
    this.lastShown = wall;
    this.store.setState(({ frame, cursor, newest }) => ({
      shown: frame,
      shownAt: cursor,
      shownNewest: newest,
    }));
  }

  /** Tells once a second how fast simulated time really goes. */
  measureRate(): void {
    const { cursor } = this.store.getState();
    const wall = this.host.now();
    this.rateSince ??= { wall, at: cursor };
    const elapsed = wall - this.rateSince.wall;
    if (elapsed < RATE_OVER_MS) return;
    this.store.setState({ achievedRate: (cursor - this.rateSince.at) / (elapsed * 1_000) });
    this.rateSince = { wall, at: cursor };
  }

  /** Something else than time going by moved the cursor, or time goes by at another speed: the measure begins anew. */
  forgetRate(): void {
    this.rateSince = null;
  }
}

/** Most pictures of lessons are React's. In slow motion, each event is what the visitor waits for. */
function gapMsOf({ lesson, frame, shown, pace, cursor, rate }: UiState): number {
  const isAwaited = frame !== shown && rateAt(pace, cursor, rate) < Math.min(rate, SLOW_MOTION_RATE);
  return isAwaited || framedLesson({ lesson }) !== null ? FOLLOWED_EVERY_MS : SHOWN_EVERY_MS;
}

/** A message comes and goes, and a transaction has no place, so Log and Messages stay with what was selected before. */
export function focusOf(selection: EntityRef | null, before: EntityRef | null): EntityRef | null {
  return messageOf(selection) === null && txnOf(selection) === null ? selection : before;
}

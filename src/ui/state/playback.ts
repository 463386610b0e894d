import type { RunCondition } from '../../model/condition.ts';
import type { SimTime } from '../../model/time.ts';
import type { Moved } from '../../worker/protocol.ts';
import { flushPaints } from '../base/paint-queue.ts';
import { playOn } from '../narration/pace.ts';
import type { FramePublisher } from './frame-publisher.ts';
import type { Questions } from './questions.ts';
import type { RunStore } from './run-store.ts';
import type { RunParts } from './run.ts';
import type { UiState } from './store.ts';
import type { StoryTracker } from './story-tracker.ts';
import type { Turns } from './turns.ts';

/** Worker time per animation frame: leaves room for painting at 60 Hz. */
const BUDGET_MS = 10;
/** When the engine cannot keep the wished speed, simulated time matters more than smoothness. */
const BUDGET_BEHIND_MS = 30;
/** A frame of a video waits for the engine. */
const BUDGET_RECORDING_MS = 60_000;
/** A page that was hidden must not leap when it comes back. */
const LONGEST_FRAME_MS = 100;

export const PAUSED = { playing: false, achievedRate: null } as const satisfies Partial<UiState>;

export function isAtEnd({ frame, cursor, untilUs, newest }: UiState): boolean {
  return frame !== null && (cursor >= untilUs || (frame.run !== 'running' && cursor >= newest));
}

export function isMoving({ playing, isScrubbing }: UiState): boolean {
  return playing && !isScrubbing;
}

interface Parts extends Pick<RunParts, 'engine' | 'host' | 'crashed'> {
  readonly store: RunStore;
  readonly turns: Turns;
  readonly publisher: FramePublisher;
  readonly questions: Questions;
  readonly story: StoryTracker;
}

/** Moves the playhead on each animation frame while `playing` is set and no request is queued, with at most one `advance` in flight. */
export class Playback {
  /** While it is set, playing pauses where its condition becomes true, and notes by what. */
  watch: { readonly condition: RunCondition; met: string | null } | null = null;
  isAdvancing = false;

  private frameRequest: number | null = null;
  private lastTick = 0;
  /** The last advance spent its budget before it reached its target. */
  private isBehind = false;

  constructor(private readonly parts: Parts) {
    parts.store.subscribe((state) => (isMoving(state) ? this.start() : this.stop()));
    parts.store.signal.addEventListener('abort', () => this.stop());
  }

  /** The time spent paused or on a request is not made up for. */
  restartClock(): void {
    this.lastTick = this.parts.host.now();
    this.parts.publisher.forgetRate();
  }

  private start(): void {
    if (this.frameRequest !== null) return;
    this.restartClock();
    this.frameRequest = this.parts.host.requestFrame(this.onFrame);
  }

  private stop(): void {
    if (this.frameRequest !== null) this.parts.host.cancelFrame(this.frameRequest);
    this.frameRequest = null;
  }

  private readonly onFrame = (): void => {
    const { store, host, turns } = this.parts;
    this.frameRequest = host.requestFrame(this.onFrame);
    const { frame, cursor, rate, pace, untilUs } = store.getState();
    // While the engine works, time adds up: the next answer catches up with it.
    if (frame === null || turns.length > 0 || this.isAdvancing) return;
    if (isAtEnd(store.getState())) {
      store.setState(PAUSED);
      return;
    }
    const now = host.now();
    const isRecording = host.isHeld?.() === true;
    if (isRecording && now === this.lastTick) return;
    const elapsed = Math.min(isRecording ? Infinity : LONGEST_FRAME_MS, now - this.lastTick);
    this.lastTick = now;
    const target = Math.min(untilUs, playOn(pace, cursor, elapsed * 1_000, rate));
    if (target < frame.validUntil && target < untilUs) {
      // Otherwise this move and the last would share one picture, and the next frame would have none.
      flushPaints();
      store.setState({ cursor: target });
      this.follow();
    } else {
      void this.advanceTo(target, isRecording);
    }
  };

  /** React and the queries follow the playhead, each at its own pace. */
  private follow(): void {
    const { publisher, story, questions } = this.parts;
    publisher.show(false);
    story.refreshSometimes();
    questions.refreshSometimes();
  }

  private async advanceTo(target: SimTime, isRecording: boolean): Promise<void> {
    const { engine, store, turns, publisher, crashed } = this.parts;
    this.isAdvancing = true;
    try {
      const { watch } = this;
      const usualMs = this.isBehind ? BUDGET_BEHIND_MS : BUDGET_MS;
      const budgetMs = isRecording ? BUDGET_RECORDING_MS : usualMs;
      const moved: Moved & { readonly met?: string | null } = await (watch === null
        ? engine.advance(Math.floor(target), budgetMs)
        : engine.runUntil(watch.condition, budgetMs, Math.floor(target)));
      this.isBehind = moved.frame.at < Math.floor(target);
      // A pause or a request that came meanwhile has the last word.
      if (this.frameRequest === null || turns.length > 0) return;
      const met = moved.met ?? null;
      if (watch !== null) watch.met = met;
      publisher.take(moved, met === null ? target : null);
      publisher.measureRate();
      this.follow();
      if (met !== null || isAtEnd(store.getState())) store.setState(PAUSED);
    } catch (error) {
      crashed(error);
    } finally {
      this.isAdvancing = false;
    }
  }
}

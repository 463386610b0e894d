import type { RunCondition } from '../../model/condition.ts';
import type { SimTime } from '../../model/time.ts';
import type { AdvanceReply } from '../../worker/protocol.ts';
import { flushPaints } from '../base/paint-queue.ts';
import { advancePlayhead } from '../narration/pace.ts';
import type { FramePublisher } from './frame-publisher.ts';
import type { PaneQueries } from './pane-queries.ts';
import type { RunStore } from './run-store.ts';
import type { RunServices } from './run.ts';
import type { UiState } from './store.ts';
import type { StoryTracker } from './story-tracker.ts';
import type { RequestQueue } from './request-queue.ts';

/** Worker time per animation frame: leaves room for painting at 60 Hz. */
const BUDGET_MS = 10;
/** The larger time budget per frame for when the engine cannot keep up: then simulated time matters more than smoothness. */
const BUDGET_BEHIND_MS = 30;
/** The time budget per frame while a video is recorded, when each frame waits for the engine. */
const BUDGET_RECORDING_MS = 60_000;
/**
 * The most real time that one frame counts for, except while a video is recorded, so that a page that was hidden does not jump ahead when
 * it comes back.
 */
const LONGEST_FRAME_MS = 100;

export const PAUSED = { playing: false, achievedRate: null } as const satisfies Partial<UiState>;

export function isPlayheadAtEnd({ frame, cursor, untilUs, newest }: UiState): boolean {
  return frame !== null && (cursor >= untilUs || (frame.run !== 'running' && cursor >= newest));
}

export function isPlaybackAdvancing({ playing, isScrubbing }: UiState): boolean {
  return playing && !isScrubbing;
}

interface Parts extends Pick<RunServices, 'engine' | 'host' | 'crashed'> {
  readonly store: RunStore;
  readonly turns: RequestQueue;
  readonly publisher: FramePublisher;
  readonly questions: PaneQueries;
  readonly story: StoryTracker;
}

/** Moves the playhead on each animation frame while `playing` is set and no request is queued, with at most one `advance` in flight. */
export class Playback {
  /** While set, playback pauses when `condition` becomes true, and records in `met` what met it. */
  watch: { readonly condition: RunCondition; met: string | null } | null = null;
  isAdvancing = false;

  private frameRequest: number | null = null;
  private lastTick = 0;
  /** True if the last advance spent its time budget before it reached its target. */
  private isBehind = false;

  constructor(private readonly services: Parts) {
    services.store.subscribe((state) => (isPlaybackAdvancing(state) ? this.start() : this.stop()));
    services.store.signal.addEventListener('abort', () => this.stop());
  }

  /** Restarts the playback clock, so that time spent paused or on a request is not made up for. */
  restartClock(): void {
    this.lastTick = this.services.host.now();
    this.services.publisher.forgetRate();
  }

  private start(): void {
    if (this.frameRequest !== null) return;
    this.restartClock();
    this.frameRequest = this.services.host.requestFrame(this.onFrame);
  }

  private stop(): void {
    if (this.frameRequest !== null) this.services.host.cancelFrame(this.frameRequest);
    this.frameRequest = null;
  }

  private readonly onFrame = (): void => {
    const { store, host, turns } = this.services;
    this.frameRequest = host.requestFrame(this.onFrame);
    const { frame, cursor, rate, pace, untilUs } = store.getState();
    // While the engine is busy, elapsed time accumulates, and the next advance catches up.
    if (frame === null || turns.length > 0 || this.isAdvancing) return;
    if (isPlayheadAtEnd(store.getState())) {
      store.setState(PAUSED);
      return;
    }
    const now = host.now();
    const isRecording = host.isHeld?.() === true;
    if (isRecording && now === this.lastTick) return;
    const elapsedMs = Math.min(isRecording ? Infinity : LONGEST_FRAME_MS, now - this.lastTick);
    this.lastTick = now;
    const targetAt = Math.min(untilUs, advancePlayhead(pace, cursor, elapsedMs * 1_000, rate));
    if (targetAt < frame.validUntil && targetAt < untilUs) {
      // Paint the playhead's previous position first. Otherwise two moves would share one paint, and the next animation frame would have
      // none.
      flushPaints();
      store.setState({ cursor: targetAt });
      this.follow();
    } else {
      void this.advanceTo(targetAt, isRecording);
    }
  };

  /** Lets React and the panes' queries follow the playhead, each at its own throttled rate. */
  private follow(): void {
    const { publisher, story, questions } = this.services;
    publisher.show(false);
    story.refreshSometimes();
    questions.refreshSometimes();
  }

  private async advanceTo(target: SimTime, isRecording: boolean): Promise<void> {
    const { engine, store, turns, publisher, crashed } = this.services;
    this.isAdvancing = true;
    try {
      const { watch } = this;
      const usualBudgetMs = this.isBehind ? BUDGET_BEHIND_MS : BUDGET_MS;
      const budgetMs = isRecording ? BUDGET_RECORDING_MS : usualBudgetMs;
      const advanceReply: AdvanceReply & { readonly met?: string | null } = await (watch === null
        ? engine.advance(Math.floor(target), budgetMs)
        : engine.runUntil(watch.condition, budgetMs, Math.floor(target)));
      this.isBehind = advanceReply.frame.at < Math.floor(target);
      // Drop the answer if a pause or another request came meanwhile.
      if (this.frameRequest === null || turns.length > 0) return;
      const metCondition = advanceReply.met ?? null;
      if (watch !== null) watch.met = metCondition;
      publisher.take(advanceReply, metCondition === null ? target : null);
      publisher.measureRate();
      this.follow();
      if (metCondition !== null || isPlayheadAtEnd(store.getState())) store.setState(PAUSED);
    } catch (error) {
      crashed(error);
    } finally {
      this.isAdvancing = false;
    }
  }
}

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
import type { IntentQueue } from './intent-queue.ts';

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
/** The most simulated time by which the canvas draws ahead of the engine. Any more would visibly age the watermarks. */
const DRAWN_AHEAD_MAX_US = 50_000;

export const PAUSED = {
  playing: false,
  achievedRate: null,
  drawnAt: null,
} as const satisfies Partial<UiState>;

export function isPlayheadAtEnd({ frame, cursor, untilUs, newest }: UiState): boolean {
  return frame !== null && (cursor >= untilUs || (frame.run !== 'running' && cursor >= newest));
}

export function isPlaybackAdvancing({ playing, isScrubbing }: UiState): boolean {
  return playing && !isScrubbing;
}

interface Parts extends Pick<RunServices, 'engine' | 'host' | 'crashed'> {
  readonly store: RunStore;
  readonly queue: IntentQueue;
  readonly publisher: FramePublisher;
  readonly questions: PaneQueries;
  readonly story: StoryTracker;
}

/** Moves the playhead on each animation frame while `playing` is set and no intent is queued, with at most one `advance` in flight. */
export class Playback {
  /** While set, playback pauses when `condition` becomes true, and records in `met` what met it. */
  watch: { readonly condition: RunCondition; met: string | null } | null = null;
  isAdvancing = false;

  private frameRequest: number | null = null;
  private lastTick = 0;
  /** The share of the way to its target that the last advance covered within its time budget. Below 1, the engine cannot keep up. */
  private share = 1;
  /** Where the advance in flight is expected to arrive. */
  private expectedAt: SimTime = 0;
  /** Where the playhead would have gone in the previous animation frame if the engine answered at once. */
  private dueAt: SimTime = 0;

  constructor(private readonly services: Parts) {
    services.store.subscribe((state) => (isPlaybackAdvancing(state) ? this.start() : this.stop()));
    services.store.signal.addEventListener('abort', () => this.stop());
  }

  /** Restarts the playback clock, so that time spent paused or on a request is not made up for. */
  restartClock(): void {
    this.lastTick = this.services.host.now();
    this.dueAt = 0;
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
    const { store, host, queue } = this.services;
    this.frameRequest = host.requestFrame(this.onFrame);
    const { frame, cursor, rate, pace, untilUs } = store.getState();
    if (frame === null || !queue.isEmpty) return;
    if (!this.isAdvancing && isPlayheadAtEnd(store.getState())) {
      store.setState(PAUSED);
      return;
    }
    const now = host.now();
    const isRecording = host.isHeld?.() === true;
    if (isRecording && now === this.lastTick) return;
    const elapsedMs = Math.min(isRecording ? Infinity : LONGEST_FRAME_MS, now - this.lastTick);
    const after = (from: SimTime, ms: number) =>
      Math.min(untilUs, advancePlayhead(pace, from, ms * 1_000, rate));
    if (!isRecording) this.drawAhead();
    this.dueAt = after(this.isAdvancing ? this.expectedAt : cursor, this.share * elapsedMs);
    // While the engine is busy, elapsed time accumulates, and the next advance catches up.
    if (this.isAdvancing) return;
    this.lastTick = now;
    this.expectedAt = this.dueAt;
    const targetAt = after(cursor, elapsedMs);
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

  /**
   * Keeps the canvas moving while the engine's answer is late, by drawing the last frame at the time that is due. A large cluster's frame
   * takes longer than an animation frame to build. If playback may stop at a condition, that time may never come.
   */
  private drawAhead(): void {
    const { store } = this.services;
    const { cursor, drawnAt } = store.getState();
    const at = Math.min(this.dueAt, cursor + DRAWN_AHEAD_MAX_US);
    if (this.watch !== null || at <= Math.max(cursor + 1, drawnAt ?? 0)) return;
    store.setState({ drawnAt: at });
    flushPaints();
  }

  /** Lets React and the panes' queries follow the playhead, each at its own throttled rate. */
  private follow(): void {
    const { publisher, story, questions } = this.services;
    publisher.show(false);
    story.refreshSometimes();
    questions.refreshSometimes();
  }

  private async advanceTo(target: SimTime, isRecording: boolean): Promise<void> {
    const { engine, store, queue, publisher, crashed } = this.services;
    this.isAdvancing = true;
    const from = store.getState().cursor;
    try {
      const { watch } = this;
      const usualBudgetMs = this.share < 1 ? BUDGET_BEHIND_MS : BUDGET_MS;
      const budgetMs = isRecording ? BUDGET_RECORDING_MS : usualBudgetMs;
      const advanceReply: AdvanceReply & { readonly met?: string | null } = await (watch === null
        ? engine.advance(Math.floor(target), budgetMs)
        : engine.runUntil(watch.condition, budgetMs, Math.floor(target)));
      const { at } = advanceReply.frame;
      this.share = at < Math.floor(target) ? Math.max(0, at - from) / (target - from) : 1;
      // Drop the answer if a pause or another request came meanwhile.
      if (this.frameRequest === null || queue.hasRequests) return;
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

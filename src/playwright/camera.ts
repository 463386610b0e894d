import { setTimeout as sleep } from 'node:timers/promises';
import type { Clock } from './clock.ts';
import type { RemoteApi } from './remote.ts';

/** How often the video recorder polls whether a paused run has begun to play, in real time. */
const POLL_INTERVAL_MS = 10;
/** After this many identical frames of a paused run, the last frame is repeated instead of taking new screenshots. */
const STILL_FRAMES = 2;

export interface FrameSink {
  /** Adds a screenshot of the page as the next frame. Returns false if it equals the previous frame. */
  shoot(): Promise<boolean>;
  /** Appends the previous frame to the video once more. */
  repeat(): void;
}

interface Wait {
  readonly frame: number;
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
}

/**
 * Records a video frame by frame: it advances the page's clock by one frame, waits for the paint, and takes a screenshot. Video time passes
 * only while the run plays or the script waits, so the video does not depend on the machine's speed.
 */
export class FrameByFrameRecorder implements Clock {
  /** While true, a playing run adds no frames to the video; only `wait` does. */
  isStandingBy = false;
  private frames = 0;
  private equalFrames = 0;
  private waits: Wait[] = [];
  private isOn = true;
  private failure: { readonly error: unknown } | null = null;
  private readonly running: Promise<void>;

  constructor(
    private readonly raftide: RemoteApi,
    private readonly film: FrameSink,
    private readonly frameMs: number,
  ) {
    this.running = this.run()
      .catch((error: unknown) => {
        this.failure = { error };
        for (const { reject } of this.waits.splice(0)) reject(error);
      })
      // Release the page's clock even after a failure. Otherwise a demo step that plays the run would never end.
      .then(() => this.step(null));
  }

  now(): number {
    return this.frames * this.frameMs;
  }

  async wait(ms: number): Promise<void> {
    if (this.failure !== null) throw this.failure.error;
    const frame = this.frames + Math.round(ms / this.frameMs);
    if (frame === this.frames || !this.isOn) return;
    // The caller may just have changed the page, so take new screenshots.
    this.equalFrames = 0;
    await new Promise<void>((resolve, reject) => this.waits.push({ frame, resolve, reject }));
  }

  nextFrame(): Promise<void> {
    return this.wait(this.frameMs);
  }

  /**
   * Stops recording. Resolves when the last frame is taken and the page's clock runs again, with the error that ended the recording early,
   * if any.
   */
  async stop(): Promise<unknown> {
    this.isOn = false;
    await this.running;
    for (const { resolve } of this.waits.splice(0)) resolve();
    return this.failure?.error;
  }

  private async step(ms: number | null): Promise<void> {
    await this.raftide.stepClock(ms).catch(() => undefined);
  }

  private async run(): Promise<void> {
    while (this.isOn) {
      // The call fails if the script has navigated the page elsewhere. That counts as not playing.
      const moment = this.isStandingBy ? null : await this.raftide.moment().catch(() => null);
      const isPlaying = moment?.playing === true;
      if (isPlaying || this.waits.length > 0) await this.takeFrame(isPlaying);
      else await sleep(POLL_INTERVAL_MS);
    }
  }

  private async takeFrame(isPlaying: boolean): Promise<void> {
    if (isPlaying || this.equalFrames < STILL_FRAMES) {
      await this.step(this.frameMs);
      this.equalFrames = (await this.film.shoot()) || isPlaying ? 0 : this.equalFrames + 1;
    } else {
      this.film.repeat();
    }
    this.frames++;
    const dueWaits = this.waits.filter(({ frame }) => frame <= this.frames);
    this.waits = this.waits.filter((each) => !dueWaits.includes(each));
    for (const { resolve } of dueWaits) resolve();
  }
}

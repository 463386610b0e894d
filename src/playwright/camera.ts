import { setTimeout as sleep } from 'node:timers/promises';
import type { Clock } from './clock.ts';
import type { RemoteApi } from './remote.ts';

/** How often it asks whether a paused run has begun to play, in real time. */
const LOOK_MS = 10;
/** After so many equal frames of a paused run, the rest of a pause repeats them. */
const STILL_FRAMES = 2;

export interface Film {
  /** Adds the page's picture. False if it is the same as the last one. */
  shoot(): Promise<boolean>;
  /** Adds the last picture once more. */
  repeat(): void;
}

interface Wait {
  readonly frame: number;
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
}

/**
 * Takes a video frame by frame: it moves the page's clock on by one frame, waits for the picture, and shoots. Time passes only while the
 * run plays or somebody waits, so the video does not depend on the speed of the machine.
 */
export class Camera implements Clock {
  /** While it is set, a run that plays does not make time pass. */
  isStandingBy = false;
  private frames = 0;
  private equalFrames = 0;
  private waits: Wait[] = [];
  private isOn = true;
  private failure: { readonly error: unknown } | null = null;
  private readonly running: Promise<void>;

  constructor(
    private readonly raftide: RemoteApi,
    private readonly film: Film,
    private readonly frameMs: number,
  ) {
    this.running = this.run()
      .catch((error: unknown) => {
        this.failure = { error };
        for (const { reject } of this.waits.splice(0)) reject(error);
      })
      // Also after a failure, or a step that plays would never end.
      .then(() => this.step(null));
  }

  now(): number {
    return this.frames * this.frameMs;
  }

  async wait(ms: number): Promise<void> {
    if (this.failure !== null) throw this.failure.error;
    const frame = this.frames + Math.round(ms / this.frameMs);
    if (frame === this.frames || !this.isOn) return;
    // Whoever waits may just have changed the page.
    this.equalFrames = 0;
    await new Promise<void>((resolve, reject) => this.waits.push({ frame, resolve, reject }));
  }

  nextFrame(): Promise<void> {
    return this.wait(this.frameMs);
  }

  /** Resolves when the last frame is taken and the page's clock runs again, with the error that ended the frames early, if any. */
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
      // A script may have taken its page elsewhere, and then nothing plays.
      const moment = this.isStandingBy ? null : await this.raftide.moment().catch(() => null);
      const isPlaying = moment?.playing === true;
      if (isPlaying || this.waits.length > 0) await this.takeFrame(isPlaying);
      else await sleep(LOOK_MS);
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
    const due = this.waits.filter(({ frame }) => frame <= this.frames);
    this.waits = this.waits.filter((each) => !due.includes(each));
    for (const { resolve } of due) resolve();
  }
}

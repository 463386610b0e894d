import { setTimeout as sleep } from 'node:timers/promises';

/** A demo's clock, in milliseconds: real time, or the video's time while one is recorded. */
export interface Clock {
  now(): number;
  wait(ms: number): Promise<void>;
  /** Waits between two steps of an animation: for one video frame while recording, and otherwise not at all. */
  nextFrame(): Promise<void>;
}

export const REAL_TIME_CLOCK: Clock = {
  now: () => performance.now(),
  wait: (ms) => sleep(ms),
  nextFrame: () => Promise.resolve(),
};

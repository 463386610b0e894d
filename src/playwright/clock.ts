import { setTimeout as sleep } from 'node:timers/promises';

/** The audience's time, in milliseconds: real time, or that of the video while one is recorded. */
export interface Clock {
  now(): number;
  wait(ms: number): Promise<void>;
  /** Between two positions of something that moves. */
  nextFrame(): Promise<void>;
}

export const REAL_TIME: Clock = {
  now: () => performance.now(),
  wait: (ms) => sleep(ms),
  nextFrame: () => Promise.resolve(),
};

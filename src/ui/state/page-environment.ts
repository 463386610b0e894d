/** The page's clock, animation frames and number of cores. Tests supply their own. */
export interface PageEnvironment {
  cores(): number;
  now(): number;
  /** True while a video is recorded: the clock then moves only in steps, and each step waits for the engine. */
  isHeld?(): boolean;
  requestFrame(callback: () => void): number;
  cancelFrame(id: number): void;
}

/** The page clock's frozen time while a video is recorded; else null. Afterwards the clock runs on from this time. */
let frozenClockMs: number | null = null;
let clockOffsetMs = 0;

/** Stops the page's clock and moves it on by `ms`; null lets it run again. */
export function stepPageClock(ms: number | null): void {
  const now = BROWSER_PAGE_ENVIRONMENT.now();
  frozenClockMs = ms === null ? null : now + ms;
  clockOffsetMs = now - performance.now();
}

export const BROWSER_PAGE_ENVIRONMENT: PageEnvironment = {
  cores: () => navigator.hardwareConcurrency,
  now: () => frozenClockMs ?? performance.now() + clockOffsetMs,
  isHeld: () => frozenClockMs !== null,
  requestFrame: (callback) => requestAnimationFrame(callback),
  cancelFrame: (id) => cancelAnimationFrame(id),
};

/** The page's clock, animation frames and cores; a test gives its own. */
export interface Host {
  cores(): number;
  now(): number;
  /** The clock moves only in steps, and each waits for the engine. */
  isHeld?(): boolean;
  requestFrame(callback: () => void): number;
  cancelFrame(id: number): void;
}

/** While a video is recorded, the clock stands at `heldMs`. Afterwards it runs on from there. */
let heldMs: number | null = null;
let offsetMs = 0;

/** Stops the page's clock and moves it on by `ms`; null lets it run again. */
export function stepPageClock(ms: number | null): void {
  const now = PAGE_HOST.now();
  heldMs = ms === null ? null : now + ms;
  offsetMs = now - performance.now();
}

export const PAGE_HOST: Host = {
  cores: () => navigator.hardwareConcurrency,
  now: () => heldMs ?? performance.now() + offsetMs,
  isHeld: () => heldMs !== null,
  requestFrame: (callback) => requestAnimationFrame(callback),
  cancelFrame: (id) => cancelAnimationFrame(id),
};

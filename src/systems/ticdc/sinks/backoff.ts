import type { Rng } from '../../../base/rng.ts';
import { US_PER_MS } from '../../../model/time.ts';

/** The shortest and the longest wait between two tries. */
export interface Backoff {
  readonly baseMs: number;
  readonly capMs: number;
}

/** The backoff between tries of a database request (tiflow: pkg/sink/mysql/config.go, BackoffBaseDelay and BackoffMaxDelay). */
export const DATABASE_BACKOFF: Backoff = { baseMs: 500, capMs: 60_000 };

/** Returns a random wait, from a range that doubles with each failed try (tiflow: pkg/retry/retry_with_opt.go, getBackoffInMs). */
export function backoffUs({ baseMs, capMs }: Backoff, failedTries: number, rng: Rng): number {
  let doubledMs = baseMs;
  for (let i = 0; i < failedTries && doubledMs < capMs; i++) doubledMs *= 2;
  const halfMs = Math.floor(Math.min(doubledMs, capMs) / 2);
  const rangeMs = 3 * (halfMs + rng.below(halfMs));
  return Math.min(capMs, baseMs + rng.below(rangeMs)) * US_PER_MS;
}

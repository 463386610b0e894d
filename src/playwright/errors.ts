import type { Result } from '../base/result.ts';
import { parseDuration } from '../model/time.ts';

/** A mistake in a demo script, or a missing program such as ffmpeg. The message is one line. */
export class DemoError extends Error {
  override readonly name = 'DemoError';
}

export function unwrapOrThrow<T>(step: string, result: Result<T>): T {
  if (!result.ok) throw new DemoError(`${step}: ${result.error}`);
  return result.value;
}

/** Returns the first line of an error's message, without the call log that Playwright appends. */
export function firstLineOfError(error: unknown): string {
  return (error instanceof Error ? error.message : String(error)).trim().split('\n', 1)[0] ?? '';
}

/**
 * Parses a time with a unit into microseconds. A bare number is refused: documents would read it as microseconds, the page as seconds and
 * Playwright as milliseconds.
 */
export function parseMicroseconds(step: string, time: unknown): number {
  const durationUs = typeof time === 'string' && /[^\d\s.,]/.test(time) ? parseDuration(time) : null;
  if (durationUs === null)
    throw new DemoError(`${step}: expected a time with a unit, such as "1.5s", got ${JSON.stringify(time)}`);
  return durationUs;
}

export function requirePositive(name: string, value: number): number {
  if (!(Number.isFinite(value) && value > 0))
    throw new DemoError(`${name}: expected a number above 0, got ${String(value)}`);
  return value;
}

import { hash32 } from '../../base/hash.ts';
import type { SimTime } from '../../model/time.ts';

/** The digits of a fingerprint: the URL-safe Base64 alphabet (RFC 4648 §5). */
const BASE64URL_DIGITS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_';
const digitChar = (digit: number): string => BASE64URL_DIGITS.charAt(digit);
/** Returns the value of one digit; −1 for any other character. */
const digitOf = (char: string): number => BASE64URL_DIGITS.indexOf(char);

/**
 * A run's short fingerprint for links: one digit of its running fingerprint at up to sixteen moments. Whoever replays the link with another
 * version of the model learns from it that the run differs, and from when on. Runs diverge early more often than late, so the moments lie
 * closer together there:
 *
 *    0 ┼┼─┼──┼───┼────┼─────┼──────┼ … ┼ the last step
 */
export interface LinkFingerprint {
  /** The time of the link fingerprint's last digit, in steps of {@link FINGERPRINT_STEP_US}; 0 for a run that has hardly begun. */
  readonly steps: number;
  /** Digits (0 to 63) of the run's trace hash, one for each time that {@link fingerprintSteps} returns. */
  readonly digits: readonly number[];
}

/**
 * The unit in which a link's fingerprint (a short hash of the run's trace) measures time. Existing links depend on this and the constants
 * below, so they must not change.
 */
export const FINGERPRINT_STEP_US: SimTime = 100_000;
const SAMPLE_COUNT = 16;
const STEPS_CHARS = 3;
const SUM_CHARS = 2;

/**
 * Returns the times at which a `LinkFingerprint` samples the run's hash, in ascending order. Like the length `steps`, they are in units of
 * `FINGERPRINT_STEP_US`.
 */
export function fingerprintSteps(steps: number): readonly number[] {
  const sampledSteps: number[] = [];
  for (let i = 1; i <= SAMPLE_COUNT && steps > 0; i++) {
    const sampledStep = Math.ceil((steps * i * i) / (SAMPLE_COUNT * SAMPLE_COUNT));
    if (sampledStep !== sampledSteps[sampledSteps.length - 1]) sampledSteps.push(sampledStep);
  }
  return sampledSteps;
}

/**
 * Formats a `LinkFingerprint` for a link. `of` identifies the scenario and seed, and is part of the checksum, since a fingerprint means nothing
 * for another seed.
 */
export function formatLinkFingerprint({ steps, digits }: LinkFingerprint, of: string): string {
  const text = number(steps, STEPS_CHARS) + digits.map(digitChar).join('');
  return sumOf(text, of) + text;
}

/** Parses a `LinkFingerprint` from a link; null if it is corrupt, or belongs to another scenario or seed than `of`. */
export function parseLinkFingerprint(text: string, of: string): LinkFingerprint | null {
  const rest = text.slice(SUM_CHARS);
  if (text.length > SUM_CHARS + STEPS_CHARS + SAMPLE_COUNT || text !== sumOf(rest, of) + rest) return null;
  let steps = 0;
  for (const char of rest.slice(0, STEPS_CHARS)) steps = steps * 64 + digitOf(char);
  const digits = Array.from(rest.slice(STEPS_CHARS), digitOf);
  const isWellFormed =
    !Array.from(rest, digitOf).includes(-1) && digits.length === fingerprintSteps(steps).length;
  return isWellFormed ? { steps, digits } : null;
}

function sumOf(text: string, of: string): string {
  return number(hash32(`${of} ${text}`), SUM_CHARS);
}

/** Formats the lowest `chars` Base64 digits of a number, highest first. */
function number(value: number, chars: number): string {
  let text = '';
  for (let rest = value; text.length < chars; rest = Math.floor(rest / 64))
    text = digitChar(rest % 64) + text;
  return text;
}

import type { Fingerprint } from '../../base/hash.ts';
import type { SimTime } from '../../model/time.ts';
import type { LinkFingerprint } from '../../scenario/link/fingerprint.ts';
import { FINGERPRINT_STEP_US, fingerprintSteps } from '../../scenario/link/fingerprint.ts';

const DIGITS = 64;

/**
 * Keeps one digit of the running fingerprint for every `FINGERPRINT_STEP_US` of a run. A link's `LinkFingerprint` is taken from this log, and compared
 * with it.
 */
export class FingerprintLog {
  /** One digit of the fingerprint for each `FINGERPRINT_STEP_US` of the run. There is none for time 0, when nothing has happened. */
  private readonly digits: number[] = [];

  /** Records the fingerprint at `at`. Call when everything up to `at` has happened, except the commands of that moment. */
  note(at: SimTime, fingerprint: Fingerprint): void {
    if (at % FINGERPRINT_STEP_US === 0)
      this.digits[at / FINGERPRINT_STEP_US - 1] = fingerprint.short & (DIGITS - 1);
  }

  /** Discards the fingerprint digits recorded after the time `at`. */
  truncate(at: SimTime): void {
    this.digits.length = Math.min(this.digits.length, Math.floor(at / FINGERPRINT_STEP_US));
  }

  upTo(until: SimTime): LinkFingerprint {
    const steps = Math.min(this.digits.length, Math.floor(until / FINGERPRINT_STEP_US));
    return { steps, digits: fingerprintSteps(steps).map((step) => this.digits[step - 1] as number) };
  }

  /**
   * Compares this run with the fingerprint from a link (`fingerprint`). Returns the first time up to `until` at which they differ; null if there
   * is none. A run that ended earlier differs at its end.
   */
  differsFrom(fingerprint: LinkFingerprint, until: SimTime, endedAt: SimTime | null): SimTime | null {
    for (const [i, step] of fingerprintSteps(fingerprint.steps).entries()) {
      const at = step * FINGERPRINT_STEP_US;
      if (at > until) return null;
      const digit = this.digits[step - 1];
      if (digit === undefined) return endedAt;
      if (digit !== fingerprint.digits[i]) return at;
    }
    return null;
  }
}

import type { SimTime } from '../../model/time.ts';
import { HOLD_ELECTIONS } from '../../scenario/document/tries.ts';
import { LAG_DIFFERENCE_MIN_US } from './effects.ts';

interface Lag {
  readonly at: SimTime;
  readonly us: number;
}

/**
 * Computes the limit for a normal lag from the lags of a baseline run: its recent peak plus a margin. The peak is used because lag is a
 * sawtooth whose teeth need not line up between runs. Remedies and the user's single actions are both judged by this limit.
 */
export class UsualLags {
  private readonly recent = new Map<string, readonly Lag[]>();

  constructor(private readonly electionUs: number) {}

  /** Takes the baseline run's next sample, and returns the limit of each of its changefeeds and views at that moment. */
  limitsAt(at: SimTime, lagsUs: Iterable<readonly [id: string, us: number]>): Map<string, number> {
    const limitsUs = new Map<string, number>();
    for (const [id, us] of lagsUs) {
      const lags = [...(this.recent.get(id) ?? []), { at, us }];
      const firstRecent = lags.findIndex((lag) => lag.at > at - HOLD_ELECTIONS * this.electionUs);
      // Always keep the lag's last peak, since one tooth of the sawtooth can be longer than the window.
      const lastPeak = lags.findLastIndex((lag, i) => (lags[i + 1]?.us ?? Infinity) < lag.us);
      const kept = lags.slice(lastPeak < 0 ? firstRecent : Math.min(firstRecent, lastPeak));
      this.recent.set(id, kept);
      limitsUs.set(id, kept.reduce((most, lag) => Math.max(most, lag.us), 0) + LAG_DIFFERENCE_MIN_US);
    }
    return limitsUs;
  }
}

import type { WriteRate } from '../../model/frame.ts';
import type { SimTime } from '../../model/time.ts';
import { US_PER_S } from '../../model/time.ts';

/** The totals of the clients' attempts to write, at one moment. */
export interface WriteTotals {
  readonly at: SimTime;
  readonly acked: number;
  readonly aborted: number;
}

/** The rate of writes is a mean over this long. Over one second, that of a light load would vary by a fifth. */
const WINDOW_US = 3 * US_PER_S;

/** The write rate is reported as 0 once this many expected writes in a row are missing, since the average would hide the outage. */
const MISSED_WRITES_MIN = 7;

export const NO_WRITES_YET: readonly WriteTotals[] = [{ at: 0, acked: 0, aborted: 0 }];

/** Adds a sample, and drops those that have left the window. */
export function withWriteTotals(samples: readonly WriteTotals[], now: WriteTotals): readonly WriteTotals[] {
  return [...samples.filter(({ at }) => at >= now.at - WINDOW_US), now];
}

/** The rate over the samples from `since` on, so that two loads are never mixed. Until there are two of these, it is over the last two. */
export function writeRateOf(samples: readonly WriteTotals[], since: SimTime): WriteRate {
  const first = samples.slice(0, -1).find(({ at }) => at >= since) ?? samples.at(-2);
  const last = samples.at(-1);
  if (first === undefined || last === undefined || last.at === first.at)
    return { writesPerS: 0, abortedShare: 0 };
  const [acked, aborted] = [last.acked - first.acked, last.aborted - first.aborted];
  const pausedAt = samples.find((each) => each.acked === last.acked)?.at ?? last.at;
  const hasStopped = acked * (last.at - pausedAt) >= MISSED_WRITES_MIN * (pausedAt - first.at);
  return {
    writesPerS: hasStopped ? 0 : Math.round((acked * US_PER_S) / (last.at - first.at)),
    abortedShare: aborted / Math.max(1, acked + aborted),
  };
}

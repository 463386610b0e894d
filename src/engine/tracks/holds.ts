import type { TimeRange } from '../../model/range.ts';
import type { Hold } from '../../model/tracks.ts';
import type { WaitCauseTrack } from '../journal/cause-log.ts';
import { SAMPLE_INTERVAL_US } from '../run/rates.ts';
import { HEALTHY_LAG_CAUSES } from '../waterfall/lag.ts';

/** Returns what held a lag back in a range, apart from the waits of a healthy cluster. */
export function holdsDuring(causes: WaitCauseTrack, range: TimeRange): Hold[] {
  const periods = causes.between(range.from, range.to);
  return periods.flatMap(({ says, isFailure, blocked, waits, from, to }, index) => {
    if (HEALTHY_LAG_CAUSES.has(says[0]) || says[0] === 'cause.unknown') return [];
    // Causes are sampled, so each counts until the next one begins.
    const next = periods[index + 1]?.from ?? range.to;
    const end = next - to <= SAMPLE_INTERVAL_US ? next : to;
    const regions = [...new Set(waits.flatMap((wait) => [...wait.regions.keys()]))].sort((a, b) => a - b);
    return blocked
      .map(({ from: since, link }, i) => ({
        from: Math.max(from, since),
        to: Math.min(end, blocked[i + 1]?.from ?? end),
        says,
        blocked: link,
        regions,
        isFailure,
      }))
      .filter((hold) => hold.from < hold.to);
  });
}

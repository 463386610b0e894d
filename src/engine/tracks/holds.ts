import { regionNamedBy } from '../../model/cause.ts';
import type { ChangefeedId, RegionId, StoreId } from '../../model/ids.ts';
import type { TimeRange } from '../../model/range.ts';
import type { SimTime } from '../../model/time.ts';
import type { Hold, ServerTrack } from '../../model/tracks.ts';
import type { WaitCauseTrack } from '../journal/cause-log.ts';
import { SAMPLE_INTERVAL_US } from '../run/rates.ts';
import { HEALTHY_LAG_CAUSES } from '../waterfall/lag.ts';
import { tracksNamedBy } from './culprits.ts';
import type { TrackRecorder } from './recorder.ts';
import type { RegionHistory } from './region-log.ts';
import { lateRegionsIn } from './region-tracks.ts';

export interface HoldSources {
  readonly recorder: TrackRecorder;
  readonly servers: readonly ServerTrack[];
}

/** Returns what held a lag back in a range, apart from the waits of a healthy cluster. */
export function holdsDuring(causes: WaitCauseTrack, range: TimeRange, sources: HoldSources): Hold[] {
  const periods = causes.between(range.from, range.to);
  return periods.flatMap(({ says, isFailure, blocked, from, to }, index) => {
    if (HEALTHY_LAG_CAUSES.has(says[0]) || says[0] === 'cause.unknown') return [];
    // Causes are sampled, so each counts until the next one begins.
    const next = periods[index + 1]?.from ?? range.to;
    const end = next - to <= SAMPLE_INTERVAL_US ? next : to;
    const regionsBlockedAt = blockedRegionsFinder({ says, from, to: end }, causes.id, sources);
    return blocked
      .map(({ from: since, link }, i) => ({
        from: Math.max(from, since),
        to: Math.min(end, blocked[i + 1]?.from ?? end),
        says,
        blocked: link,
        regions: regionsBlockedAt(link),
        isFailure,
      }))
      .filter((hold) => hold.from < hold.to);
  });
}

/**
 * A cause names only the Region that was furthest behind. Returns the function that adds the others that it blocked: those that were late
 * during the cause, and had their leader on a store that it names or, if it cost a majority, lost their leader.
 */
function blockedRegionsFinder(
  cause: TimeRange & Pick<Hold, 'says'>,
  changefeed: ChangefeedId,
  { recorder, servers }: HoldSources,
): (link: Hold['blocked']) => RegionId[] {
  let late: RegionHistory[] | undefined;
  const findLate = () => {
    const peaks = lateRegionsIn({ samples: recorder.samples.between(cause), changefeed }, cause);
    return recorder.regions.during(cause).filter(({ id }) => peaks.has(id));
  };
  return (link) => {
    const furthestBehind = link && regionNamedBy(link);
    // A request to one Region can block the resolved ts of another, which the link does not name.
    if (link === null || furthestBehind === null || link[0] === 'via.region') return [];
    const named = tracksNamedBy({ says: cause.says, chain: [] }, servers, []);
    const stores =
      link[0] === 'via.lock'
        ? [link[3]]
        : servers.filter(({ id }) => named.includes(id)).map(({ store }) => store);
    const others = (late ??= findLate()).filter(
      (region) =>
        stores.some((store) => store !== 0 && store === lastLeaderOf(region, cause.from)) ||
        (link[0] === 'via.majority' &&
          region.leaders.periods(cause, cause.to).some(({ store }) => store === 0)),
    );
    return [...new Set([furthestBehind, ...others.map(({ id }) => id)])].sort((a, b) => a - b);
  };
}

/** Returns the store of a Region's leader at a time, or of the leader that it has lost. */
function lastLeaderOf({ leaders }: RegionHistory, at: SimTime): StoreId | undefined {
  const [present] = leaders.periods({ from: at, to: at }, at);
  return present?.store === 0 ? leaders.valueAt(present.from - 1)?.store : present?.store;
}

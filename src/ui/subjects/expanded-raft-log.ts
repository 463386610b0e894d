import type { Frame } from '../../model/frame.ts';
import type { RegionId } from '../../model/ids.ts';
import { rangeContains } from '../../model/region.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { QuorumRoundRow } from '../../model/waits.ts';
import { regionsById, upstreamRegions } from '../base/lookup.ts';

/** The Region whose cells in the cluster diagram are expanded into its Raft log, and the trace records that the log is drawn from. */
export interface ExpandedRaftLog {
  readonly region: RegionId;
  /** The last time at which there was a reason to show this Region's Raft log. */
  readonly wantedAt: SimTime;
  readonly records: readonly TraceRecord[];
}

/**
 * Returns the Regions whose Raft logs explain a wait, the oldest wait first: an entry lacks its majority, or a vote was refused because of
 * the candidate's log.
 */
export function regionsWaitingOnLog({ rounds }: Frame): RegionId[] {
  const isAboutLogs = ({ what, answers }: QuorumRoundRow) =>
    what === 'commit' || answers.some(({ refusal }) => refusal === 'log');
  return rounds
    .filter((round) => round.ended?.isWon !== true && isAboutLogs(round))
    .sort((a, b) => a.since - b.since)
    .map(({ region }) => region);
}

/** The Regions in which a running store applies late, leaders first. A Region that was merged away counts as the one that has its keys. */
export function regionsApplyingLate({ peers, stores, regions }: Frame): RegionId[] {
  const runningStores = new Set(
    stores.flatMap(({ id, cluster, health }) => (cluster === 'upstream' && health === 'up' ? id : [])),
  );
  return peers
    .filter(({ isApplyLate, store }) => isApplyLate && runningStores.has(store))
    .sort((a, b) => Number(b.role === 'leader') - Number(a.role === 'leader'))
    .flatMap(({ region, own }) =>
      own === undefined || regionsById(regions).has(region)
        ? region
        : (upstreamRegions(regions).find((successor) => rangeContains(successor, own.startKey))?.id ?? []),
    );
}

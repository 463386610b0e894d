import type { ProcessId } from '../../model/ids.ts';
import { worstObstacle, blocksAllProgress, mildestObstacle, majorityObstacle } from './wait-obstacle.ts';
import type { MaybeObstacle } from './wait-obstacle.ts';
import { roundTripObstacle, diskObstacle, processObstacle } from './obstacles.ts';
import type { CauseSearchContext } from './search-context.ts';

/** A Raft group: the replicas of a Region, or the members of etcd. */
export interface RaftGroup {
  readonly voters: readonly ProcessId[];
  readonly isMajority: (some: readonly ProcessId[]) => boolean;
  /** Of the members that are not down and consider themselves leader, the one with the highest term. */
  readonly leader: ProcessId | null;
}

export interface RaftLeadership {
  /** The leader that a majority follows; null if the group has none. */
  readonly leader: ProcessId | null;
  /**
   * Set only if the Raft group has no leader. `candidates` are the members that could win an election. `lost` is the obstacle that took the
   * leader away, or that prevents a majority.
   */
  readonly candidates: readonly ProcessId[];
  readonly lost: MaybeObstacle;
}

export function leadershipOf(group: RaftGroup, ctx: CauseSearchContext): RaftLeadership {
  const { voters, leader } = group;
  const silenceObstacle =
    leader === null ? null : (processObstacle(leader, ctx) ?? quorumObstacle(group, leader, ctx));
  if (leader !== null && !blocksAllProgress(silenceObstacle)) return { leader, candidates: [], lost: null };
  // A vote counts only once it is on disk.
  const disk = (voter: ProcessId) => diskObstacle(voter, ctx);
  const runningVoters = voters.filter((voter) => processObstacle(voter, ctx) === null);
  const campaignObstacles = runningVoters.map((voter) =>
    worstObstacle(quorumObstacle(group, voter, ctx, disk), disk(voter)),
  );
  const candidates = runningVoters.filter((_, i) => !blocksAllProgress(campaignObstacles[i] ?? null));
  const [candidate] = candidates;
  if (candidate === undefined) {
    const electionObstacle =
      mildestObstacle(campaignObstacles) ??
      majorityObstacle(voters, (voter) => processObstacle(voter, ctx), group.isMajority);
    return { leader: null, candidates, lost: electionObstacle };
  }
  // Sort the most recently lost member first: one that has been unreachable for longer was not the leader.
  const voterObstacles = voters
    .map((voter) => roundTripObstacle(candidate, voter, ctx))
    .filter(blocksAllProgress)
    .sort((a, b) => (b?.since ?? 0) - (a?.since ?? 0));
  return {
    leader: null,
    candidates,
    lost: silenceObstacle ?? voterObstacles[0] ?? mildestObstacle(campaignObstacles),
  };
}

/** Returns what keeps `asker` from hearing from a majority. `also` returns any further obstacle to a voter's answer. */
export function quorumObstacle(
  { voters, isMajority }: RaftGroup,
  asker: ProcessId,
  ctx: CauseSearchContext,
  also: (voter: ProcessId) => MaybeObstacle = () => null,
): MaybeObstacle {
  // If a voter's process is stopped, report that rather than its link or disk.
  const ofVoter = (voter: ProcessId) =>
    processObstacle(voter, ctx) ?? worstObstacle(roundTripObstacle(asker, voter, ctx), also(voter));
  return majorityObstacle(voters, ofVoter, isMajority);
}

/** Returns what keeps `asker` from reaching the leader, or any member that may lead next. */
export function pathToLeaderObstacle(
  asker: ProcessId,
  { leader, candidates }: RaftLeadership,
  ctx: CauseSearchContext,
): MaybeObstacle {
  return mildestObstacle(
    (leader === null ? candidates : [leader]).map((each) => roundTripObstacle(asker, each, ctx)),
  );
}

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
   * Set only if the Raft group has no leader. `heirs` are the members that could win an election. `lost` is the obstacle that took the
   * leader away, or that prevents a majority.
   */
  readonly heirs: readonly ProcessId[];
  readonly lost: MaybeObstacle;
}

export function leadershipOf(group: RaftGroup, at: CauseSearchContext): RaftLeadership {
  const { voters, leader } = group;
  const unheard = leader === null ? null : (processObstacle(leader, at) ?? quorumObstacle(group, leader, at));
  if (leader !== null && !blocksAllProgress(unheard)) return { leader, heirs: [], lost: null };
  // A vote counts only once it is on disk.
  const disk = (voter: ProcessId) => diskObstacle(voter, at);
  const running = voters.filter((voter) => processObstacle(voter, at) === null);
  const campaigns = running.map((voter) =>
    worstObstacle(quorumObstacle(group, voter, at, disk), disk(voter)),
  );
  const heirs = running.filter((_, i) => !blocksAllProgress(campaigns[i] ?? null));
  const [heir] = heirs;
  if (heir === undefined) {
    const lost =
      mildestObstacle(campaigns) ??
      majorityObstacle(voters, (voter) => processObstacle(voter, at), group.isMajority);
    return { leader: null, heirs, lost };
  }
  // Sort the most recently lost member first: one that has been unreachable for longer was not the leader.
  const away = voters
    .map((voter) => roundTripObstacle(heir, voter, at))
    .filter(blocksAllProgress)
    .sort((a, b) => (b?.since ?? 0) - (a?.since ?? 0));
  return { leader: null, heirs, lost: unheard ?? away[0] ?? mildestObstacle(campaigns) };
}

/** Returns what keeps `asker` from hearing from a majority. `also` returns any further obstacle to a voter's answer. */
export function quorumObstacle(
  { voters, isMajority }: RaftGroup,
  asker: ProcessId,
  at: CauseSearchContext,
  also: (voter: ProcessId) => MaybeObstacle = () => null,
): MaybeObstacle {
  // If a voter's process is stopped, report that rather than its link or disk.
  const ofVoter = (voter: ProcessId) =>
    processObstacle(voter, at) ?? worstObstacle(roundTripObstacle(asker, voter, at), also(voter));
  return majorityObstacle(voters, ofVoter, isMajority);
}

/** Returns what keeps `asker` from reaching the leader, or any member that may lead next. */
export function pathToLeaderObstacle(
  asker: ProcessId,
  { leader, heirs }: RaftLeadership,
  at: CauseSearchContext,
): MaybeObstacle {
  return mildestObstacle(
    (leader === null ? heirs : [leader]).map((each) => roundTripObstacle(asker, each, at)),
  );
}

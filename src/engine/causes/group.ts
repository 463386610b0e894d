import type { ProcessId } from '../../model/ids.ts';
import { heaviest, isStop, lightest, ofMajority } from './finding.ts';
import type { Found } from './finding.ts';
import { between, ofDisk, ofProcess } from './obstacles.ts';
import type { Present } from './present.ts';

/** A Raft group: the replicas of a Region, or the members of etcd. */
export interface Group {
  readonly voters: readonly ProcessId[];
  readonly isMajority: (some: readonly ProcessId[]) => boolean;
  /** The member with the newest term that takes itself for the leader and is not down. */
  readonly leader: ProcessId | null;
}

export interface Leadership {
  /** Null where the group has no leader that a majority follows. */
  readonly leader: ProcessId | null;
  /** Without a leader: the members that could win an election, and what has cost the group its leader, or keeps it from a majority. */
  readonly heirs: readonly ProcessId[];
  readonly lost: Found;
}

export function leadershipOf(group: Group, at: Present): Leadership {
  const { voters, leader } = group;
  const unheard = leader === null ? null : (ofProcess(leader, at) ?? ofQuorum(group, leader, at));
  if (leader !== null && !isStop(unheard)) return { leader, heirs: [], lost: null };
  // A vote counts only once it is on disk.
  const disk = (voter: ProcessId) => ofDisk(voter, at);
  const running = voters.filter((voter) => ofProcess(voter, at) === null);
  const campaigns = running.map((voter) => heaviest(ofQuorum(group, voter, at, disk), disk(voter)));
  const heirs = running.filter((_, i) => !isStop(campaigns[i] ?? null));
  const [heir] = heirs;
  if (heir === undefined) {
    const lost = lightest(campaigns) ?? ofMajority(voters, (voter) => ofProcess(voter, at), group.isMajority);
    return { leader: null, heirs, lost };
  }
  // A member that has been away for longer did not lead.
  const away = voters
    .map((voter) => between(heir, voter, at))
    .filter(isStop)
    .sort((a, b) => (b?.since ?? 0) - (a?.since ?? 0));
  return { leader: null, heirs, lost: unheard ?? away[0] ?? lightest(campaigns) };
}

/** What keeps a member from its majority. `also` is what each voter needs besides, in order to answer. */
export function ofQuorum(
  { voters, isMajority }: Group,
  asker: ProcessId,
  at: Present,
  also: (voter: ProcessId) => Found = () => null,
): Found {
  // The disk of a process that has stopped does not matter.
  const ofVoter = (voter: ProcessId) =>
    ofProcess(voter, at) ?? heaviest(between(asker, voter, at), also(voter));
  return ofMajority(voters, ofVoter, isMajority);
}

/** What keeps `asker` from whoever leads, or may lead next. */
export function wayToLeader(asker: ProcessId, { leader, heirs }: Leadership, at: Present): Found {
  return lightest((leader === null ? heirs : [leader]).map((each) => between(asker, each, at)));
}

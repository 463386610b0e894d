import type { PeerId } from './types.ts';

/** The state of an election. */
export type VoteResult = 'pending' | 'lost' | 'won';

/** The inputs of the commit calculation for one peer: its acknowledged index and its commit group. */
export interface Acked {
  /** The highest index that the peer has acknowledged. */
  readonly match: number;
  /** The peer's zone, which is its commit group, or 0 if unknown. */
  readonly zone: number;
}

type Acks = Pick<ReadonlyMap<PeerId, Acked>, 'get'>;
type Votes = Pick<ReadonlyMap<PeerId, boolean>, 'get'>;

/** A reusable array for sorting acknowledged indexes. It holds no state between calls. */
const matchIndexBuffer: number[] = [];

/** Returns the size of a majority of `n` voters. */
function majoritySize(n: number): number {
  return (n >>> 1) + 1;
}

/**
 * Returns the highest index that a majority of `voters` acknowledged. Unknown peers count as 0; no voters at all means `Infinity`, so that
 * an empty half never holds back the other.
 */
export function majorityCommitted(voters: readonly PeerId[], acks: Acks): number {
  const n = voters.length;
  if (n === 0) return Infinity;
  // Insertion sort, ascending: groups are small and nearly sorted.
  for (let i = 0; i < n; i++) {
    const ack = acks.get(voters[i] as PeerId);
    const match = ack === undefined ? 0 : ack.match;
    let index = i;
    while (index > 0 && (matchIndexBuffer[index - 1] as number) > match) {
      matchIndexBuffer[index] = matchIndexBuffer[index - 1] as number;
      index--;
    }
    matchIndexBuffer[index] = match;
  }
  return matchIndexBuffer[n - majoritySize(n)] as number;
}

/** Returns the highest index that a majority of each half has acknowledged (paper §6). An empty `outgoing` is ignored. */
export function jointCommitted(incoming: readonly PeerId[], outgoing: readonly PeerId[], acks: Acks): number {
  const index = majorityCommitted(incoming, acks);
  return outgoing.length === 0 ? index : Math.min(index, majorityCommitted(outgoing, acks));
}

/**
 * Returns the commit index under group commit (raft-rs: src/quorum/majority.rs): the highest index that is on a majority *and* in at least
 * two commit groups. Peers without a group count only towards the majority. With fewer than two groups, the majority decides if every voter
 * has a group, and otherwise the slowest voter does.
 */
export function groupMajorityCommitted(voters: readonly PeerId[], acks: Acks): number {
  const majority = majorityCommitted(voters, acks);
  if (voters.length === 0) return majority;
  // The highest acknowledged index of each group. The second highest of these is the highest index that two groups have.
  const maxMatchByGroup = new Map<number, number>();
  let minMatchIndex = Infinity;
  let hasUngroupedVoter = false;
  for (const id of voters) {
    const ack = acks.get(id);
    const match = ack === undefined ? 0 : ack.match;
    const group = ack === undefined ? 0 : ack.zone;
    minMatchIndex = Math.min(minMatchIndex, match);
    if (group === 0) hasUngroupedVoter = true;
    else maxMatchByGroup.set(group, Math.max(maxMatchByGroup.get(group) ?? 0, match));
  }
  if (maxMatchByGroup.size < 2) return hasUngroupedVoter ? minMatchIndex : majority;
  let first = 0;
  let secondHighestMatch = 0;
  for (const match of maxMatchByGroup.values()) {
    if (match > first) {
      secondHighestMatch = first;
      first = match;
    } else if (match > secondHighestMatch) {
      secondHighestMatch = match;
    }
  }
  return Math.min(majority, secondHighestMatch);
}

/** Returns the lower {@link groupMajorityCommitted} of the two halves. */
export function groupJointCommitted(
  incoming: readonly PeerId[],
  outgoing: readonly PeerId[],
  acks: Acks,
): number {
  return Math.min(groupMajorityCommitted(incoming, acks), groupMajorityCommitted(outgoing, acks));
}

/** Returns the state of an election among `voters`. A peer missing from `votes` has not voted yet. With no voters, the election is won. */
export function majorityVote(voters: readonly PeerId[], votes: Votes): VoteResult {
  if (voters.length === 0) return 'won';
  let yesCount = 0;
  let missingVotes = 0;
  for (const id of voters) {
    const vote = votes.get(id);
    if (vote === undefined) missingVotes++;
    else if (vote) yesCount++;
  }
  const votesNeeded = majoritySize(voters.length);
  if (yesCount >= votesNeeded) return 'won';
  return yesCount + missingVotes >= votesNeeded ? 'pending' : 'lost';
}

/** Returns the state of a joint election: won if both halves are won, and lost as soon as either is lost. */
export function jointVote(
  incoming: readonly PeerId[],
  outgoing: readonly PeerId[],
  votes: Votes,
): VoteResult {
  const incomingResult = majorityVote(incoming, votes);
  const outgoingResult = majorityVote(outgoing, votes);
  if (incomingResult === outgoingResult) return incomingResult;
  return incomingResult === 'lost' || outgoingResult === 'lost' ? 'lost' : 'pending';
}

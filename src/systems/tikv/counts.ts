import type { StoreId } from '../../model/ids.ts';
import { isInJointConsensus, isVoter, staysVoter } from '../../model/region.ts';
import type { Region } from '../../model/region.ts';
import type { VoterAnswer, QuorumRoundRow } from '../../model/waits.ts';
import { LONG_WAIT_US } from '../../model/waits.ts';
import type { Rounds } from './resolved-ts/rounds.ts';
import { answerTo } from './raftstore/answers.ts';
import { isBallotShown } from './raftstore/ballots.ts';
import type { Ballot, Peer } from './raftstore/peer.ts';
import type { Store } from './raftstore/state.ts';

/** The maximum number of quorum rounds shown for one store. */
const SHOWN_MAX = 32;

/**
 * Looks up another store. Showing a quorum round needs both sides: the requester knows which replies arrived, and each voter knows what it
 * decided.
 */
export type StoreLookup = (store: StoreId) => Store | undefined;

type RoundSummary = Pick<QuorumRoundRow, 'what' | 'since'> &
  Partial<Pick<QuorumRoundRow, 'term' | 'index' | 'ended'>> & {
    answerOf(store: StoreId, peer: number): VoterAnswer | null;
  };

/**
 * Returns, for display, the quorum rounds (such as elections, commits and read indexes) in which this store has waited long for a majority,
 * and its elections that have just ended.
 */
export function storeRounds(s: Store, checks: Rounds, storeOf: StoreLookup, nowUs: number): QuorumRoundRow[] {
  const rows: QuorumRoundRow[] = [];
  const add = (peer: Peer, count: RoundSummary | null): void => {
    if (count !== null && (count.ended !== undefined || nowUs - count.since >= LONG_WAIT_US))
      rows.push(rowOf(s, peer, count));
  };
  for (const peer of s.peers.values()) {
    if (rows.length >= SHOWN_MAX) break;
    if (peer.ballot !== null && isBallotShown(peer, nowUs))
      add(peer, election(s, peer, peer.ballot, storeOf));
    if (!peer.isLeader) continue;
    add(peer, commit(peer, storeOf));
    add(peer, read(peer));
    add(peer, checkLeader(s, peer, checks, storeOf, nowUs));
    add(peer, rollback(peer));
  }
  return rows;
}

function rowOf(s: Store, { region, raft }: Peer, count: RoundSummary): QuorumRoundRow {
  const { what, since, term = raft.term, index = 0, ended = null } = count;
  const answers = region.peers
    .filter(isVoter)
    .flatMap(({ storeId, id }) => count.answerOf(storeId, id) ?? []);
  return {
    what,
    region: region.id,
    asker: s.storeId,
    term,
    index,
    since,
    ended,
    voters: votersOf(region),
    answers,
  };
}

function votersOf(region: Region): StoreId[][] {
  const incomingVoters = region.peers.filter(staysVoter);
  const outgoingVoters = region.peers.filter(({ role }) => role === 'voter' || role === 'demoting');
  return (isInJointConsensus(region) ? [outgoingVoters, incomingVoters] : [incomingVoters]).map((half) =>
    half.map(({ storeId }) => storeId),
  );
}

function grantedAnswer(store: StoreId, at: number, isCounted = true): VoterAnswer {
  return { store, at, refusal: null, other: 0, isCounted };
}

function election(s: Store, peer: Peer, ballot: Ballot, storeOf: StoreLookup): RoundSummary {
  const { what, term, sinceUs: since, ended } = ballot;
  const answerOf = (store: StoreId): VoterAnswer | null => {
    const countedVote = ballot.counted.find((each) => each.store === store);
    if (store === s.storeId) return grantedAnswer(store, since, countedVote !== undefined);
    const voter = storeOf(store);
    const latestReply = voter && answerTo(voter, { what, region: peer.region.id, asker: s.storeId, term });
    // The candidate also counts a late reply to an earlier pre-vote of the same term, so a counted vote may differ from the voter's latest.
    const isMatchingReply =
      countedVote === undefined
        ? (latestReply?.atUs ?? -1) >= since
        : countedVote.isGranted === (latestReply?.refusal === null);
    if (latestReply === undefined || !isMatchingReply)
      return countedVote?.isGranted === true ? grantedAnswer(store, countedVote.atUs) : null;
    const { atUs: at, refusal, other } = latestReply;
    return { store, at, refusal, other, isCounted: countedVote !== undefined };
  };
  return { what, term, since, ended, answerOf };
}

/**
 * Returns which voters have the leader's first uncommitted entry. An entry of an older term can be on a majority and still be uncommitted.
 */
function commit(peer: Peer, storeOf: StoreLookup): RoundSummary | null {
  const { raft } = peer;
  if (raft.committed === raft.lastIndex) return null;
  const index = raft.committed + 1;
  const startedUs = peer.leaseProposals.find((mark) => mark.index >= index)?.atUs;
  if (startedUs === undefined) return null;
  const term = raft.termAt(index);
  const answerOf = (store: StoreId, id: number): VoterAnswer | null => {
    const isCounted = raft.matchOf(id) >= index;
    const isOnDisk = storeOf(store)?.peers.get(peer.region.id)?.storage.entryAt(index)?.term === term;
    return isCounted || isOnDisk ? grantedAnswer(store, startedUs, isCounted) : null;
  };
  return { what: 'commit', term, index, since: startedUs, answerOf };
}

/** Returns which voters have confirmed the oldest pending read index. No refusals are listed, since a refusal deposes the leader. */
function read({ raft, reads }: Peer): RoundSummary | null {
  const startedUs = reads[0]?.startedUs;
  // A leader sends no read index heartbeats before its first commit.
  if (startedUs === undefined || !raft.hasConfirmedRead(raft.id)) return null;
  return {
    what: 'read',
    since: startedUs,
    answerOf: (store, id) => (raft.hasConfirmedRead(id) ? grantedAnswer(store, startedUs) : null),
  };
}

function checkLeader(
  s: Store,
  peer: Peer,
  checks: Rounds,
  storeOf: StoreLookup,
  nowUs: number,
): RoundSummary | null {
  const region = peer.region.id;
  const missingQuorum = checks.missingQuorumOf(region, nowUs);
  if (missingQuorum === undefined) return null;
  const answerOf = (store: StoreId): VoterAnswer | null => {
    if (missingQuorum.agreed.includes(store)) return grantedAnswer(store, missingQuorum.sinceUs);
    const voter = storeOf(store);
    const latestReply =
      voter && answerTo(voter, { what: 'check-leader', region, asker: s.storeId, term: peer.raft.term });
    if (latestReply === undefined) return null;
    const { atUs: at, refusal, other } = latestReply;
    return { store, at, refusal, other, isCounted: !missingQuorum.silent.includes(store) };
  };
  return { what: 'check-leader', since: missingQuorum.sinceUs, answerOf };
}

function rollback({ mergeState, rollbackVotes, rollbackSinceUs: since }: Peer): RoundSummary | null {
  if (mergeState === null || rollbackVotes.length === 0) return null;
  return {
    what: 'rollback',
    since,
    answerOf: (store) => (rollbackVotes.includes(store) ? grantedAnswer(store, since) : null),
  };
}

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

/** Of one store. */
const SHOWN_MAX = 32;

/** A count is seen from both ends: the asker knows what has arrived, and each voter what it has decided. */
export type StoreLookup = (store: StoreId) => Store | undefined;

type Count = Pick<QuorumRoundRow, 'what' | 'since'> &
  Partial<Pick<QuorumRoundRow, 'term' | 'index' | 'ended'>> & {
    answerOf(store: StoreId, peer: number): VoterAnswer | null;
  };

/** The majorities that this store is counting, and its elections that have just ended. */
export function storeRounds(s: Store, checks: Rounds, storeOf: StoreLookup, nowUs: number): QuorumRoundRow[] {
  const rows: QuorumRoundRow[] = [];
  const add = (peer: Peer, count: Count | null): void => {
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

function rowOf(s: Store, { region, raft }: Peer, count: Count): QuorumRoundRow {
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
  const incoming = region.peers.filter(staysVoter);
  const outgoing = region.peers.filter(({ role }) => role === 'voter' || role === 'demoting');
  return (isInJointConsensus(region) ? [outgoing, incoming] : [incoming]).map((half) =>
    half.map(({ storeId }) => storeId),
  );
}

function yes(store: StoreId, at: number, isCounted = true): VoterAnswer {
  return { store, at, refusal: null, other: 0, isCounted };
}

function election(s: Store, peer: Peer, ballot: Ballot, storeOf: StoreLookup): Count {
  const { what, term, sinceUs: since, ended } = ballot;
  const answerOf = (store: StoreId): VoterAnswer | null => {
    const counted = ballot.counted.find((each) => each.store === store);
    if (store === s.storeId) return yes(store, since, counted !== undefined);
    const voter = storeOf(store);
    const given = voter && answerTo(voter, { what, region: peer.region.id, asker: s.storeId, term });
    // A late answer to an earlier pre-vote of the same term counts too, and may differ from the voter's newest.
    const fits =
      counted === undefined ? (given?.atUs ?? -1) >= since : counted.isGranted === (given?.refusal === null);
    if (given === undefined || !fits) return counted?.isGranted === true ? yes(store, counted.atUs) : null;
    const { atUs: at, refusal, other } = given;
    return { store, at, refusal, other, isCounted: counted !== undefined };
  };
  return { what, term, since, ended, answerOf };
}

/** About the first entry that is not committed. One of an older term can have its majority, and wait all the same. */
function commit(peer: Peer, storeOf: StoreLookup): Count | null {
  const { raft } = peer;
  if (raft.committed === raft.lastIndex) return null;
  const index = raft.committed + 1;
  const since = peer.leaseMarks.find((mark) => mark.index >= index)?.atUs;
  if (since === undefined) return null;
  const term = raft.termAt(index);
  const answerOf = (store: StoreId, id: number): VoterAnswer | null => {
    const isCounted = raft.matchOf(id) >= index;
    const isOnDisk = storeOf(store)?.peers.get(peer.region.id)?.storage.entryAt(index)?.term === term;
    return isCounted || isOnDisk ? yes(store, since, isCounted) : null;
  };
  return { what: 'commit', term, index, since, answerOf };
}

/** A voter that refuses deposes the leader, so this count has no refusals. */
function read({ raft, reads }: Peer): Count | null {
  const since = reads[0]?.startedUs;
  // Before its first commit a leader asks nobody.
  if (since === undefined || !raft.hasConfirmedRead(raft.id)) return null;
  return {
    what: 'read',
    since,
    answerOf: (store, id) => (raft.hasConfirmedRead(id) ? yes(store, since) : null),
  };
}

function checkLeader(
  s: Store,
  peer: Peer,
  checks: Rounds,
  storeOf: StoreLookup,
  nowUs: number,
): Count | null {
  const region = peer.region.id;
  const lack = checks.lackOf(region, nowUs);
  if (lack === undefined) return null;
  const answerOf = (store: StoreId): VoterAnswer | null => {
    if (lack.agreed.includes(store)) return yes(store, lack.sinceUs);
    const voter = storeOf(store);
    const given =
      voter && answerTo(voter, { what: 'check-leader', region, asker: s.storeId, term: peer.raft.term });
    if (given === undefined) return null;
    const { atUs: at, refusal, other } = given;
    return { store, at, refusal, other, isCounted: !lack.silent.includes(store) };
  };
  return { what: 'check-leader', since: lack.sinceUs, answerOf };
}

function rollback({ mergeState, rollbackVotes, rollbackSinceUs: since }: Peer): Count | null {
  if (mergeState === null || rollbackVotes.length === 0) return null;
  return {
    what: 'rollback',
    since,
    answerOf: (store) => (rollbackVotes.includes(store) ? yes(store, since) : null),
  };
}

import { US_PER_S } from '../../../model/time.ts';
import type { VoterRefusalReason } from '../../../model/waits.ts';
import type { Message as RaftMessage } from '../../../raft/index.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { RegionRaftMessage } from '../msg.ts';
import { noteAnswer, SHOWN_AFTER_US } from './answers.ts';
import type { Peer } from './peer.ts';
import { INIT_TERM } from './state.ts';
import type { Store } from './state.ts';

/** Tracks elections from outside the Raft core, for the trace and for display. Nothing here changes a peer's behaviour. */

/** True for the first elections at cluster start. They are not shown: no request waits for them, and a large cluster has thousands. */
export function isBootstrapElection(term: number, nowUs: number): boolean {
  return term <= INIT_TERM + 1 && nowUs < US_PER_S;
}

export function asksForVote({ type }: RaftMessage): boolean {
  return type === 'MsgVote' || type === 'MsgPreVote';
}

/**
 * Starts a new vote count (`peer.ballot`) if the peer's outgoing messages request votes. Only the messages reveal a repeated pre-vote, as
 * role and term stay the same.
 */
export function openBallot(peer: Peer, messages: readonly RaftMessage[], ctx: ActorContext): void {
  const request = messages.findLast(asksForVote);
  const sinceUs = ctx.monotonicUs();
  if (request === undefined || isBootstrapElection(request.term, sinceUs)) return;
  const voteKind = request.type === 'MsgVote' ? 'vote' : 'pre-vote';
  peer.ballot = { what: voteKind, term: request.term, sinceUs, ended: null, counted: [] };
}

/** Ends the vote count when the peer becomes leader or follower. The count of a won pre-vote is not ended: the real vote's replaces it. */
export function closeBallot(peer: Peer, ctx: ActorContext): void {
  const { ballot, role } = peer;
  if (ballot?.ended === null && (role === 'leader' || role === 'follower'))
    peer.ballot = { ...ballot, ended: { at: ctx.monotonicUs(), isWon: role === 'leader' } };
}

export function isBallotShown({ ballot }: Peer, nowUs: number): boolean {
  return ballot !== null && (ballot.ended === null || nowUs - ballot.ended.at < SHOWN_AFTER_US);
}

/** Counts a vote response in the peer's ballot. A rejection carries the voter's term, a granted vote the requested term. */
export function countVote(peer: Peer, { type, from, term, reject }: RaftMessage, ctx: ActorContext): void {
  const { ballot } = peer;
  if (ballot === null || type !== (ballot.what === 'vote' ? 'MsgVoteResp' : 'MsgPreVoteResp')) return;
  const store = peer.storeOf(from);
  const isCurrent = reject ? term >= peer.raft.term : term === ballot.term;
  if (!isCurrent || ballot.counted.some((each) => each.store === store)) return;
  const vote = { store, atUs: ctx.monotonicUs(), isGranted: !reject };
  peer.ballot = { ...ballot, counted: [...ballot.counted, vote] };
}

/** Records the reply that the peer is about to give to a vote request. */
export function noteVote(s: Store, peer: Peer, item: RegionRaftMessage, ctx: ActorContext): void {
  const { raft } = peer;
  const refusal = raft.whyNoVote(item.message);
  const voterState = {
    log: raft.lastIndex,
    term: raft.term,
    voted: peer.storeOf(raft.hardState().vote),
    'hears-leader': peer.storeOf(raft.lead),
  };
  answerCandidate(s, item, refusal, refusal === null ? 0 : voterState[refusal], ctx);
}

/** Records a reply to a vote or pre-vote request. Does nothing for other messages. */
export function answerCandidate(
  s: Store,
  { region, fromStore: asker, message }: RegionRaftMessage,
  refusal: VoterRefusalReason | null,
  other: number,
  ctx: ActorContext,
): void {
  const { type, term } = message;
  if (!asksForVote(message) || (refusal === null && isBootstrapElection(term, ctx.monotonicUs()))) return;
  noteAnswer(s, { what: type === 'MsgVote' ? 'vote' : 'pre-vote', region, asker, term }, refusal, other, ctx);
}

import { US_PER_S } from '../../../model/time.ts';
import type { VoterRefusalReason } from '../../../model/waits.ts';
import type { Message as RaftMessage } from '../../../raft/index.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { RegionRaftMessage } from '../msg.ts';
import { noteAnswer, SHOWN_AFTER_US } from './answers.ts';
import type { Peer } from './peer.ts';
import { INIT_TERM } from './state.ts';
import type { Store } from './state.ts';

/** Follows elections from outside the Raft core, for the trace and the frame. Nothing here changes what a peer does. */

/** The elections with which a cluster starts are nobody's wait, and a large cluster has thousands. */
export function isStarting(term: number, nowUs: number): boolean {
  return term <= INIT_TERM + 1 && nowUs < US_PER_S;
}

export function asksForVote({ type }: RaftMessage): boolean {
  return type === 'MsgVote' || type === 'MsgPreVote';
}

/** A candidate hands out these messages. A pre-candidate that asks again changes neither role nor term, so only they tell. */
export function openBallot(peer: Peer, messages: readonly RaftMessage[], ctx: ActorContext): void {
  const request = messages.findLast(asksForVote);
  const sinceUs = ctx.monotonicUs();
  if (request === undefined || isStarting(request.term, sinceUs)) return;
  const what = request.type === 'MsgVote' ? 'vote' : 'pre-vote';
  peer.ballot = { what, term: request.term, sinceUs, ended: null, counted: [] };
}

/** Its role has changed. A pre-vote that is won needs no end: the vote takes its place. */
export function closeBallot(peer: Peer, ctx: ActorContext): void {
  const { ballot, role } = peer;
  if (ballot?.ended === null && (role === 'leader' || role === 'follower'))
    peer.ballot = { ...ballot, ended: { at: ctx.monotonicUs(), isWon: role === 'leader' } };
}

export function isBallotShown({ ballot }: Peer, nowUs: number): boolean {
  return ballot !== null && (ballot.ended === null || nowUs - ballot.ended.at < SHOWN_AFTER_US);
}

/** A message reaches a peer that has a ballot. A refusal carries the term of the voter, a yes the term asked for. */
export function countVote(peer: Peer, { type, from, term, reject }: RaftMessage, ctx: ActorContext): void {
  const { ballot } = peer;
  if (ballot === null || type !== (ballot.what === 'vote' ? 'MsgVoteResp' : 'MsgPreVoteResp')) return;
  const store = peer.storeOf(from);
  const isCurrent = reject ? term >= peer.raft.term : term === ballot.term;
  if (!isCurrent || ballot.counted.some((each) => each.store === store)) return;
  const vote = { store, atUs: ctx.monotonicUs(), isGranted: !reject };
  peer.ballot = { ...ballot, counted: [...ballot.counted, vote] };
}

/** What the peer is about to answer to a request for its vote. */
export function noteVote(s: Store, peer: Peer, item: RegionRaftMessage, ctx: ActorContext): void {
  const { raft } = peer;
  const refusal = raft.whyNoVote(item.message);
  const others = {
    log: raft.lastIndex,
    term: raft.term,
    voted: peer.storeOf(raft.hardState().vote),
    'hears-leader': peer.storeOf(raft.lead),
  };
  answerCandidate(s, item, refusal, refusal === null ? 0 : others[refusal], ctx);
}

/** Does nothing for a message that asks for no vote. */
export function answerCandidate(
  s: Store,
  { region, fromStore: asker, message }: RegionRaftMessage,
  refusal: VoterRefusalReason | null,
  other: number,
  ctx: ActorContext,
): void {
  const { type, term } = message;
  if (!asksForVote(message) || (refusal === null && isStarting(term, ctx.monotonicUs()))) return;
  noteAnswer(s, { what: type === 'MsgVote' ? 'vote' : 'pre-vote', region, asker, term }, refusal, other, ctx);
}

import type { Message as RaftMessage } from '../../../raft/index.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { Store } from './state.ts';

/**
 * Bans voting for one election timeout after a restart (R-NO-EARLY-VOTE, tikv#15035). The leader's lease relies on followers rejecting
 * candidates while they are in contact with the leader. That contact is not persisted, so a restarted store must wait until every lease
 * that it granted has expired.
 */
export function forbidVotes(s: Store, ctx: ActorContext): void {
  const { electionTicks, tickUs } = s.options.config.raft;
  if (s.rules.noEarlyVote) s.noVotesUntilUs = ctx.monotonicUs() + electionTicks * tickUs;
}

/** True if the message requests a vote while this store is still banned from voting. */
export function votesTooEarly(s: Store, { type }: RaftMessage, ctx: ActorContext): boolean {
  return (type === 'MsgVote' || type === 'MsgPreVote') && ctx.monotonicUs() < s.noVotesUntilUs;
}

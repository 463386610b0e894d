import type { Message as RaftMessage } from '../../../raft/index.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { Store } from './state.ts';

/**
 * R-NO-EARLY-VOTE (tikv#15035). A follower refuses candidates while it hears its leader, and the leader's lease relies on
 * that. Whom it heard is not on disk: a store that has restarted must let one election timeout pass before it votes, by
 * which time every lease that it once granted is over.
 */
export function forbidVotes(s: Store, ctx: ActorContext): void {
  const { electionTicks, tickUs } = s.options.config.raft;
  if (s.rules.noEarlyVote) s.noVotesUntilUs = ctx.monotonicUs() + electionTicks * tickUs;
}

/** Whether the message asks for a vote that this store may not give yet. */
export function votesTooEarly(s: Store, { type }: RaftMessage, ctx: ActorContext): boolean {
  return (type === 'MsgVote' || type === 'MsgPreVote') && ctx.monotonicUs() < s.noVotesUntilUs;
}

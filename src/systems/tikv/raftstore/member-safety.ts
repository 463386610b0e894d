import type { PeerId } from '../../../model/ids.ts';
import type { PeerRole, Region } from '../../../model/region.ts';
import { isInJointConsensus, isVoter } from '../../../model/region.ts';
import type { OperatorStepFailure } from '../../../model/words/operators.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { Peer } from './peer.ts';
import type { Store } from './state.ts';

/**
 * Returns the reason why a membership change is unsafe, or null (TiKV `check_conf_change`). It is unsafe if the remaining voters could not
 * make progress. `after` is the Region after the change.
 */
export function unsafeChange(
  s: Store,
  peer: Peer,
  after: Region,
  ctx: ActorContext,
): OperatorStepFailure | null {
  return unavailable(s, peer, after, ctx) ?? incomplete(peer, after);
}

/** Returns a failure if a majority of the voters is responsive now, but would not be after the change. */
function unavailable(s: Store, peer: Peer, after: Region, ctx: ActorContext): OperatorStepFailure | null {
  const { tickUs, electionTicks } = s.options.config.raft;
  // Twice the longest election timeout.
  const activeSinceUs = ctx.monotonicUs() - 2 * 2 * electionTicks * tickUs;
  const isResponsive = (id: PeerId): boolean =>
    id === peer.id || (peer.peerHeartbeatsUs?.get(id) ?? activeSinceUs) >= activeSinceUs;
  const hasLiveQuorum = (region: Region): boolean => {
    const voters = region.peers.filter(({ role }) => role === 'voter' || role === 'incoming');
    return voters.filter(({ id }) => isResponsive(id)).length * 2 > voters.length;
  };
  if (!hasLiveQuorum(peer.region) || hasLiveQuorum(after)) return null;
  return ['cancel.voters-silent'];
}

/** Returns a failure if the voters after the change could not commit without entries that are already compacted. */
function incomplete(peer: Peer, after: Region): OperatorStepFailure | null {
  if (peer.region.peers.filter(isVoter).length === 1) return null;
  const voterRoleSets: PeerRole[][] = [['voter', 'incoming']];
  if (isInJointConsensus(after)) voterRoleSets.push(['voter', 'demoting']);
  for (const roles of voterRoleSets) {
    const matchIndexes = after.peers
      .filter(({ role }) => roles.includes(role))
      .map(({ id }) => peer.raft.matchOf(id))
      .sort((a, b) => b - a);
    const quorumIndex = matchIndexes[Math.floor(matchIndexes.length / 2)] ?? 0;
    if (quorumIndex + 1 < peer.raft.firstIndex) return ['cancel.voters-need-snapshot'];
  }
  return null;
}

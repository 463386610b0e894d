import type { Raft } from './core.ts';
import { campaignKind, hup } from './election.ts';
import { checkQuorum } from './leader.ts';
import { tickTargets } from './relay.ts';
import { broadcastHeartbeat } from './replication.ts';
import { NONE } from './types.ts';

/** Advances the peer's logical clock by one tick. */
export function tick(r: Raft): void {
  if (r.role === 'leader') tickLeader(r);
  else tickFollower(r);
}

/** Ticks a follower or candidate, which campaigns once its randomized election timeout has elapsed. */
function tickFollower(r: Raft): void {
  r.electionElapsed++;
  if (r.electionElapsed < r.randomizedElectionTimeout || !r.promotable()) return;
  r.electionElapsed = 0;
  hup(r, campaignKind(r));
}

/** Ticks a leader, which sends heartbeats and checks once per election timeout that a quorum is still active. */
function tickLeader(r: Raft): void {
  r.heartbeatElapsed++;
  r.electionElapsed++;
  if (r.electionElapsed >= r.settings.electionTick) {
    r.electionElapsed = 0;
    if (r.settings.checkQuorum) checkQuorum(r);
    // Abort a leader transfer that has not finished in time, so that proposals are accepted again.
    if (r.role === 'leader') r.leadTransferee = NONE;
  }
  if (r.role !== 'leader') return;
  if (r.settings.relay !== null) tickTargets(r, r.settings.relay);
  if (r.heartbeatElapsed < r.settings.heartbeatTick) return;
  r.heartbeatElapsed = 0;
  broadcastHeartbeat(r);
}

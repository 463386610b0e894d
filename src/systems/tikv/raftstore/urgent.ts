import type { Entry } from '../../../raft/index.ts';
import type { Peer } from './peer.ts';

/**
 * Makes the leader broadcast the commit index at once, up to its last entry. Normally followers learn it with the next append or heartbeat,
 * because an extra message per commit costs too much. But they must act on some entries promptly: a new Region can elect a leader only
 * where the split is applied (tikv#3578). This holds for every command that changes Regions or their membership, and for a new leader's
 * first entry, which reads may wait for.
 */
export function commitEagerly(peer: Peer): void {
  peer.urgentIndex = peer.raft.lastIndex;
  peer.raft.setSkipBcastCommit(false);
}

/** Stops broadcasting each new commit index at once, when the `committed` entries reach the last entry that needed it (`urgentIndex`). */
export function commitLazily(peer: Peer, committed: readonly Entry[]): void {
  if (peer.urgentIndex === 0 || (committed.at(-1)?.index ?? 0) < peer.urgentIndex) return;
  peer.urgentIndex = 0;
  peer.raft.setSkipBcastCommit(true);
}

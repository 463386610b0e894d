import type { ConfChangeSingle } from '../types.ts';
import type { FuzzPeer } from './world.ts';

/** Returns changes that remove every voter and add every other peer, so that the halves of the joint configuration are disjoint. */
export function swapAll(leader: FuzzPeer, peers: readonly FuzzPeer[]): readonly ConfChangeSingle[] {
  const { incoming } = leader.raw.config;
  return peers.map(({ id }) => ({ type: incoming.includes(id) ? 'remove-node' : 'add-node', nodeId: id }));
}

/** Reports every snapshot in flight as failed. The transport must report a lost snapshot, or the leader waits for it forever. */
export function reportLostSnapshots(leader: FuzzPeer): void {
  leader.raw.forEachProgress((id, pr) => {
    if (pr.state === 'snapshot') leader.raw.reportSnapshot(id, false);
  });
}

/**
 * True if the voters that stay are not a majority of the current voters. Those that stay may never learn that the change is committed: to
 * elect a leader they would need votes from removed peers, whose logs can be longer and who cannot lead. Vote messages that carry the
 * commit index solve this (raft-rs).
 */
export function removesMajority(leader: FuzzPeer, changes: readonly ConfChangeSingle[]): boolean {
  const { incoming } = leader.raw.config;
  const remainingVoters = new Set(incoming);
  for (const { type, nodeId } of changes) {
    if (type === 'add-node' && incoming.includes(nodeId)) remainingVoters.add(nodeId);
    else if (type !== 'update-node') remainingVoters.delete(nodeId);
  }
  return remainingVoters.size * 2 <= incoming.length;
}

/** True if the changes might leave no voter. The proposer must avoid such a change, because applying it is a bug. */
export function wouldEmpty(peer: FuzzPeer, changes: readonly ConfChangeSingle[]): boolean {
  const { incoming } = peer.raw.config;
  if (peer.raw.role !== 'leader') return true;
  const removedIds = new Set(changes.filter((c) => c.type !== 'add-node').map((c) => c.nodeId));
  return incoming.every((id) => removedIds.has(id));
}

import { rangesOverlap } from '../../../model/region.ts';
import type { KeyRange } from '../../../model/region.ts';
import type { PeerGoneReason } from '../../../model/words/servers.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { RegionError } from '../msg.ts';
import { commandOf } from './command.ts';
import { loseLocks } from './memory-locks.ts';
import { failWrite } from './propose.ts';
import type { Peer } from './peer.ts';
import { failReads } from './reads.ts';
import type { Store } from './state.ts';

/** The reason why a peer is destroyed: it was merged, removed from its Region, or replaced by the snapshot of a newer Region. */
export type DestroyCause = 'merged' | 'removed' | 'overtaken';

/**
 * True if a removed peer must be kept until it has applied a committed CommitMerge. Otherwise the source on this store would find its
 * target gone, and could join a majority that rolls the committed merge back. TiKV queues a peer's destruction behind all its committed
 * entries (`handle_destroy_peer`).
 */
export function hasUnappliedMerge(s: Store, { raft, appliedIndex }: Peer): boolean {
  for (let index = appliedIndex + 1; index <= raft.committed; index++) {
    const entry = raft.entryAt(index);
    const command = entry === null ? null : commandOf(entry);
    if (command?.type === 'commit-merge' && s.peers.get(command.source.id) !== undefined) return true;
  }
  return false;
}

/** Removes a peer from this store, and fails its pending requests with RegionNotFound. */
export function destroyPeer(
  s: Store,
  peer: Peer,
  reason: PeerGoneReason,
  ctx: ActorContext,
  why: DestroyCause,
): void {
  const region = peer.region.id;
  const error: RegionError = { type: 'RegionNotFound', region };
  ctx.sometimes('raft.peer-destroyed-with-requests', peer.proposals.length + peer.reads.length > 0, region);
  // The other peers may still commit this peer's proposals.
  for (const { write } of peer.proposals) failWrite(s, region, write, { ...error, undetermined: true }, ctx);
  for (const write of peer.writes) failWrite(s, peer.region.id, write, error, ctx);
  // Failing a read may start another one, such as that of the next queued scan.
  while (peer.reads.length + peer.confirmed.length > 0) failReads(s, peer, ctx, error);
  ctx.sometimes('raft.merging-peer-removed', why !== 'merged' && peer.mergeState !== null, region);
  loseLocks(s, peer, ctx);
  s.peers.delete(region);
  s.dirty = s.dirty.filter((id) => id !== region);
  s.pendingMerges.delete(region);
  s.pendingConfChanges.delete(region);
  const oldTombstone = s.tombstones.get(region);
  s.tombstones.set(region, {
    peer: Math.max(peer.id, oldTombstone?.peer ?? 0),
    merged: why === 'merged' || (oldTombstone?.merged ?? false),
    ...(why === 'merged' ? { last: peer.region, target: peer.mergeState?.target } : {}),
  });
  if (why === 'removed' && peer.initialized) clearUnowned(s, peer.region);
  ctx.trace({ kind: 'region.destroyed', region, store: s.storeId, reason });
  for (const observer of s.observers) observer.onRegionDestroyed(region, ctx);
}

/** Deletes the data of a range, unless a Region on this store overlaps it. */
export function clearUnowned(s: Store, range: KeyRange): void {
  for (const peer of s.peers.values()) if (peer.initialized && rangesOverlap(peer.region, range)) return;
  s.engine.clearRange(range);
}

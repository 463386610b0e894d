import type { PeerId, RegionId, StoreId } from '../../../model/ids.ts';
import type { Region } from '../../../model/region.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { GcPeer, GcPeerResponse, RegionRaftMessage } from '../msg.ts';
import { destroyPeer, hasUnappliedMerge } from './destroy.ts';
import type { Peer } from './peer.ts';
import type { Store } from './state.ts';

/**
 * A peer learns of its own removal only if the commit reaches it before the leader stops replicating to it. So a leader remembers the peers
 * that it removed, and notifies them until they acknowledge. A removed peer that still sends Raft messages is notified too.
 */

/** The peer id that matches every peer of a Region, used when the whole Region was merged away. */
export const ANY_PEER: PeerId = Number.MAX_SAFE_INTEGER;

export function sendGc(
  s: Store,
  region: RegionId,
  peer: PeerId,
  store: StoreId,
  ctx: ActorContext,
  mergeTarget?: Region,
): void {
  const message: GcPeer = {
    kind: 'raft.gc-peer',
    bytes: 40,
    region,
    peer,
    store: s.storeId,
    ...(mergeTarget && { mergeTarget }),
  };
  ctx.send(s.processOf(store), message);
}

/** Resends the leader's removal notice to each removed peer that has not acknowledged it. */
export function resendGcPeer(s: Store, peer: Peer, ctx: ActorContext): void {
  for (const { id, store } of peer.removed) sendGc(s, peer.region.id, id, store, ctx);
}

/**
 * True if the sender was removed from the Region. This cannot be concluded for a sender without metadata (confVer 0), nor for one with a
 * newer confVer, which knows of a change that is not applied here yet.
 */
export function fromRemoved(peer: Peer, item: RegionRaftMessage): boolean {
  return peer.initialized && wasRemoved(peer.region, item.fromPeer, item.epoch.confVer);
}

function wasRemoved(region: Region, peer: PeerId, itsConfVer: number): boolean {
  return itsConfVer !== 0 && itsConfVer < region.epoch.confVer && !region.peers.some(({ id }) => id === peer);
}

/** True if the peer was removed from a Region that has since been merged away, so that no leader remains to notify it. */
export function wasRemovedBeforeMerge(s: Store, region: RegionId, peer: PeerId, itsConfVer: number): boolean {
  const last = s.tombstones.get(region)?.last;
  return last !== undefined && wasRemoved(last, peer, itsConfVer);
}

function wasDestroyedHere(s: Store, region: Region): boolean {
  const tombstonePeer = s.tombstones.get(region.id)?.peer ?? 0;
  return region.peers.some(({ id, storeId }) => storeId === s.storeId && id <= tombstonePeer);
}

/**
 * True if `region` is the Region that this peer was merged into, at a version after the merge. A target replica that starts from that
 * version applies no CommitMerge, so it does not need the source peer (TiKV `need_gc_merge`, `maybe_destroy_source`).
 */
export function isPastMerge({ mergedInto }: Peer, region: Pick<Region, 'id' | 'epoch'>): boolean {
  return mergedInto?.id === region.id && region.epoch.version > mergedInto.epoch.version;
}

/** True if no replica of the merge's target Region on this store will ever absorb the source peer. */
function isOrphanedSource(s: Store, source: Peer | undefined, target: Region): boolean {
  const localTarget = s.peers.get(target.id);
  if (source !== undefined && localTarget !== undefined && isPastMerge(source, localTarget.region))
    return true;
  return wasDestroyedHere(s, target);
}

export function onGcPeer(s: Store, message: GcPeer, ctx: ActorContext): void {
  const { region, peer: id, store, mergeTarget } = message;
  const peer = s.peers.get(region);
  if (mergeTarget !== undefined) {
    if (peer !== undefined) peer.mergedInto = mergeTarget;
    if (!isOrphanedSource(s, peer, mergeTarget)) return;
  }
  const isStale = peer !== undefined && peer.id <= id;
  // Do not acknowledge yet: the leader will send its notice again.
  if (isStale && hasUnappliedMerge(s, peer)) return;
  ctx.sometimes('raft.stale-peer-collected', isStale, region);
  if (isStale) destroyPeer(s, peer, ['gone.removed-meanwhile'], ctx, 'removed');
  const tombstone = s.tombstones.get(region);
  if (id !== ANY_PEER && (tombstone === undefined || tombstone.peer < id))
    s.tombstones.set(region, { merged: false, ...tombstone, peer: id });
  const answer: GcPeerResponse = { kind: 'raft.gc-peer-response', bytes: 32, region, peer: id };
  ctx.send(s.processOf(store), answer);
}

export function onGcPeerResponse(s: Store, message: GcPeerResponse): void {
  const peer = s.peers.get(message.region);
  if (peer !== undefined) peer.removed = peer.removed.filter((gone) => gone.id !== message.peer);
}

import type { PeerId, RegionId, StoreId } from '../../../model/ids.ts';
import type { Region } from '../../../model/region.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { GcPeer, GcPeerResponse, RegionRaftMessage } from '../msg.ts';
import { destroyPeer, hasUnappliedMerge } from './destroy.ts';
import type { Peer } from './peer.ts';
import type { Store } from './state.ts';

/**
 * A removed peer hears of its removal only if the commit reaches it before its leader forgets it. So leaders remember
 * whom they removed and tell them until they answer; and whoever still speaks as a member after its removal is told.
 */

/** Any peer of the Region: all of it has been merged away. */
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

/** A leader reminds the stores of those it removed. */
export function remindRemoved(s: Store, peer: Peer, ctx: ActorContext): void {
  for (const { id, store } of peer.removed) sendGc(s, peer.region.id, id, store, ctx);
}

/**
 * True when the sender was a member once and is none now. A peer without metadata has confVer 0 and proves nothing; one
 * with a newer confVer knows of a change that is still to be applied here.
 */
export function fromRemoved(peer: Peer, item: RegionRaftMessage): boolean {
  return peer.initialized && wasRemoved(peer.region, item.fromPeer, item.epoch.confVer);
}

function wasRemoved(region: Region, peer: PeerId, itsConfVer: number): boolean {
  return itsConfVer !== 0 && itsConfVer < region.epoch.confVer && !region.peers.some(({ id }) => id === peer);
}

/** The peer missed its own removal, and its Region has since been merged away, so no leader is left to remind it. */
export function wasRemovedBeforeMerge(s: Store, region: RegionId, peer: PeerId, itsConfVer: number): boolean {
  const last = s.tombstones.get(region)?.last;
  return last !== undefined && wasRemoved(last, peer, itsConfVer);
}

function hasLeft(s: Store, region: Region): boolean {
  const buried = s.tombstones.get(region.id)?.peer ?? 0;
  return region.peers.some(({ id, storeId }) => storeId === s.storeId && id <= buried);
}

/**
 * Whether `region` is the target of the source's merge, at a version past it. A replica that begins there applies no CommitMerge,
 * so it needs no source (TiKV `need_gc_merge`, `maybe_destroy_source`).
 */
export function isPastMerge({ mergedInto }: Peer, region: Pick<Region, 'id' | 'epoch'>): boolean {
  return mergedInto?.id === region.id && region.epoch.version > mergedInto.epoch.version;
}

/** No replica of the target on this store will absorb the source. */
function isLeftBehind(s: Store, source: Peer | undefined, target: Region): boolean {
  const local = s.peers.get(target.id);
  if (source !== undefined && local !== undefined && isPastMerge(source, local.region)) return true;
  return hasLeft(s, target);
}

export function onGcPeer(s: Store, message: GcPeer, ctx: ActorContext): void {
  const { region, peer: id, store, mergeTarget } = message;
  const peer = s.peers.get(region);
  if (mergeTarget !== undefined) {
    if (peer !== undefined) peer.mergedInto = mergeTarget;
    if (!isLeftBehind(s, peer, mergeTarget)) return;
  }
  const isStale = peer !== undefined && peer.id <= id;
  // Without an answer, the leader sends its reminder again.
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

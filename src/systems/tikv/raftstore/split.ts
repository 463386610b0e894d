import { SHARED_EMPTY_LIST } from '../../../base/lists.ts';
import type { Region } from '../../../model/region.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import { observeAdmin } from './observe.ts';
import { clearUnowned } from './destroy.ts';
import type { SplitCommand } from './command.ts';
import { splitLocks } from './memory-locks.ts';
import { announceRegion, traceInitialState } from './metadata.ts';
import { heartbeatPd, reportSplit } from './pd-reports.ts';
import type { Peer } from './peer.ts';
import { onRaftMessage } from './messages.ts';
import { maxTsAfterSplit } from './region-max-ts.ts';
import { INIT_TERM } from './state.ts';
import type { Store } from './state.ts';

/**
 * Applies a BatchSplit. The parent keeps the rightmost part, and every part gets the parent's version plus the number of new Regions. On
 * the store of the parent's leader, the new peers campaign at once.
 */
export function applySplit(
  s: Store,
  peer: Peer,
  command: SplitCommand,
  index: number,
  ctx: ActorContext,
): void {
  const [parent, children] = splitRegion(peer.region, command);
  observeAdmin(s, peer, 'split', index, [...children, parent], ctx);
  const regionCount = children.length + 1;
  const keys = Math.floor(peer.keys / regionCount);
  const bytes = Math.floor(peer.bytes / regionCount);
  peer.region = parent;
  peer.keys -= keys * children.length;
  peer.bytes -= bytes * children.length;
  announceRegion(s, peer, 'split', index, ctx);
  const createdPeers: Peer[] = [];
  for (const region of children) {
    const child = createChild(s, region, ctx);
    ctx.sometimes('split.child-came-or-went-before', child === null, region.id);
    if (child === null) continue;
    child.keys = keys;
    child.bytes = bytes;
    maxTsAfterSplit(s, peer, child);
    announceRegion(s, child, 'split-new', index, ctx);
    createdPeers.push(child);
  }
  if (peer.memoryLocks !== null) splitLocks(s, peer, createdPeers, ctx);
  if (peer.isLeader) {
    reportSplit(s, [...children, parent], ctx);
    heartbeatPd(s, peer, ctx);
  }
  if (!peer.isLeader)
    peer.uncampaignedChildren = [
      ...peer.uncampaignedChildren,
      ...createdPeers.map((child) => child.region.id),
    ];
  for (const child of createdPeers) {
    if (peer.isLeader) child.raft.campaign();
    s.touch(child, ctx);
    const earlyMessage = s.pendingMessages.get(child.region.id);
    s.pendingMessages.delete(child.region.id);
    ctx.sometimes('split.message-before-split', earlyMessage !== undefined, child.region.id);
    if (earlyMessage !== undefined) onRaftMessage(s, earlyMessage, ctx);
  }
}

/**
 * Campaigns for the new Regions of a split if the parent's former leader stepped down before applying it. No peer has campaigned for them
 * then, and they would wait for an election timeout (tikv#12410).
 */
export function campaignForChildren(s: Store, parent: Peer, ctx: ActorContext): void {
  for (const id of parent.uncampaignedChildren) {
    const child = s.peers.get(id);
    if (child === undefined || child.raft.term > INIT_TERM || child.raft.role !== 'follower') continue;
    ctx.sometimes('split.campaign-by-next-leader', true, id);
    child.raft.campaign();
    s.touch(child, ctx);
  }
  parent.uncampaignedChildren = SHARED_EMPTY_LIST;
}

/** Creates this store's peer of a new Region. Returns null if that peer was already removed, or already initialized by a snapshot. */
function createChild(s: Store, region: Region, ctx: ActorContext): Peer | null {
  const localPeer = region.peers.find((p) => p.storeId === s.storeId);
  const tombstone = s.tombstones.get(region.id);
  const existingPeer = s.peers.get(region.id);
  if (existingPeer?.initialized === true) return null;
  const isTombstoned =
    tombstone !== undefined && (tombstone.merged || tombstone.peer >= (localPeer?.id ?? 0));
  // The new Region removed this store's peer before the split was applied here.
  if (
    localPeer === undefined ||
    isTombstoned ||
    (existingPeer !== undefined && existingPeer.id > localPeer.id)
  ) {
    clearUnowned(s, region);
    return null;
  }
  s.peers.delete(region.id);
  const child = s.createPeer(region, localPeer.id);
  traceInitialState(s, child, ctx);
  return child;
}

/** Returns the parent after the split, and the new Regions in key order. */
function splitRegion(region: Region, command: SplitCommand): [Region, Region[]] {
  const epoch = { confVer: region.epoch.confVer, version: region.epoch.version + command.splitKeys.length };
  let startKey = region.startKey;
  const children = command.splitKeys.map((splitKey, i): Region => {
    const ids = command.children[i];
    const child: Region = {
      id: ids?.regionId ?? 0,
      startKey,
      endKey: splitKey,
      epoch,
      peers: region.peers.map((p, j) => ({ id: ids?.peerIds[j] ?? 0, storeId: p.storeId, role: p.role })),
    };
    startKey = splitKey;
    return child;
  });
  return [{ ...region, startKey, epoch }, children];
}

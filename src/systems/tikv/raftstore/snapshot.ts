import { SHARED_EMPTY_LIST } from '../../../base/lists.ts';
import type { PeerId, RegionId } from '../../../model/ids.ts';
import { isInJointConsensus, rangeCovers, rangesOverlap } from '../../../model/region.ts';
import type { KeyRange, Region } from '../../../model/region.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { Snapshot } from '../../../raft/index.ts';
import type { RegionRaftMessage } from '../msg.ts';
import { destroyPeer } from './destroy.ts';
import { isPastMerge } from './gc-peers.ts';
import { confStateOf } from './peer-storage.ts';
import { traceRegion } from './metadata.ts';
import { maxTsFromSnapshot } from './region-max-ts.ts';
import type { Peer } from './peer.ts';
import type { RegionSnapshot } from './peer-storage.ts';
import type { Store } from './state.ts';

/** Bytes of a snapshot besides its data. */
const SNAPSHOT_OVERHEAD_BYTES = 256;

/**
 * Takes a snapshot of the Region at its applied index, for a follower that needs compacted entries. Returns false for the source of a
 * merge: the receiver would not know of the merge, and would ignore its commit or rollback. The snapshot is requested again later.
 */
export function makeWantedSnapshot(s: Store, peer: Peer): boolean {
  if (peer.mergeState !== null) return false;
  const data: RegionSnapshot = {
    bytes: SNAPSHOT_OVERHEAD_BYTES + peer.bytes,
    region: peer.region,
    data: s.engine.snapshot(peer.appliedIndex),
    maxTs: peer.maxTs,
    gcSafePoint: s.gcSafePoint,
    ...(s.options.sizes === undefined ? {} : { size: { bytes: peer.bytes, keys: peer.keys } }),
  };
  peer.storage.createSnapshot(peer.appliedIndex, confStateOf(peer.region), data, peer.appliedTerm);
  return true;
}

/**
 * True if a snapshot may be accepted, which requires its range to be free on this store. A local Region that the snapshot covers entirely
 * at a newer version is stale (a range only ever passes to higher versions), and is destroyed. A Region that only overlaps still has a
 * split or merge to apply, so the snapshot must be sent again later, unless that Region is known to have been merged into the snapshot's
 * Region.
 */
export function admitSnapshot(s: Store, snapshot: Snapshot, regionId: RegionId, ctx: ActorContext): boolean {
  const incomingRegion = (snapshot.data as RegionSnapshot | null)?.region;
  if (incomingRegion === undefined) return false;
  const overlappingPeers = [...s.peers.values()].filter(
    (p) => p.region.id !== regionId && p.initialized && rangesOverlap(p.region, incomingRegion),
  );
  const isReplaceable = (p: Peer): boolean =>
    isPastMerge(p, incomingRegion) ||
    (p.region.epoch.version < incomingRegion.epoch.version && rangeCovers(incomingRegion, p.region));
  if (!overlappingPeers.every(isReplaceable)) {
    ctx.sometimes('raft.snapshot-overlaps-peer', true, regionId);
    return false;
  }
  // The overlapped peers are normally destroyed only once the snapshot is durable, so that a crash before then leaves them and the
  // receiving peer intact. With the rule R-MERGE-ATOMIC-DESTROY off, they are destroyed now.
  if (!s.rules.mergeAtomicDestroy) destroyOverlapped(s, overlappingPeers, ctx);
  return true;
}

function destroyOverlapped(s: Store, stale: readonly Peer[], ctx: ActorContext): void {
  for (const peer of stale) destroyPeer(s, peer, ['gone.range-taken'], ctx, 'overtaken');
}

/** Installs a snapshot that is now durable, replacing the Region's log, metadata and data together. */
export function installSnapshot(s: Store, peer: Peer, snapshot: Snapshot, ctx: ActorContext): void {
  const { region, data, maxTs, gcSafePoint, size } = snapshot.data as RegionSnapshot;
  if (!peer.storage.applySnapshot(snapshot)) return;
  peer.storage.releaseSnapshot();
  ctx.sometimes('raft.snapshot-applied', true, region.id);
  ctx.sometimes('raft.snapshot-on-merging-peer', peer.mergeState !== null, region.id);
  ctx.sometimes(
    'raft.snapshot-changes-range',
    peer.initialized && region.epoch.version !== peer.region.epoch.version,
    region.id,
  );
  ctx.sometimes('raft.snapshot-on-joint-peer', isInJointConsensus(peer.region), region.id);
  ctx.sometimes('raft.snapshot-on-merge-target', peer.awaitedSource !== 0, region.id);
  const stalePeers = [...s.peers.values()].filter(
    (p) => p !== peer && p.initialized && rangesOverlap(p.region, region),
  );
  ctx.sometimes('raft.snapshot-destroys-peer', stalePeers.length > 0, region.id);
  destroyOverlapped(s, stalePeers, ctx);
  const { entries, bytes } = s.engine.replaceRange(region, data);
  clearOutside(s, peer.region, region);
  peer.region = region;
  peer.keys = size?.keys ?? entries;
  peer.bytes = size?.bytes ?? bytes;
  peer.appliedIndex = snapshot.index;
  peer.appliedTerm = snapshot.term;
  peer.logBytes = 0;
  peer.persisted = snapshot.index;
  peer.committed = Math.max(peer.committed, snapshot.index);
  peer.mergeState = null;
  peer.applying = SHARED_EMPTY_LIST;
  peer.awaitedSource = 0;
  maxTsFromSnapshot(s, peer, maxTs);
  if (gcSafePoint > s.gcSafePoint) s.gcSafePoint = gcSafePoint;
  ctx.trace({
    kind: 'raft.snapshot-applied',
    region: region.id,
    store: s.storeId,
    index: snapshot.index,
    term: snapshot.term,
  });
  traceRegion(s, peer, 'snapshot', snapshot.index, ctx);
  s.replicaReads?.onSnapshot(peer, ctx);
}

/**
 * Deletes the peer's data outside its new range. That data now belongs to other Regions, which bring it in their own snapshots. A part of
 * the old range that overlaps another initialized peer on this store is skipped.
 */
function clearOutside(s: Store, before: Region, after: Region): void {
  if (before.peers.length === 0) return;
  const otherPeers = [...s.peers.values()].filter((p) => p.region.id !== after.id && p.initialized);
  for (const part of outside(before, after)) {
    if (otherPeers.some((p) => rangesOverlap(p.region, part))) continue;
    s.engine.clearRange(part);
  }
}

function outside(before: KeyRange, after: KeyRange): KeyRange[] {
  const parts: KeyRange[] = [];
  if (before.startKey < after.startKey) parts.push({ startKey: before.startKey, endKey: after.startKey });
  if (after.endKey !== '' && (before.endKey === '' || after.endKey < before.endKey)) {
    parts.push({ startKey: after.endKey, endKey: before.endKey });
  }
  return parts;
}

/**
 * The number of ticks without a response to a sent snapshot after which the leader probes the follower, which may have dropped it. The
 * leader sends another snapshot only if the follower still needs one. Time in the queue does not count: a queued snapshot is never lost,
 * only a failed transfer is (tikv: src/server/raft_client.rs).
 */
const SNAPSHOT_PROBE_TICKS = 30;

export function onSnapshotSent(s: Store, { region, message }: RegionRaftMessage, ctx: ActorContext): void {
  const peer = s.peers.get(region);
  const { to, term } = message;
  if (peer?.snapshotsSent?.get(to)?.term === term) peer.noteSnapshot(to, { term, sentUs: ctx.monotonicUs() });
}

export function checkSnapshots(s: Store, peer: Peer, ctx: ActorContext): void {
  const limitUs = SNAPSHOT_PROBE_TICKS * s.options.config.raft.tickUs;
  for (const [id, { sentUs, delegated }] of peer.snapshotsSent ?? []) {
    if (sentUs === null || ctx.monotonicUs() - sentUs < limitUs) continue;
    ctx.sometimes('raft.snapshot-unanswered', true, peer.region.id);
    peer.forgetSnapshot(id);
    peer.raft.reportSnapshot(id, delegated !== true);
  }
}

/** Reports a sent snapshot as failed, after the connection to its receiver broke. */
export function failSnapshot(peer: Peer, id: PeerId): void {
  const sent = peer.snapshotsSent?.get(id);
  if (sent === undefined || sent.sentUs === null || sent.delegated === true) return;
  peer.forgetSnapshot(id);
  peer.raft.reportSnapshot(id, false);
}

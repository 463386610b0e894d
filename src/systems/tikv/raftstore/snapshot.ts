import { SHARED_EMPTY_LIST } from '../../../base/lists.ts';
import type { PeerId } from '../../../model/ids.ts';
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
 * A follower has fallen behind the log: take a picture of the Region as it is applied here. Not of one that is being merged: whoever
 * got the picture would know of no merge, and take its end or its rollback for nothing. The follower asks again.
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
 * Whether a snapshot may come in: its range must be free here. A Region whose whole range a newer version now covers
 * is stale by construction (authority over a range only ever moves to higher versions) and makes room; one that is
 * only cut by it has a split or merge still to apply, so the snapshot has to come again later, unless it is known
 * to have been merged into the snapshot's Region.
 */
export function admitSnapshot(s: Store, snapshot: Snapshot, regionId: number, ctx: ActorContext): boolean {
  const incoming = (snapshot.data as RegionSnapshot | null)?.region;
  if (incoming === undefined) return false;
  const overlapping = [...s.peers.values()].filter(
    (p) => p.region.id !== regionId && p.initialized && rangesOverlap(p.region, incoming),
  );
  const makesRoom = (p: Peer): boolean =>
    isPastMerge(p, incoming) ||
    (p.region.epoch.version < incoming.epoch.version && rangeCovers(incoming, p.region));
  if (!overlapping.every(makesRoom)) {
    ctx.sometimes('raft.snapshot-overlaps-peer', true, regionId);
    return false;
  }
  // Until the snapshot is durable a crash must find both as they were (R-MERGE-ATOMIC-DESTROY).
  if (!s.rules.mergeAtomicDestroy) clearWay(s, overlapping, ctx);
  return true;
}

function clearWay(s: Store, stale: readonly Peer[], ctx: ActorContext): void {
  for (const peer of stale) destroyPeer(s, peer, ['gone.range-taken'], ctx, 'overtaken');
}

/** The snapshot is durable: log, metadata and data of the Region are replaced together. */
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
  ctx.sometimes('raft.snapshot-on-merge-target', peer.waitsFor !== 0, region.id);
  const stale = [...s.peers.values()].filter(
    (p) => p !== peer && p.initialized && rangesOverlap(p.region, region),
  );
  ctx.sometimes('raft.snapshot-destroys-peer', stale.length > 0, region.id);
  clearWay(s, stale, ctx);
  const { entries, bytes } = s.engine.replaceRange(region, data);
  clearOutside(s, peer.region, region);
  peer.region = region;
  peer.keys = size?.keys ?? entries;
  peer.bytes = size?.bytes ?? bytes;
  peer.appliedIndex = snapshot.index;
  peer.appliedTerm = snapshot.term;
  peer.persisted = snapshot.index;
  peer.committed = Math.max(peer.committed, snapshot.index);
  peer.mergeState = null;
  peer.applying = SHARED_EMPTY_LIST;
  peer.waitsFor = 0;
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

/** What the peer held outside of its new range belongs to others now; they bring it with their own snapshots. */
function clearOutside(s: Store, before: Region, after: Region): void {
  if (before.peers.length === 0) return;
  const held = [...s.peers.values()].filter((p) => p.region.id !== after.id && p.initialized);
  for (const part of outside(before, after)) {
    if (held.some((p) => rangesOverlap(p.region, part))) continue;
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
 * However long a snapshot waits for its turn, it is not lost: only a failed transfer is (tikv: src/server/raft_client.rs). A receiver
 * may still drop one that has arrived, so after this long without an answer the leader asks, and sends another only if it is missing.
 */
const SNAPSHOT_PROBE_TICKS = 30;

export function onSnapshotLeft(s: Store, { region, message }: RegionRaftMessage, ctx: ActorContext): void {
  const peer = s.peers.get(region);
  const { to, term } = message;
  if (peer?.snapshotsSent?.get(to)?.term === term) peer.noteSnapshot(to, { term, leftUs: ctx.monotonicUs() });
}

export function checkSnapshots(s: Store, peer: Peer, ctx: ActorContext): void {
  const limitUs = SNAPSHOT_PROBE_TICKS * s.options.config.raft.tickUs;
  for (const [id, { leftUs, delegated }] of peer.snapshotsSent ?? []) {
    if (leftUs === null || ctx.monotonicUs() - leftUs < limitUs) continue;
    ctx.sometimes('raft.snapshot-unanswered', true, peer.region.id);
    peer.forgetSnapshot(id);
    peer.raft.reportSnapshot(id, delegated !== true);
  }
}

/** The connection to a peer broke, and took with it a snapshot that had left. */
export function failSnapshot(peer: Peer, id: PeerId): void {
  const sent = peer.snapshotsSent?.get(id);
  if (sent === undefined || sent.leftUs === null || sent.delegated === true) return;
  peer.forgetSnapshot(id);
  peer.raft.reportSnapshot(id, false);
}

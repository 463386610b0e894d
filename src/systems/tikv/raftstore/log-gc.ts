import { SHARED_EMPTY_LIST } from '../../../base/lists.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import { compactLogCommand } from './command.ts';
import type { CompactLogCommand } from './command.ts';
import type { Peer } from './peer.ts';
import { markLease } from './propose.ts';
import type { Store } from './state.ts';

/**
 * Proposes to compact the Raft log. The leader decides through an entry that all peers apply, so that a new leader has the same entries as
 * the old one. It keeps the entries that the slowest peer lacks, even if that peer is down, until the log reaches its limit. That peer then
 * needs a snapshot.
 */
export function collectLog(s: Store, peer: Peer, ctx: ActorContext): void {
  releaseSnapshot(s, peer);
  if (!peer.isLeader || peer.mergeState !== null) return;
  const upTo = compactIndex(s, peer, ctx) - 1;
  if (upTo < peer.storage.firstIndex()) return;
  peer.skippedLogGcs = 0;
  if (peer.raft.propose(compactLogCommand(peer.region.epoch.version, upTo)) !== 'ok') return;
  markLease(peer, peer.raft.lastIndex, ctx);
  s.touch(peer, ctx);
}

/** A log of at most this many entries is not compacted. Each compaction appends an entry, and would otherwise trigger the next. */
const MIN_LOG_ENTRIES = 3;

/** Returns the first index that the log must keep, or 0 if it is too early to compact (TiKV `on_raft_gc_log_tick`). */
function compactIndex(s: Store, peer: Peer, ctx: ActorContext): number {
  const { logGcThreshold, logGcCountLimit, logGcSizeLimitBytes } = s.options.config.raft;
  const first = peer.storage.firstIndex();
  const last = peer.raft.lastIndex;
  if (peer.appliedIndex - first >= logGcCountLimit || peer.logBytes >= logGcSizeLimitBytes) {
    const middleIndex = first + Math.floor((last - first) / 2);
    return Math.min(Math.max(middleIndex, slowestMatch(peer)), peer.storage.lastIndex());
  }
  if (last - first < MIN_LOG_ENTRIES) return 0;
  const replicatedIndex = slowestMatch(peer);
  if (replicatedIndex < first) return 0;
  if (
    replicatedIndex - first < logGcThreshold &&
    !ctx.reaches('raft.log-gc-skips', peer.skippedLogGcs, peer.region.id)
  ) {
    peer.skippedLogGcs++;
    return 0;
  }
  return replicatedIndex;
}

/** Returns the highest index that every peer has persisted, including this one. */
function slowestMatch(peer: Peer): number {
  let match = peer.raft.lastIndex;
  for (const { id } of peer.region.peers) match = Math.min(match, peer.raft.matchOf(id));
  return match;
}

export function applyCompactLog(s: Store, peer: Peer, { upTo }: CompactLogCommand, ctx: ActorContext): void {
  const { storage } = peer;
  const first = storage.firstIndex();
  // A merge may still have to send the source's last entries to a slow peer (tikv#5868).
  if (upTo <= first || peer.mergeState !== null) return;
  const total = peer.appliedIndex - first + 1;
  storage.compact(upTo);
  peer.logBytes = Math.floor((peer.logBytes * (peer.appliedIndex - upTo)) / total);
  ctx.trace({ kind: 'raft.log-compacted', region: peer.region.id, store: s.storeId, index: upTo });
}

/** Releases the cached snapshot's data once every transfer has finished or been abandoned. */
function releaseSnapshot(s: Store, peer: Peer): void {
  for (const peerId of peer.snapshotsSent?.keys() ?? SHARED_EMPTY_LIST) {
    if (peer.raft.matchOf(peerId) >= peer.storage.firstIndex() - 1) peer.forgetSnapshot(peerId);
  }
  if (peer.snapshotsSent === null && !isSnapshotNeeded(s, peer)) peer.storage.releaseSnapshot();
}

/**
 * True if a follower still needs the cached snapshot. In an idle Region a snapshot is made at one heartbeat and sent at the next. If log GC
 * ticks always fall between two heartbeats, releasing the snapshot at those ticks would keep it from ever being sent.
 */
function isSnapshotNeeded(s: Store, peer: Peer): boolean {
  const { heartbeatTicks, tickUs, logGcTickUs } = s.options.config.raft;
  return (
    heartbeatTicks * tickUs >= logGcTickUs &&
    peer.isLeader &&
    slowestMatch(peer) < peer.storage.firstIndex() - 1
  );
}

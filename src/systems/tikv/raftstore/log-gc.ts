import { SHARED_EMPTY_LIST } from '../../../base/lists.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import { compactLogCommand } from './command.ts';
import type { CompactLogCommand } from './command.ts';
import type { Peer } from './peer.ts';
import { markLease } from './propose.ts';
import type { Store } from './state.ts';

/**
 * Garbage collection of the raft log. The leader decides, by an entry that all peers apply, so that a new leader has what the
 * old one kept. It keeps what the slowest peer lacks, dead or alive, until the log reaches its limit: from then on that peer
 * needs a snapshot.
 */
export function collectLog(s: Store, peer: Peer, ctx: ActorContext): void {
  releaseSnapshot(s, peer);
  if (!peer.isLeader || peer.mergeState !== null) return;
  const upTo = collectable(s, peer, ctx) - 1;
  if (upTo < peer.storage.firstIndex()) return;
  peer.skippedLogGcs = 0;
  if (peer.raft.propose(compactLogCommand(peer.region.epoch.version, upTo)) !== 'ok') return;
  markLease(peer, peer.raft.lastIndex, ctx);
  s.touch(peer, ctx);
}

/** What one collection leaves behind: without a limit each would make the next one necessary. */
const LEFT_OVER = 3;

/** The first index to keep besides one, 0 when it is too early (TiKV `on_raft_gc_log_tick`). */
function collectable(s: Store, peer: Peer, ctx: ActorContext): number {
  const { logGcThreshold, logGcCountLimit, logGcSizeLimitBytes } = s.options.config.raft;
  const first = peer.storage.firstIndex();
  const last = peer.raft.lastIndex;
  if (peer.appliedIndex - first >= logGcCountLimit || peer.logBytes >= logGcSizeLimitBytes) {
    const half = first + Math.floor((last - first) / 2);
    return Math.min(Math.max(half, slowestMatch(peer)), peer.storage.lastIndex());
  }
  if (last - first < LEFT_OVER) return 0;
  const replicated = slowestMatch(peer);
  if (replicated < first) return 0;
  if (
    replicated - first < logGcThreshold &&
    !ctx.reaches('raft.log-gc-skips', peer.skippedLogGcs, peer.region.id)
  ) {
    peer.skippedLogGcs++;
    return 0;
  }
  return replicated;
}

/** What every peer has on disk, this one included. */
function slowestMatch(peer: Peer): number {
  let match = peer.raft.lastIndex;
  for (const { id } of peer.region.peers) match = Math.min(match, peer.raft.matchOf(id));
  return match;
}

export function applyCompactLog(s: Store, peer: Peer, { upTo }: CompactLogCommand, ctx: ActorContext): void {
  const { storage } = peer;
  const first = storage.firstIndex();
  // A merge may still have to hand its last entries to a slow peer (tikv#5868).
  if (upTo <= first || peer.mergeState !== null) return;
  const total = peer.appliedIndex - first + 1;
  storage.compact(upTo);
  peer.logBytes = Math.floor((peer.logBytes * (peer.appliedIndex - upTo)) / total);
  ctx.trace({ kind: 'raft.log-compacted', region: peer.region.id, store: s.storeId, index: upTo });
}

/** The last snapshot has arrived or was given up: let its data go. */
function releaseSnapshot(s: Store, peer: Peer): void {
  for (const other of peer.snapshotsSent?.keys() ?? SHARED_EMPTY_LIST) {
    if (peer.raft.matchOf(other) >= peer.storage.firstIndex() - 1) peer.forgetSnapshot(other);
  }
  if (peer.snapshotsSent === null && !isAwaited(s, peer)) peer.storage.releaseSnapshot();
}

/** In an idle Region a snapshot is made at one heartbeat and sent at the next. If a collection always falls between them, it must not drop it. */
function isAwaited(s: Store, peer: Peer): boolean {
  const { heartbeatTicks, tickUs, logGcTickUs } = s.options.config.raft;
  return (
    heartbeatTicks * tickUs >= logGcTickUs &&
    peer.isLeader &&
    slowestMatch(peer) < peer.storage.firstIndex() - 1
  );
}

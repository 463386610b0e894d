import { SHARED_EMPTY_LIST } from '../../../base/lists.ts';
import type { RegionId } from '../../../model/ids.ts';
import { isInJointConsensus } from '../../../model/region.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { TsReady } from '../timestamps.ts';
import type { Peer } from './peer.ts';
import { markLease } from './propose.ts';
import { advanceClockForLeader } from './region-max-ts.ts';
import { campaignForChildren } from './split.ts';
import type { Store } from './state.ts';
import { persistFirst } from './unpersisted.ts';
import { commitEagerly } from './urgent.ts';

/**
 * The sync gate (docs/protocols/timestamps.md#flush-before-stamping): a leader may not stamp writes before everything its store
 * cached earlier is discarded.
 *
 *     become leader, CommitMerge as leader          flush ended, status unchanged
 *     ─────────────────────────────────▶ not synced ─────────────────────────────▶ synced
 *                                          ▲      │ flush failed: again
 *                                          └──────┘
 */

/** The delay before a failed flush is retried. TiKV retries without a pause, which here would flood an outage with events. */
const FLUSH_RETRY_US = 20_000;

export function onBecomeLeader(s: Store, peer: Peer, ctx: ActorContext): void {
  // The lease starts when the empty entry of the new term commits.
  markLease(peer, peer.raft.lastIndex, ctx);
  commitEagerly(peer);
  persistFirst(peer, peer.raft.lastIndex);
  ctx.sometimes(
    'raft.leader-elected-during-merge',
    peer.mergeState !== null || peer.awaitedSource !== 0,
    peer.region.id,
  );
  ctx.sometimes('raft.leader-elected-in-joint-state', isInJointConsensus(peer.region), peer.region.id);
  peer.rollbackVotes = SHARED_EMPTY_LIST;
  const nowUs = ctx.monotonicUs();
  peer.peerHeartbeatsUs = new Map(peer.region.peers.map(({ id }) => [id, nowUs]));
  if (peer.uncampaignedChildren.length > 0) campaignForChildren(s, peer, ctx);
  // Writes and reads from the peer's time as a follower do not count in the flow that it reports to PD.
  peer.reportedWrites = peer.writesApplied;
  peer.reportedReads = peer.readsServed;
  peer.load = null;
  peer.reportedUs = nowUs;
  advanceClockForLeader(s, peer, s.rules.rmtLeader, ctx);
  // With `flushOn: 'candidate'`, the new leader does not flush its timestamp cache again, although the flush that it made as a candidate
  // came too early (migration#196).
  const flushesAsCandidate = s.options.config.causalTs.flushOn === 'candidate';
  requireFlush(s, peer, s.rules.flushLeader && !flushesAsCandidate, ctx);
}

/** Flushes the timestamp cache when a peer becomes a candidate, if so configured. TiKV did this for a while (tikv#12573). */
export function onCampaign(s: Store, peer: Peer, ctx: ActorContext): void {
  if (s.options.config.causalTs.flushOn !== 'candidate' || !s.rules.flushLeader) return;
  if (s.timestamps.clock !== null) return;
  s.timestamps.requestFlush(peer.region.id, peer.raft.term, peer.region.epoch.version, ctx);
}

/** Resynchronizes timestamps after a peer has applied CommitMerge, because another store may have timestamped the absorbed data. */
export function onCommitMergeApplied(s: Store, peer: Peer, ctx: ActorContext): void {
  if (peer.isLeader) {
    advanceClockForLeader(s, peer, s.rules.rmtMerge, ctx);
    requireFlush(s, peer, s.rules.flushMerge, ctx);
  } else if (s.rules.flushMerge && s.timestamps.clock === null) {
    // A follower flushes too, though no write waits for it (tikv: components/raftstore/src/store/fsm/peer.rs, on_ready_commit_merge).
    s.timestamps.requestFlush(peer.region.id, peer.raft.term, peer.region.epoch.version, ctx);
  }
}

/**
 * Starts a flush of the timestamp cache for the peer's current term and version. The peer counts as synced at once if `rule` is false, if
 * writes are configured not to wait for the flush, or with hybrid clocks (generation `hlc`), where the clock is advanced instead.
 */
function requireFlush(s: Store, peer: Peer, rule: boolean, ctx: ActorContext): void {
  const { term } = peer.raft;
  const { version } = peer.region.epoch;
  const shouldFlush = rule && s.timestamps.clock === null;
  const waitsForFlush = shouldFlush && s.options.config.causalTs.flushOn === 'leader-gated';
  peer.sync = { term, version, synced: !waitsForFlush, refreshes: s.timestamps.refreshes };
  if (shouldFlush) s.timestamps.requestFlush(peer.region.id, term, version, ctx);
}

/**
 * Raises the store's max ts above every read that a former leader has served. Returns false while that is not possible yet. A hybrid clock
 * reflects only writes, so it needs a timestamp that PD granted after the election or merge.
 */
export function syncMaxTs(s: Store, peer: Peer, ctx: ActorContext): boolean {
  if (s.timestamps.clock === null) return peer.sync.synced;
  const grantedTs = s.timestamps.grantedAfter(peer.sync.refreshes, ctx);
  if (grantedTs !== null) s.locks.updateMaxTs(grantedTs);
  return grantedTs !== null;
}

/** Handles the end of a peer's flush: marks the peer as synced, or schedules a retry. */
export function onFlushed(s: Store, ready: TsReady, ctx: ActorContext): void {
  if (ready.waiter.type !== 'flush') return;
  const { region, term, version } = ready.waiter;
  const peer = s.peers.get(region);
  // Ignore the flush of an earlier term or Region version: the newer one has started its own flush.
  if (peer === undefined || peer.sync.term !== term || peer.sync.version !== version || peer.sync.synced)
    return;
  if (ready.ts === null) {
    ctx.sometimes('ts.flush-failed', true, region);
    const timer: RetryFlush = { kind: 'ts.retry-flush', region, term, version };
    ctx.setTimer(FLUSH_RETRY_US, timer);
    return;
  }
  s.locks.updateMaxTs(ready.ts);
  peer.sync = { ...peer.sync, synced: true };
  ctx.trace({ kind: 'ts.synced', store: s.storeId, region, term, version });
}

export interface RetryFlush {
  readonly kind: 'ts.retry-flush';
  readonly region: RegionId;
  readonly term: number;
  readonly version: number;
}

export function onRetryFlush(s: Store, timer: RetryFlush, ctx: ActorContext): void {
  const peer = s.peers.get(timer.region);
  if (
    peer === undefined ||
    peer.sync.synced ||
    peer.sync.term !== timer.term ||
    peer.sync.version !== timer.version
  )
    return;
  s.timestamps.requestFlush(timer.region, timer.term, timer.version, ctx);
}

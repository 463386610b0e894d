import { sliceOrSharedEmpty } from '../../../base/lists.ts';
import type { PeerId, RegionId } from '../../../model/ids.ts';
import type { Region } from '../../../model/region.ts';
import type { OperatorStepFailure } from '../../../model/words/operators.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { OperatorStepFailed, RegionHeartbeat, ReportSplit, StoreHeartbeat } from '../../pd/msg.ts';
import { changedDownPeers, collectDownPeers } from './down-peers.ts';
import type { Peer } from './peer.ts';
import type { Store } from './state.ts';

/** The store's heartbeats and reports to PD. */

const HEARTBEAT_BYTES = 256;
/** The operator id for actions that a store starts by itself, without an operator of PD. */
export const NO_OPERATOR = 0;

export function heartbeatPd(s: Store, peer: Peer, ctx: ActorContext): void {
  if (!peer.isLeader) return;
  const downPeers = collectDownPeers(s, peer, ctx.monotonicUs());
  const message: RegionHeartbeat = {
    kind: 'pd.region-heartbeat',
    bytes: HEARTBEAT_BYTES,
    region: peer.region,
    leaderStore: s.storeId,
    leaderPeer: peer.id,
    term: peer.raft.term,
    approximateBytes: peer.bytes,
    approximateKeys: peer.keys,
    keysWritten: peer.writesApplied - peer.reportedWrites,
    keysRead: peer.readsServed - peer.reportedReads,
    intervalUs: ctx.monotonicUs() - peer.reportedUs,
    pendingPeers: pendingPeers(s, peer),
    ...(downPeers.length > 0 && { downPeers }),
  };
  peer.reportedPending = sliceOrSharedEmpty(message.pendingPeers);
  peer.reportedWrites = peer.writesApplied;
  peer.reportedReads = peer.readsServed;
  peer.reportedUs = ctx.monotonicUs();
  s.sendPd(message, ctx);
}

/** Sends a heartbeat at once when a pending peer has caught up, because an operator of PD may be waiting for that. */
export function reportCaughtUp(s: Store, peer: Peer, ctx: ActorContext): void {
  if (!peer.isLeader || peer.reportedPending.length === 0) return;
  if (peer.reportedPending.some((id) => !lagging(s, peer, id))) heartbeatPd(s, peer, ctx);
}

function pendingPeers(s: Store, peer: Peer): PeerId[] {
  return peer.region.peers.map((p) => p.id).filter((id) => lagging(s, peer, id));
}

/** True if peer `id` needs a snapshot, or is a learner that lacks more entries than a leader transfer allows. */
export function lagging(s: Store, peer: Peer, id: PeerId): boolean {
  if (id === peer.id) return false;
  const match = peer.raft.matchOf(id);
  if (match < peer.raft.firstIndex - 1) return true;
  const { leaderTransferMaxLogLag } = s.options.config.raft;
  return peer.peerById(id)?.role === 'learner' && peer.raft.lastIndex - match > leaderTransferMaxLogLag;
}

export function heartbeatStore(s: Store, ctx: ActorContext): void {
  let leaderCount = 0;
  for (const peer of s.peers.values()) if (peer.isLeader) leaderCount++;
  const downPeers = changedDownPeers(s, ctx.monotonicUs());
  const message: StoreHeartbeat = {
    kind: 'pd.store-heartbeat',
    bytes: 64,
    store: s.storeId,
    regionCount: s.peers.size,
    leaderCount,
    ...(s.slowScore.now > 1 ? { slowScore: s.slowScore.now } : {}),
    ...(s.isStopping ? { isStopping: true } : {}),
    ...(downPeers.length > 0 && { downPeers }),
  };
  s.sendPd(message, ctx);
}

export function reportSplit(s: Store, regions: readonly Region[], ctx: ActorContext): void {
  const message: ReportSplit = {
    kind: 'pd.report-split',
    bytes: HEARTBEAT_BYTES * regions.length,
    regions,
    leaderStore: s.storeId,
  };
  s.sendPd(message, ctx);
}

export function failOperator(
  s: Store,
  operator: number,
  region: RegionId,
  reason: OperatorStepFailure,
  ctx: ActorContext,
): void {
  if (operator === NO_OPERATOR) return;
  const message: OperatorStepFailed = {
    kind: 'pd.operator-step-failed',
    bytes: 64,
    operator,
    region,
    reason,
  };
  s.sendPd(message, ctx);
}

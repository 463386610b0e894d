import type { StoreId } from '../../../model/ids.ts';
import { peerOnStore, staysVoter } from '../../../model/region.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { PreTransfer, PreTransferResponse } from '../msg.ts';
import { proposeLocks } from './memory-locks.ts';
import { failOperator } from './pd-reports.ts';
import type { Peer } from './peer.ts';
import type { Store } from './state.ts';

/**
 * Leader transfer (rfcs: text/0037-pre-transfer-leader.md). The leader accepts proposals until the target replies that it is ready, so
 * the Region is unavailable for one message instead of the target's whole apply queue:
 *
 *     pending ─▶ pre-transfer ──target has applied nearly all─▶ reply ──checks──▶ Raft's transfer
 *       ▲                                                                              │ not possible now
 *       └──────────────────────────────── at the next tick ◀───────────────────────────┘
 *
 * A leader with pessimistic locks in memory proposes them after the reply, and asks again once they are applied.
 */

/** The number of ticks after which an unanswered pre-transfer request is resent, as it may have been lost. */
const ASK_AGAIN_TICKS = 5;

/**
 * Returns the candidate store with the highest match index, with ties broken at random (tikv: components/raftstore/src/store/peer.rs,
 * propose_transfer_leader). This avoids a store that is down without PD knowing yet, since its log has fallen behind.
 */
export function bestCandidate(
  peer: Peer,
  stores: readonly StoreId[],
  ctx: ActorContext,
): StoreId | undefined {
  const candidatePeers = peer.region.peers.filter(
    ({ id, storeId }) => id !== peer.id && stores.includes(storeId),
  );
  const minLag = Math.min(...candidatePeers.map(({ id }) => lagOf(peer, id)));
  const leastLaggingPeers = candidatePeers.filter(({ id }) => lagOf(peer, id) === minLag);
  return leastLaggingPeers[
    leastLaggingPeers.length > 1 ? ctx.rng('transfer').below(leastLaggingPeers.length) : 0
  ]?.storeId;
}

export function requestTransfer(
  s: Store,
  peer: Peer,
  operator: number,
  toStore: StoreId,
  ctx: ActorContext,
): void {
  const target = peerOnStore(peer.region, toStore);
  if (target === null || !staysVoter(target)) {
    failOperator(s, operator, peer.region.id, ['cancel.no-voter-on-store', toStore], ctx);
    return;
  }
  // Check Raft's own role: the peer may have stepped down earlier in this poll, and `isLeader` is updated only at its end.
  if (peer.raft.role !== 'leader') return;
  if (target.id === peer.id || peer.raft.leadTransferee === target.id) return;
  if (peer.transfer?.toStore === toStore) return;
  const lag = lagOf(peer, target.id);
  // Raft resets its match indexes whenever leadership changes, so one of 0 says nothing about the target's log. The target then judges its
  // own lag, in its answer to the pre-transfer request.
  if (peer.raft.matchOf(target.id) > 0 && tooFarBehind(s, lag)) {
    failOperator(s, operator, peer.region.id, ['cancel.store-behind', toStore, lag], ctx);
    return;
  }
  const deadlineUs = ctx.monotonicUs() + s.options.config.pd.operatorTimeoutUs;
  peer.transfer = { toStore, operator, untilUs: deadlineUs, askedUs: 0 };
  tryTransfer(s, peer, ctx);
}

function lagOf(peer: Peer, target: number): number {
  return peer.raft.lastIndex - peer.raft.matchOf(target);
}

/** Sends the pre-transfer request to the target. Called at every tick while a transfer is pending. */
export function tryTransfer(s: Store, peer: Peer, ctx: ActorContext): void {
  const transfer = peer.transfer;
  if (transfer === null) return;
  const target = peerOnStore(peer.region, transfer.toStore);
  const nowUs = ctx.monotonicUs();
  if (!peer.isLeader || target === null || target.id === peer.id || nowUs >= transfer.untilUs) {
    peer.transfer = null;
    return;
  }
  const { raft } = s.options.config;
  if (peer.raft.leadTransferee !== 0) return;
  if (transfer.askedUs !== 0 && nowUs < transfer.askedUs + ASK_AGAIN_TICKS * raft.tickUs) return;
  peer.transfer = { ...transfer, askedUs: nowUs, awaitsLocks: false };
  const message: PreTransfer = {
    kind: 'raft.pre-transfer',
    bytes: 56,
    region: peer.region.id,
    store: s.storeId,
    peer: target.id,
    term: peer.raft.term,
    index: peer.raft.lastIndex,
    mustApply: transfer.awaitsLocks === true ? peer.locksLoggedUntil : 0,
  };
  ctx.send(s.processOf(target.storeId), message);
}

/** Handles a pre-transfer request on the target, which keeps the request and replies once it has nearly caught up. */
export function onPreTransfer(s: Store, message: PreTransfer, ctx: ActorContext): void {
  const peer = s.peers.get(message.region);
  if (peer === undefined || peer.id !== message.peer || !peer.initialized) return;
  const { store, term, index, mustApply } = message;
  peer.preTransfer = { store, term, index, mustApply };
  const applyLag = message.index - peer.appliedIndex;
  ctx.sometimes('raft.transfer-target-behind', tooFarBehind(s, applyLag), message.region);
  if (tooFarBehind(s, applyLag))
    ctx.trace({ kind: 'raft.transfer-deferred', region: message.region, store: s.storeId, behind: applyLag });
  answerPreTransfer(s, peer, ctx);
}

export function answerPreTransfer(s: Store, peer: Peer, ctx: ActorContext): void {
  const preTransfer = peer.preTransfer;
  if (preTransfer === null) return;
  if (preTransfer.term !== peer.raft.term) {
    if (preTransfer.term < peer.raft.term) peer.preTransfer = null;
    return;
  }
  if (tooFarBehind(s, preTransfer.index - peer.appliedIndex) || peer.appliedIndex < preTransfer.mustApply)
    return;
  peer.preTransfer = null;
  const answer: PreTransferResponse = {
    kind: 'raft.pre-transfer-response',
    bytes: 48,
    region: peer.region.id,
    peer: peer.id,
    term: preTransfer.term,
    applied: peer.appliedIndex,
  };
  ctx.send(s.processOf(preTransfer.store), answer);
}

/** Handles the target's reply: makes the final checks, then starts Raft's leader transfer. */
export function onPreTransferResponse(s: Store, message: PreTransferResponse, ctx: ActorContext): void {
  const peer = s.peers.get(message.region);
  const transfer = peer?.transfer ?? null;
  if (peer === undefined || transfer === null || !peer.isLeader || message.term !== peer.raft.term) return;
  const target = peerOnStore(peer.region, transfer.toStore);
  if (target === null || target.id !== message.peer || !staysVoter(target)) return;
  if (!readyToLead(s, peer, message.applied)) return;
  if (s.rules.locksTransfer && peer.memoryLocks !== null) {
    if (peer.appliedIndex >= peer.locksLoggedUntil) proposeLocks(s, peer, 'transfer', ctx);
    peer.transfer = { ...transfer, awaitsLocks: true };
    return;
  }
  peer.transfer = null;
  peer.raft.transferLeader(target.id);
  s.touch(peer, ctx);
}

/** Resumes a leader transfer that waits for the leader's in-memory pessimistic locks to go through the log, if they are now applied. */
export function resumeTransfer(s: Store, peer: Peer, ctx: ActorContext): void {
  if (peer.transfer === null || peer.appliedIndex < peer.locksLoggedUntil) return;
  peer.transfer = { ...peer.transfer, askedUs: 0 };
  tryTransfer(s, peer, ctx);
}

/**
 * True if leadership may go to a target with this applied index (TiKV `ready_to_transfer_leader`). No peer may be waiting for a snapshot,
 * which only this leader sends, and the target must have applied the latest membership change and be nearly caught up.
 */
function readyToLead(s: Store, { raft }: Peer, applied: number): boolean {
  let snapshotUnderWay = false;
  raft.forEachProgress((_id, pr) => {
    if (pr.state === 'snapshot') snapshotUnderWay = true;
  });
  if (snapshotUnderWay || raft.pendingConfIndex > applied) return false;
  return !tooFarBehind(s, raft.lastIndex - applied);
}

function tooFarBehind(s: Store, entries: number): boolean {
  return entries >= s.options.config.raft.leaderTransferMaxLogLag;
}

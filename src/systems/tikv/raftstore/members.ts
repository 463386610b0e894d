import { assert } from '../../../base/assert.ts';
import { appendedTo } from '../../../base/lists.ts';
import type { PeerId } from '../../../model/ids.ts';
import type { Peer as RegionPeer, PeerRole, Region } from '../../../model/region.ts';
import { isInJointConsensus, peerOnStore, staysVoter } from '../../../model/region.ts';
import type { OperatorStepFailure } from '../../../model/words/operators.ts';
import type { AnyConfChange, ConfChangeType } from '../../../raft/index.ts';
import { toConfState } from '../../../raft/index.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import { changePeersCommand } from './command.ts';
import type { ChangePeersCommand, PeerChange } from './command.ts';
import { destroyPeer } from './destroy.ts';
import { announceRegion } from './metadata.ts';
import { failOperator, heartbeatPd, lagging } from './pd-reports.ts';
import type { Peer } from './peer.ts';
import { unsafeChange } from './member-safety.ts';
import { confStateOf } from './peer-storage.ts';
import { markLease } from './propose.ts';
import type { MemberStep, Store } from './state.ts';
import { commitEagerly } from './urgent.ts';

/**
 * Membership changes of a Region, one at a time. Changing several voters needs joint consensus, in which every decision takes a
 * majority of both the old and the new voters:
 *
 *     add:     (none) ──add-learner──▶ learner ──promote, once it has caught up──▶ voter
 *     replace: voter A, learner B ──enter-joint──▶ A demoting, B incoming ──leave-joint──▶ A learner, B voter
 *     remove:  learner ──remove──▶ gone, its peer is destroyed and its id is never used again
 */

/* ---- before propose ------------------------------------------------------------------------------------------------ */

export function tryPendingConfChanges(s: Store, ctx: ActorContext): void {
  for (const [region, pending] of s.pendingConfChanges) {
    const peer = s.peers.get(region);
    if (peer === undefined || !peer.isLeader || peer.region.epoch.confVer !== pending.epoch.confVer) {
      s.pendingConfChanges.delete(region);
      continue;
    }
    const command = commandOfStep(peer.region, pending.step);
    const invalidReason = refusal(peer, command);
    const waitReason = invalidReason ?? obstacleNow(s, peer, command);
    const refused = invalidReason ?? (waitReason === null ? unsafe(s, peer, command, ctx) : null);
    const obstacle = refused ?? waitReason;
    if (obstacle === null && proposeChange(s, peer, command, ctx)) {
      s.pendingConfChanges.delete(region);
    } else if (refused !== null || ctx.monotonicUs() >= pending.untilUs) {
      s.pendingConfChanges.delete(region);
      failOperator(s, pending.operator, region, obstacle ?? ['cancel.proposal-dropped'], ctx);
    }
  }
}

function commandOfStep(region: Region, step: MemberStep): ChangePeersCommand {
  switch (step.type) {
    case 'change-peer': {
      const { change, store } = step;
      const peer = step.peer !== 0 ? step.peer : (peerOnStore(region, store)?.id ?? 0);
      return changePeersCommand(region.epoch, 'simple', [{ change, peer, store }]);
    }
    case 'enter-joint': {
      const changes = [
        ...step.promote.map((p): PeerChange => ({ change: 'promote', ...p })),
        ...step.demote.map((p): PeerChange => ({ change: 'demote', ...p })),
      ];
      // A single change needs no joint state (TiKV `ChangePeerI::kind`).
      return changePeersCommand(region.epoch, changes.length === 1 ? 'simple' : 'enter-joint', changes);
    }
    case 'leave-joint':
      return changePeersCommand(region.epoch, 'leave-joint', []);
  }
}

/** Returns the reason why the change is invalid for the Region in its current state, or null. */
function refusal(peer: Peer, command: ChangePeersCommand): OperatorStepFailure | null {
  const { region } = peer;
  if (peer.mergeState !== null) return ['cancel.merging'];
  if (isInJointConsensus(region) !== (command.mode === 'leave-joint'))
    return [isInJointConsensus(region) ? 'cancel.joint-state' : 'cancel.no-joint-state'];
  if (command.mode === 'leave-joint')
    return peer.peerById(peer.id)?.role === 'demoting' ? ['cancel.leader-demoted'] : null;
  for (const { change, peer: id, store } of command.changes) {
    const member = peer.peerById(id);
    if (change === 'add-learner') {
      if (peerOnStore(region, store) !== null) return ['cancel.peer-exists', store];
      continue;
    }
    if (member === null) return ['cancel.no-peer', id];
    if (change === 'remove' && id === peer.id) return ['cancel.leader-removed'];
    if (change === 'promote' && member.role !== 'learner') return ['cancel.already-voter', id];
    if (change === 'demote' && member.role !== 'voter') return ['cancel.no-voter', id];
  }
  const regionAfter = changedRegion(region, command);
  return regionAfter.peers.some(staysVoter) ? null : ['cancel.no-voter-left'];
}

function unsafe(
  s: Store,
  peer: Peer,
  command: ChangePeersCommand,
  ctx: ActorContext,
): OperatorStepFailure | null {
  return command.mode === 'leave-joint'
    ? null
    : unsafeChange(s, peer, changedRegion(peer.region, command), ctx);
}

/** Returns the reason why the change must wait, or null. */
function obstacleNow(s: Store, peer: Peer, command: ChangePeersCommand): OperatorStepFailure | null {
  if (peer.raft.leadTransferee !== 0) return ['cancel.transferring'];
  if (peer.raft.confChangePending || peer.raft.isForced) return ['cancel.peers-changing'];
  if (s.pendingMerges.has(peer.region.id)) return ['cancel.merging'];
  const laggingPromotion = command.changes.find((c) => c.change === 'promote' && lagging(s, peer, c.peer));
  return laggingPromotion === undefined ? null : ['cancel.not-caught-up', laggingPromotion.peer];
}

export function proposeChange(s: Store, peer: Peer, command: ChangePeersCommand, ctx: ActorContext): boolean {
  if (peer.raft.proposeConfChange(confChangeOf(command)) !== 'ok') return false;
  markLease(peer, peer.raft.lastIndex, ctx);
  commitEagerly(peer);
  s.touch(peer, ctx);
  return true;
}

const RAFT_CHANGE: Readonly<Record<PeerChange['change'], ConfChangeType>> = {
  'add-learner': 'add-learner-node',
  promote: 'add-node',
  demote: 'add-learner-node',
  remove: 'remove-node',
};

/** Converts a command to a Raft configuration change. Raft never leaves the joint state automatically: PD requests that, as in TiKV. */
function confChangeOf(command: ChangePeersCommand): AnyConfChange {
  return {
    v: 2,
    transition: command.mode === 'enter-joint' ? 'joint-explicit' : 'auto',
    changes: command.changes.map(({ change, peer }) => ({ type: RAFT_CHANGE[change], nodeId: peer })),
    context: command,
  };
}

/* ---- at apply ---------------------------------------------------------------------------------------------------------- */

/** Returns the Region after the change. Its confVer increases by the number of changed peers. */
function changedRegion(region: Region, command: ChangePeersCommand): Region {
  const { confVer, version } = region.epoch;
  let peers = region.peers;
  let changeCount = command.changes.length;
  const setRole = (id: PeerId, role: PeerRole): RegionPeer[] =>
    peers.map((peer) => (peer.id === id ? { ...peer, role } : peer));
  if (command.mode === 'leave-joint') {
    changeCount = peers.filter((peer) => peer.role === 'incoming' || peer.role === 'demoting').length;
    peers = peers.map((peer) => {
      if (peer.role === 'incoming') return { ...peer, role: 'voter' };
      return peer.role === 'demoting' ? { ...peer, role: 'learner' } : peer;
    });
  }
  const joint = command.mode === 'enter-joint';
  for (const { change, peer: id, store } of command.changes) {
    if (change === 'add-learner') peers = [...peers, { id, storeId: store, role: 'learner' }];
    else if (change === 'remove') peers = peers.filter((peer) => peer.id !== id);
    else if (change === 'promote') peers = setRole(id, joint ? 'incoming' : 'voter');
    else peers = setRole(id, joint ? 'demoting' : 'learner');
  }
  return { ...region, peers, epoch: { confVer: confVer + changeCount, version } };
}

export function applyChangePeers(
  s: Store,
  peer: Peer,
  command: ChangePeersCommand,
  index: number,
  ctx: ActorContext,
): void {
  const regionBefore = peer.region;
  peer.region = changedRegion(regionBefore, command);
  const state = confStateOf(peer.region);
  // If a newer snapshot is being written to disk, Raft has already adopted that snapshot's membership.
  if (peer.raft.restoringTo <= index) {
    peer.raft.applyConfChange(confChangeOf(command));
    const inForce = toConfState(peer.raft.config);
    assert(JSON.stringify(inForce) === JSON.stringify(state), 'metadata and raft disagree on the members');
  }
  peer.storage.setConfState(state);
  ctx.sometimes('raft.joint-state-entered', peer.isLeader && command.mode === 'enter-joint', peer.region.id);
  const removedPeers = regionBefore.peers.filter((old) => peer.peerById(old.id) === null);
  for (const { id, storeId } of removedPeers) peer.removed = appendedTo(peer.removed, { id, store: storeId });
  announceRegion(s, peer, 'conf-change', index, ctx);
  if (peer.peerById(peer.id) === null) {
    destroyPeer(s, peer, ['gone.no-member'], ctx, 'removed');
    return;
  }
  heartbeatPd(s, peer, ctx);
}

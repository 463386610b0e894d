import type { PdMessage, ValidatePeer, ValidatePeerResponse } from '../../pd/msg.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { CheckStalePeer } from '../msg.ts';
import { destroyPeer, hasUnappliedMerge } from './destroy.ts';
import { ANY_PEER, sendGc, wasRemovedBeforeMerge } from './gc-peers.ts';
import { checkSilentLeader, wake } from './hibernate.ts';
import type { Peer } from './peer.ts';
import type { Store } from './state.ts';

/**
 * Checks whether a peer without a leader was removed, or its Region merged away, while it was unreachable
 * (raftstore.abnormal-leader-missing-duration, max-leader-missing-duration):
 *
 *     led ──leader lost──▶ missing ──abnormal…──▶ asks the other stores ──max…──▶ asks PD
 *      ▲                      │                         │                            │
 *      └──── a leader ────────┘          proven removed: destroyed        not a member: destroyed
 */
export function checkStale(s: Store, peer: Peer, ctx: ActorContext): void {
  const { abnormalLeaderMissingUs, maxLeaderMissingUs } = s.options.config.store;
  checkSilentLeader(s, peer);
  if (hasLeader(peer)) {
    peer.leaderMissingUs = null;
    return;
  }
  const nowUs = ctx.monotonicUs();
  peer.leaderMissingUs ??= nowUs;
  const missingUs = nowUs - peer.leaderMissingUs;
  // A learner still names its silent leader, so it waits for the longer `maxLeaderMissingUs`, as in TiKV (`check_stale_state`).
  if (missingUs < (peer.raft.lead === 0 ? abnormalLeaderMissingUs : maxLeaderMissingUs)) return;
  if (peer.asleep) wake(peer);
  askOthers(s, peer, ctx);
  if (missingUs < maxLeaderMissingUs) return;
  const request: ValidatePeer = {
    kind: 'pd.validate-peer',
    bytes: 48,
    region: peer.region.id,
    peer: peer.id,
  };
  s.sendPd(request satisfies PdMessage, ctx);
}

/**
 * True if the peer is the leader or was recently contacted by one. The elapsed ticks are checked too, because a learner never campaigns,
 * and so keeps a silent leader in `raft.lead`.
 */
function hasLeader({ raft, isLeader }: Peer): boolean {
  return isLeader || (raft.lead !== 0 && raft.electionElapsed < raft.randomizedElectionTimeout);
}

function askOthers(s: Store, peer: Peer, ctx: ActorContext): void {
  const target = peer.mergeState?.target.id ?? 0;
  for (const other of peer.region.peers) {
    if (other.storeId === s.storeId) continue;
    const request: CheckStalePeer = {
      kind: 'raft.check-stale-peer',
      bytes: 48,
      region: peer.region.id,
      peer: peer.id,
      store: s.storeId,
      confVer: peer.region.epoch.confVer,
      // As long as the merge's target Region has a peer on this store, that peer will absorb this one, so no removal notice is needed.
      mergedElsewhere: target !== 0 && s.peers.get(target) === undefined,
    };
    ctx.send(s.processOf(other.storeId), request);
  }
}

/** Handles another store's stale-peer check. Replies only if the peer is known to be removed, or its Region merged. */
export function onCheckStalePeer(s: Store, message: CheckStalePeer, ctx: ActorContext): void {
  const { region, peer: id, store } = message;
  const peer = s.peers.get(region);
  const tombstone = s.tombstones.get(region);
  if (peer === undefined) {
    if (tombstone?.merged === true && message.mergedElsewhere) sendGc(s, region, ANY_PEER, store, ctx);
    // The peer missed its own removal before the merge, so no target will ever absorb it.
    else if (wasRemovedBeforeMerge(s, region, id, message.confVer)) sendGc(s, region, id, store, ctx);
    // The peer missed the whole merge, so it does not know which target to wait for.
    else if (tombstone?.target !== undefined) sendGc(s, region, id, store, ctx, tombstone.target);
    return;
  }
  // `removed` lists the asking peer only if this peer has applied its removal. Peer ids only increase, so a newer peer on the asker's store
  // proves the removal too.
  const hasNewerPeer = peer.region.peers.some((p) => p.storeId === store && p.id > id);
  if (hasNewerPeer || peer.removed.some((gone) => gone.id === id)) sendGc(s, region, id, store, ctx);
}

/** Destroys the peer if PD's reply shows that it was removed. A Region unknown to PD proves nothing: it may be newer than PD's view. */
export function onPeerValidated(s: Store, message: ValidatePeerResponse, ctx: ActorContext): void {
  const { known } = message;
  const peer = s.peers.get(message.region);
  if (peer === undefined || peer.id !== message.peer || known === null || hasLeader(peer)) return;
  const member = known.peers.some((p) => p.id === peer.id);
  if (member || known.epoch.confVer <= peer.region.epoch.confVer || hasUnappliedMerge(s, peer)) return;
  destroyPeer(s, peer, ['gone.removed-says-pd'], ctx, 'removed');
}

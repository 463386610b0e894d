import { SHARED_EMPTY_LIST } from '../../../base/lists.ts';
import { rangesOverlap } from '../../../model/region.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { RaftBatch, RegionRaftMessage } from '../msg.ts';
import { noteRepeatedAnswer } from './answers.ts';
import { answerCandidate, asksForVote, countVote, noteVote } from './ballots.ts';
import { destroyPeer, hasUnappliedMerge } from './destroy.ts';
import { votesTooEarly } from './early-votes.ts';
import { fromRemoved, isPastMerge, sendGc, wasRemovedBeforeMerge } from './gc-peers.ts';
import { onLeaderMessage, wake } from './hibernate.ts';
import { Peer } from './peer.ts';
import { makePeerStorage } from './peer-storage.ts';
import { recordResolvedTs } from './region-max-ts.ts';
import { learnTargets } from './relaying.ts';
import { admitSnapshot } from './snapshot.ts';
import { isHeldByReceiveQueue } from './snapshot-intake.ts';
import type { Store } from './state.ts';

/** Handles a batch of Raft messages for many Regions. */
export function onRaftBatch(s: Store, batch: RaftBatch, ctx: ActorContext): void {
  if (batch.promised !== undefined) recordResolvedTs(s, batch.promised);
  for (const item of batch.items) if (!isHeldByReceiveQueue(s, item, ctx)) onRaftMessage(s, item, ctx);
}

export function onRaftMessage(s: Store, item: RegionRaftMessage, ctx: ActorContext): void {
  if (s.failedStores.length > 0 && s.failedStores.includes(item.fromStore)) return;
  const { message } = item;
  const peer = isTombstoned(s, item) ? null : receiverOf(s, item, ctx);
  if (peer === null || peer.id !== item.toPeer) {
    answerWithoutReplica(s, item, ctx);
    return;
  }
  if (fromRemoved(peer, item)) {
    ctx.sometimes('raft.message-from-removed-peer', true, item.region);
    answerCandidate(s, item, 'epoch', 0, ctx);
    sendGc(s, item.region, item.fromPeer, item.fromStore, ctx);
    return;
  }
  if (s.options.config.raft.hibernate) wakeOnMessage(peer, item, ctx);
  // Remember the store of an unknown sender, so that the peer can still reply to it (TiKV's peer cache).
  if (peer.peerById(item.fromPeer) === null)
    (peer.peerCache ??= new Map()).set(item.fromPeer, item.fromStore);
  if (item.targets !== undefined) learnTargets(peer, item, item.targets);
  if (votesTooEarly(s, message, ctx)) {
    ctx.sometimes('raft.vote-refused-after-restart', true, item.region);
    answerCandidate(s, item, 'vote-ban', 0, ctx);
    return;
  }
  recordQuorumRounds(s, peer, item, ctx);
  if (message.type === 'MsgSnap' && refusesSnapshot(s, peer, item, ctx)) return;
  if (message.type === 'MsgHeartbeatResp') peer.peerHeartbeatsUs?.set(item.fromPeer, ctx.monotonicUs());
  step(s, peer, item, ctx);
  // This peer need not campaign for the Regions split off from it: its current leader will do so once it has applied the split.
  if (peer.uncampaignedChildren.length > 0 && peer.raft.role === 'follower' && peer.raft.lead !== 0)
    peer.uncampaignedChildren = SHARED_EMPTY_LIST;
  s.touch(peer, ctx);
}

function answerWithoutReplica(s: Store, item: RegionRaftMessage, ctx: ActorContext): void {
  // Record a refusal, unless the request is kept for a Region that a split has yet to create here: that one is answered after the split.
  if (s.pendingMessages.get(item.region) !== item) answerCandidate(s, item, 'no-replica', 0, ctx);
  if (asksForVote(item.message) && wasRemovedBeforeMerge(s, item.region, item.fromPeer, item.epoch.confVer))
    sendGc(s, item.region, item.fromPeer, item.fromStore, ctx);
}

/** Passes a message to Raft. The replica-read service, if the store has one, may first change or withhold a read index message. */
function step(
  { replicaReads }: Store,
  peer: Peer,
  { message, fromStore }: RegionRaftMessage,
  ctx: ActorContext,
): void {
  const isOfRead = message.type === 'MsgReadIndex' || message.type === 'MsgReadIndexResp';
  const messageToStep =
    isOfRead && replicaReads !== null ? replicaReads.onReadIndex(peer, message, fromStore, ctx) : message;
  if (messageToStep !== null) peer.raft.step(messageToStep);
}

/**
 * True if {@link onRaftMessage} would not pass the message to Raft because the sender or receiver is the wrong replica. Has no side
 * effects.
 */
export function dropsRaftMessage(s: Store, item: RegionRaftMessage): boolean {
  if (isTombstoned(s, item) || s.failedStores.includes(item.fromStore)) return true;
  const peer = s.peers.get(item.region);
  if (peer === undefined) return awaitsSplit(s, item);
  if (peer.id < item.toPeer) return hasUnappliedMerge(s, peer);
  return peer.id > item.toPeer || fromRemoved(peer, item);
}

/** Records the message's effect on elections and read index rounds for display, before Raft handles it. */
function recordQuorumRounds(s: Store, peer: Peer, item: RegionRaftMessage, ctx: ActorContext): void {
  const { message } = item;
  if (asksForVote(message)) noteVote(s, peer, item, ctx);
  else if (message.term < peer.raft.term) refuseRead(s, peer, item, ctx);
  countVote(peer, message, ctx);
}

/** Records the refusal of a deposed leader's read index request, which is a heartbeat with a context. */
function refuseRead(
  s: Store,
  peer: Peer,
  { region, fromStore, message }: RegionRaftMessage,
  ctx: ActorContext,
): void {
  if (message.type !== 'MsgHeartbeat' || message.context === '') return;
  noteRepeatedAnswer(
    s,
    { what: 'read', region, asker: fromStore, term: message.term },
    'term',
    peer.raft.term,
    ctx,
  );
}

/** Updates hibernation for a message: one from the leader resets a follower's missed ticks, and one about an election wakes the peer. */
function wakeOnMessage(
  peer: Peer,
  { message: { type }, fromPeer }: RegionRaftMessage,
  ctx: ActorContext,
): void {
  const vote = type === 'MsgVote' || type === 'MsgPreVote' || type === 'MsgTimeoutNow';
  ctx.sometimes('raft.vote-wakes-sleeping-peer', vote && peer.asleep, peer.region.id);
  if (!vote && fromPeer === peer.raft.lead) onLeaderMessage(peer);
  else if (vote || peer.asleep) wake(peer);
}

/** Runs `admitSnapshot` on the message's snapshot, and returns true if it is refused. Skips an outdated snapshot, which Raft ignores. */
function refusesSnapshot(s: Store, peer: Peer, item: RegionRaftMessage, ctx: ActorContext): boolean {
  const { snapshot } = item.message;
  return (
    snapshot !== null && snapshot.index > peer.raft.committed && !admitSnapshot(s, snapshot, item.region, ctx)
  );
}

function receiverOf(s: Store, item: RegionRaftMessage, ctx: ActorContext): Peer | null {
  const peer = s.peers.get(item.region);
  if (peer !== undefined && peer.id >= item.toPeer) return peer;
  if (peer !== undefined && hasUnappliedMerge(s, peer)) return null;
  // Peer ids only increase, so a message for a newer peer on this store proves that the older one was removed.
  ctx.sometimes('raft.peer-replaced-by-newer', peer !== undefined, item.region);
  if (peer !== undefined) destroyPeer(s, peer, ['gone.replaced'], ctx, 'removed');
  return s.peers.get(item.region) ?? createUninitialized(s, item);
}

/** True if the message is for a peer that was destroyed here, or for a Region that was merged away. */
function isTombstoned(s: Store, item: RegionRaftMessage): boolean {
  const tombstone = s.tombstones.get(item.region);
  return tombstone !== undefined && (tombstone.merged || item.toPeer <= tombstone.peer);
}

/**
 * Creates an uninitialized peer, to be filled by a snapshot, for a message to a Region that this store lacks. If another Region still holds
 * the range, a split has yet to be applied: the message is kept until then, and null is returned (real stores keep pending votes the same
 * way). A vote request creates a peer too (TiKV `is_initial_msg`). Otherwise a new Region could never elect a leader if most of its stores
 * lost the parent before they applied the split.
 */
function createUninitialized(s: Store, item: RegionRaftMessage): Peer | null {
  if (awaitsSplit(s, item)) {
    s.pendingMessages.set(item.region, item);
    return null;
  }
  const storage = makePeerStorage();
  const raft = s.makeRaft(item.region, item.toPeer, storage, 0);
  const region = {
    id: item.region,
    startKey: item.startKey,
    endKey: item.endKey,
    epoch: { confVer: 0, version: 0 },
    peers: [],
  };
  const peer = new Peer(region, item.toPeer, storage, raft, 0, 0);
  s.peers.set(item.region, peer);
  return peer;
}

function awaitsSplit(s: Store, item: RegionRaftMessage): boolean {
  if (item.message.type === 'MsgSnap') return false;
  for (const peer of s.peers.values()) {
    if (!peer.initialized || !rangesOverlap(peer.region, item)) continue;
    if (!isPastMerge(peer, { id: item.region, epoch: item.epoch })) return true;
  }
  return false;
}

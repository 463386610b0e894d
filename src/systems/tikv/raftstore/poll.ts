import { SHARED_EMPTY_LIST, appendedTo, sliceOrSharedEmpty } from '../../../base/lists.ts';
import { leadersNeedReplicaZones } from '../../../model/config.ts';
import type { StoreId } from '../../../model/ids.ts';
import { TS_ZERO } from '../../../model/ts.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { Entry, Message as RaftMessage, Ready } from '../../../raft/index.ts';
import { APPEND_THREAD, APPLY_THREAD, entriesSize } from '../../../raft/index.ts';
import type { RaftBatch, RegionRaftMessage } from '../msg.ts';
import { closeBallot, countVote, openBallot } from './ballots.ts';
import { digestOf, kindOf } from './command.ts';
import { wake } from './hibernate.ts';
import { loseLocks } from './memory-locks.ts';
import { traceForced } from './metadata.ts';
import { heartbeatPd } from './pd-reports.ts';
import type { Peer } from './peer.ts';
import { proposeWrites } from './propose.ts';
import { committedUnapplied, failReads, onReadStates } from './reads.ts';
import { maxTsFromLog } from './region-max-ts.ts';
import { onSending, readLog, assignZones } from './relaying.ts';
import { makeWantedSnapshot, onSnapshotSent } from './snapshot.ts';
import { snapshotUs } from './snapshot-intake.ts';
import type { ApplyWork, RaftWrite, SnapshotWork, Store, WriteBatch } from './state.ts';
import { onBecomeLeader, onCampaign } from './sync.ts';
import { commitLazily } from './urgent.ts';

/**
 * Runs one iteration of the raftstore loop. Each peer with work proposes its queued writes and handles its Ready. Then messages are sent in
 * one batch per store, and the disk gets one write for all peers.
 */
export function poll(s: Store, ctx: ActorContext): void {
  while (s.dirty.length > 0) {
    const regions = s.dirty;
    s.dirty = SHARED_EMPTY_LIST;
    for (const region of regions) {
      const peer = s.peers.get(region);
      if (peer === undefined) continue;
      peer.dirty = false;
      pollPeer(s, peer, ctx);
    }
  }
  flushOutbox(s, ctx);
  startWrite(s, ctx);
}

function pollPeer(s: Store, peer: Peer, ctx: ActorContext): void {
  if (peer.writes.length + peer.reads.length > 0) wake(peer);
  if (leadersNeedReplicaZones(s.options.config)) assignZones(s, peer);
  if (peer.writes.length > 0) proposeWrites(s, peer, ctx);
  if (peer.storage.takeSnapshotWanted() && makeWantedSnapshot(s, peer)) peer.raft.snapshotMade();
  if (peer.raft.hasReady()) onReady(s, peer, peer.raft.ready(), ctx);
  if (s.options.config.replication.mode !== 'leader') readLog(s, peer, ctx);
}

function onReady(s: Store, peer: Peer, ready: Ready, ctx: ActorContext): void {
  if (ready.softState !== null || ready.hardState !== null) onStateChanged(s, peer, ctx);
  if (peer.role === 'candidate' || peer.role === 'pre-candidate') openBallot(peer, ready.messages, ctx);
  if (ready.entries.length > 0) {
    if (peer.isLeader) s.meter.entries += ready.entries.length;
    traceAppended(s, peer, ready, ctx);
    maxTsFromLog(s, peer, ready.entries);
  }
  // A snapshot's commit index is traced when it is installed. Entries in the same Ready may be committed beyond it.
  if (ready.snapshot !== null) {
    peer.committed = Math.max(peer.committed, ready.snapshot.index);
    peer.applyDueUs = ctx.monotonicUs();
  }
  onCommitAdvanced(s, peer, ctx);
  ctx.sometimes('raft.snapshot-before-disk', ready.snapshot !== null, peer.region.id);
  for (const message of ready.messages) {
    if (message.to === APPEND_THREAD) queueWrite(s, peer, message);
    else if (message.to === APPLY_THREAD) queueApply(s, peer, message, ctx);
    else sendRaftMessage(s, peer, message, ctx);
  }
  if (ready.readStates.length > 0) onReadStates(s, peer, ready.readStates, ctx);
}

function onVoteChanged(s: Store, peer: Peer, ctx: ActorContext): void {
  const { raft } = peer;
  const vote = raft.hardState().vote;
  if (vote !== 0 && (vote !== peer.vote || raft.term !== peer.term)) {
    ctx.trace({
      kind: 'raft.voted',
      region: peer.region.id,
      store: s.storeId,
      term: raft.term,
      candidate: vote,
      candidateStore: peer.storeOf(vote),
    });
  }
  peer.vote = vote;
}

function onStepDown(s: Store, peer: Peer, ctx: ActorContext): void {
  ctx.sometimes('raft.leader-deposed-with-reads', peer.reads.length > 0, peer.region.id);
  ctx.sometimes('raft.leader-deposed-with-proposals', peer.proposals.length > 0, peer.region.id);
  peer.pendingRangeChanges = SHARED_EMPTY_LIST;
  peer.leaseUntilUs = 0;
  peer.leaseSuspect = false;
  peer.leaseProposals = SHARED_EMPTY_LIST;
  s.pendingMerges.delete(peer.region.id);
  s.pendingConfChanges.delete(peer.region.id);
  peer.transfer = null;
  peer.locksLoggedUntil = 0;
  peer.renewal = null;
  peer.reportedPending = SHARED_EMPTY_LIST;
  failReads(s, peer, ctx);
}

/** Reports a change of role, term, vote or leader to the trace, PD and the observers. */
function onStateChanged(s: Store, peer: Peer, ctx: ActorContext): void {
  const { raft } = peer;
  onVoteChanged(s, peer, ctx);
  if (raft.role === peer.role && raft.term === peer.term && raft.lead === peer.lead) return;
  const wasLeader = peer.isLeader;
  const roleChanged = raft.role !== peer.role;
  peer.role = raft.role;
  peer.term = raft.term;
  peer.lead = raft.lead;
  closeBallot(peer, ctx);
  if (peer.isLeader && !wasLeader && raft.isForced) traceForced(s, peer, ctx);
  ctx.trace({
    kind: 'raft.role-changed',
    region: peer.region.id,
    store: s.storeId,
    peer: peer.id,
    term: raft.term,
    role: raft.role,
    lead: raft.lead,
    leadStore: peer.storeOf(raft.lead),
  });
  // A Region created by a split holds in-memory locks before it has a leader, and keeps them during its first election.
  if (!peer.isLeader && (wasLeader || raft.lead !== 0)) loseLocks(s, peer, ctx);
  if (raft.role === 'candidate') onCampaign(s, peer, ctx);
  if (peer.isLeader && !wasLeader) onBecomeLeader(s, peer, ctx);
  if (!peer.isLeader && wasLeader) onStepDown(s, peer, ctx);
  if (roleChanged || raft.role === 'follower') {
    for (const observer of s.observers)
      observer.onRoleChanged(peer.region.id, raft.role, peer.leaderStore, ctx);
  }
  if (peer.isLeader && !wasLeader) heartbeatPd(s, peer, ctx);
}

function traceAppended(s: Store, peer: Peer, ready: Ready, ctx: ActorContext): void {
  const { entries } = ready;
  ctx.trace({
    kind: 'raft.appended',
    region: peer.region.id,
    store: s.storeId,
    from: entries[0]?.index ?? 0,
    terms: entries.map((entry) => entry.term),
    digests: entries.map(digestOf),
    kinds: entries.map(kindOf),
  });
}

function onCommitAdvanced(s: Store, peer: Peer, ctx: ActorContext): void {
  const { raft } = peer;
  if (raft.committed <= peer.committed) return;
  if (peer.committed <= peer.appliedIndex) peer.applyDueUs = ctx.monotonicUs();
  peer.committed = raft.committed;
  ctx.trace({
    kind: 'raft.committed',
    region: peer.region.id,
    store: s.storeId,
    index: raft.committed,
    term: Math.max(0, raft.termAt(raft.committed)),
  });
  renewLease(s, peer);
}

/** Renews the lease on a commit. A quorum has acknowledged the committed entries, so the lease counts from when they were proposed. */
function renewLease(s: Store, peer: Peer): void {
  if (!peer.isLeader || !peer.raft.committedInTerm()) return;
  const isBlocked = committedUnapplied(peer, 'split') || peer.raft.isForced || peer.raft.leadTransferee !== 0;
  let settledCount = 0;
  for (const leaseProposal of peer.leaseProposals) {
    if (leaseProposal.index > peer.committed) break;
    const leaseUntilUs = leaseProposal.atUs + s.options.config.raft.leaderLeaseUs;
    if (leaseUntilUs > peer.leaseUntilUs && !isBlocked) peer.leaseUntilUs = leaseUntilUs;
    settledCount++;
  }
  if (settledCount === 0) return;
  peer.leaseProposals = sliceOrSharedEmpty(peer.leaseProposals, settledCount);
  if (!isBlocked) peer.leaseSuspect = false;
}

/* ---- outgoing raft messages ------------------------------------------------------------------------------ */

function sendRaftMessage(s: Store, peer: Peer, message: RaftMessage, ctx: ActorContext): void {
  const to = peer.storeOf(message.to);
  if (to === 0) return;
  if (message.type === 'MsgTimeoutNow') {
    // The transfer target may win its election at once, regardless of leases, so this leader's lease must end first.
    peer.leaseUntilUs = 0;
    peer.leaseSuspect = true;
    peer.leaseProposals = SHARED_EMPTY_LIST;
    peer.renewal = null;
    ctx.trace({ kind: 'raft.transfer-started', region: peer.region.id, store: s.storeId, to });
  }
  if (message.type === 'MsgSnap' && message.snapshot !== null) {
    peer.lastSnapshotSent = message.snapshot.index;
    ctx.trace({
      kind: 'raft.snapshot-sent',
      region: peer.region.id,
      store: s.storeId,
      to,
      index: message.snapshot.index,
      term: message.snapshot.term,
      bytes: message.snapshot.data?.bytes ?? 0,
    });
  }
  const { region } = peer;
  // A message that a follower forwards for the leader keeps the leader as its sender, so that the receiver replies to the leader.
  const isRelayed = message.from !== peer.id;
  const fromStore = isRelayed ? peer.storeOf(message.from) : s.storeId;
  if (fromStore === 0) return;
  if (isRelayed) peer.relayedUs = ctx.monotonicUs();
  if (s.options.config.replication.mode !== 'leader') onSending(s, peer, message, fromStore, to, ctx);
  const item: RegionRaftMessage = {
    region: region.id,
    fromPeer: message.from,
    fromStore,
    toPeer: message.to,
    epoch: region.epoch,
    startKey: region.startKey,
    endKey: region.endKey,
    message,
    targets:
      message.type === 'MsgBroadcast' ? message.responses.map((head) => peer.storeOf(head.to)) : undefined,
  };
  const bytes = message.snapshot?.data?.bytes ?? 0;
  if (message.type === 'MsgSnap')
    peer.noteSnapshot(message.to, { term: message.term, sentUs: bytes > 0 ? null : ctx.monotonicUs() });
  if (message.type === 'MsgSnap' && bytes > 0) {
    // Snapshots are read and sent one at a time at a limited rate, so that they do not starve other traffic.
    const work: SnapshotWork = { kind: 'snapshot', to, item };
    ctx.enqueue('snapshot', work, snapshotUs(s, bytes), peer.tag);
  } else toOutbox(s, to, item);
}

function toOutbox(s: Store, to: StoreId, item: RegionRaftMessage): void {
  s.hasOutgoing = true;
  s.outbox.set(to, appendedTo(s.outbox.get(to) ?? SHARED_EMPTY_LIST, item));
}

/** Sends a snapshot once it has been read from the engine. */
export function onSnapshotRead(s: Store, work: SnapshotWork, ctx: ActorContext): void {
  onSnapshotSent(s, work.item, ctx);
  toOutbox(s, work.to, work.item);
  flushOutbox(s, ctx);
}

function flushOutbox(s: Store, ctx: ActorContext): void {
  if (!s.hasOutgoing) return;
  s.hasOutgoing = false;
  for (const [store, items] of s.outbox) {
    if (items.length === 0) continue;
    const batch = batchOf(s, store, items);
    const { promised } = s.timestamps;
    ctx.send(s.processOf(store), promised === TS_ZERO ? batch : { ...batch, promised });
    s.outbox.set(store, SHARED_EMPTY_LIST);
  }
}

function batchOf(s: Store, to: StoreId, items: readonly RegionRaftMessage[]): RaftBatch {
  const traffic = s.meter.to(to);
  const payloadBefore = traffic.payload;
  let bytes = 0;
  for (const { message } of items) bytes += traffic.count(message);
  return { kind: 'raft.batch', bytes, payloadBytes: traffic.payload - payloadBefore, items };
}

/* ---- the disk ---------------------------------------------------------------------------------------------- */

function queueWrite(s: Store, peer: Peer, message: RaftMessage): void {
  s.writeQueue = appendedTo(s.writeQueue, {
    region: peer.region.id,
    peer: peer.id,
    entries: message.entries,
    term: message.term,
    vote: message.vote,
    commit: message.commit,
    hasHardState: message.term !== 0,
    snapshot: message.snapshot,
    responses: message.responses,
  });
}

/** Starts an fsync unless one is running. Writes that are queued meanwhile go into the next fsync. */
function startWrite(s: Store, ctx: ActorContext): void {
  if (s.writing || s.writeQueue.length === 0) return;
  const writes = s.writeQueue;
  s.writeQueue = SHARED_EMPTY_LIST;
  s.writing = true;
  s.slowScore.onWrite(ctx.monotonicUs());
  const batch: WriteBatch = { kind: 'raft-log', writes };
  ctx.write(
    batch,
    writes.reduce((sum, write) => sum + writeBytes(write), 0),
  );
}

function writeBytes(write: RaftWrite): number {
  let bytes = 32 + (write.snapshot?.data?.bytes ?? 0);
  for (const entry of write.entries) bytes += 16 + (entry.data?.bytes ?? 0);
  return bytes;
}

/** Completes an fsync: updates each peer's Raft storage, then delivers the responses that waited for persistence. */
export function onWritten(
  s: Store,
  batch: WriteBatch,
  applySnapshot: SnapshotInstaller,
  ctx: ActorContext,
): void {
  s.writing = false;
  s.slowScore.onWritten(ctx.monotonicUs());
  for (const write of batch.writes) {
    const peer = s.peers.get(write.region);
    if (peer === undefined || peer.id !== write.peer) continue;
    const { storage } = peer;
    if (write.snapshot !== null) applySnapshot(s, peer, write.snapshot, ctx);
    if (write.entries.length > 0) {
      ctx.sometimes(
        'raft.log-suffix-replaced',
        (write.entries[0] as Entry).index <= storage.lastIndex(),
        write.region,
      );
      storage.append(write.entries);
      peer.persisted = storage.lastIndex();
      ctx.trace({
        kind: 'raft.persisted',
        region: write.region,
        store: s.storeId,
        index: peer.persisted,
        term: storage.termAt(peer.persisted),
      });
    }
    if (write.hasHardState)
      storage.setHardState({ term: write.term, vote: write.vote, commit: write.commit });
    deliver(s, peer, write.responses, ctx);
    s.markDirty(peer);
  }
}

export type SnapshotInstaller = (
  s: Store,
  peer: Peer,
  snapshot: NonNullable<RaftWrite['snapshot']>,
  ctx: ActorContext,
) => void;

/** Delivers responses that waited for storage. Those to the peer itself go to its Raft node, and the others to the outbox. */
export function deliver(s: Store, peer: Peer, responses: readonly RaftMessage[], ctx: ActorContext): void {
  for (const response of responses) {
    if (response.to === peer.id) {
      countVote(peer, response, ctx);
      peer.raft.step(response);
    } else sendRaftMessage(s, peer, response, ctx);
  }
}

/* ---- the apply lane ------------------------------------------------------------------------------------------ */

function queueApply(s: Store, peer: Peer, message: RaftMessage, ctx: ActorContext): void {
  const { applyBatchUs, applyEntryUs, observeEntryUs } = s.options.config.store;
  s.applyQueued += message.entries.length;
  if ((message.entries.at(-1)?.index ?? 0) < peer.raft.committed)
    ctx.reaches('raft.apply-bytes', entriesSize(message.entries), peer.region.id);
  commitLazily(peer, message.entries);
  const work: ApplyWork = {
    kind: 'apply',
    region: peer.region.id,
    peer: peer.id,
    entries: message.entries,
    responses: message.responses,
  };
  const entryUs = applyEntryUs + (peer.observeId === 0 ? 0 : observeEntryUs);
  const costUs = applyBatchUs + message.entries.length * entryUs;
  ctx.enqueue('apply', work, costUs, peer.tag);
}

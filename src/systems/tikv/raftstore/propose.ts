import { SHARED_EMPTY_LIST, appendedTo } from '../../../base/lists.ts';
import type { RegionId } from '../../../model/ids.ts';
import { encodeTsSuffix } from '../../../model/key.ts';
import type { Ts } from '../../../model/ts.ts';
import { TS_ZERO } from '../../../model/ts.ts';
import type { BusyReason } from '../../../model/words/clients.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import { answerWrite, epochNotMatch, notLeader } from '../errors.ts';
import type { KeyGuard } from '../locks.ts';
import type { RegionError } from '../msg.ts';
import { writeCommand } from './command.ts';
import type { Command, PendingWrite, ProposalWork } from './command.ts';
import type { Peer } from './peer.ts';
import { unappliedRangeChanges } from './reads.ts';
import type { Store } from './state.ts';
import { traceTxn } from './trace-txn.ts';
import { persistFirst } from './unpersisted.ts';
import { commitEagerly } from './urgent.ts';

/** Queues a write that the storage layer's worker has finished, to be proposed at the next poll. */
export function onStorageWork(s: Store, work: ProposalWork, ctx: ActorContext): void {
  const peer = s.peers.get(work.region);
  if (peer === undefined || peer.id !== work.peer) {
    failWrite(s, work.region, work.write, { type: 'RegionNotFound', region: work.region }, ctx);
    return;
  }
  peer.writes = appendedTo(peer.writes, work.write);
  s.touch(peer, ctx);
}

/**
 * Proposes the queued writes (docs/protocols/raw-writes.md#steps-of-a-raw-write, S5). Rejects those whose leader, term or epoch has changed
 * since the storage layer queued them.
 */
export function proposeWrites(s: Store, peer: Peer, ctx: ActorContext): void {
  const { writes } = peer;
  peer.writes = SHARED_EMPTY_LIST;
  const acceptedWrites: PendingWrite[] = [];
  for (const write of writes) {
    const error = refusal(s, peer, write);
    if (error !== null) {
      ctx.sometimes('raft.epoch-changed-before-propose', error.type === 'EpochNotMatch', peer.region.id);
      failWrite(s, peer.region.id, write, error, ctx);
      continue;
    }
    const stampedWrite = s.stampsAtPropose ? stampAtPropose(s, peer, write, ctx) : write;
    if (stampedWrite !== null) acceptedWrites.push(stampedWrite);
  }
  if (acceptedWrites.length === 0) return;
  const first = peer.raft.lastIndex + 1;
  const result = peer.raft.proposeBatch(acceptedWrites.map((write) => write.command));
  if (result !== 'ok') {
    const error: RegionError =
      result === 'dropped-transferring' ? { type: 'ProposalDropped' } : notLeader(peer);
    ctx.sometimes('raft.proposal-during-transfer', result === 'dropped-transferring', peer.region.id);
    for (const write of acceptedWrites) failWrite(s, peer.region.id, write, error, ctx);
    return;
  }
  const { term } = peer.raft;
  acceptedWrites.forEach((write, i) => {
    peer.proposals = appendedTo(peer.proposals, { index: first + i, term, write });
    traceProposed(s, peer, write, first + i, term, ctx);
    if (write.task !== undefined) s.txnServer?.onTaskProposed(write.task, peer, ctx);
    if (write.command.type !== 'txn') {
      s.proposedWrites++;
      s.preProposeUs += ctx.monotonicUs() - write.receivedUs;
    }
  });
  markLease(peer, first + acceptedWrites.length - 1, ctx);
}

/**
 * Assigns a write's timestamp in the raftstore, or returns null if it cannot. With hybrid clocks (generation `hlc`) it also takes a memory
 * lock, so that this store's resolved ts stays below the write until it is applied. A lock-free store takes no lock.
 */
function stampAtPropose(s: Store, peer: Peer, write: PendingWrite, ctx: ActorContext): PendingWrite | null {
  // A transaction already has its timestamps from PD.
  if (write.command.type === 'txn') return write;
  const { version, request, pairs } = write.command;
  const region = peer.region.id;
  // Check again that the leader's timestamps are synced, since the peer may have been re-elected after the storage layer checked that.
  if (s.rules.syncGate && !peer.sync.synced) {
    failWrite(s, region, write, { type: 'MaxTimestampNotSynced' }, ctx);
    return null;
  }
  const ts = s.timestamps.getTs();
  if (ts === null) {
    const work = { region, peer: peer.id, write };
    if (!s.timestamps.waitForBatch({ type: 'proposal', work }, write.attempts ?? 0, ctx))
      failWrite(s, region, write, { type: 'TsoBatchUsedUp', reason: ['busy.timestamps-used-up'] }, ctx);
    return null;
  }
  if (s.lockFree) ctx.trace({ kind: 'raw.stamped', store: s.storeId, region, request, ts, lockFree: true });
  else {
    const precedingTs = (ts - 1) as Ts;
    s.locks.lock(ts, { region, key: pairs[0]?.key ?? '', ts: precedingTs, sinceUs: ctx.monotonicUs() });
    ctx.trace({ kind: 'raw.locked', store: s.storeId, region, request, ts: precedingTs });
    ctx.trace({ kind: 'raw.stamped', store: s.storeId, region, request, ts });
  }
  const stampedPairs = pairs.map((pair) => ({ ...pair, storageKey: pair.storageKey + encodeTsSuffix(ts) }));
  return { ...write, command: writeCommand(version, request, ts, stampedPairs) };
}

/** Retries or fails a write that found the timestamp cache empty at its proposal, once the cache's renewal has ended. */
export function onProposalBatch(
  s: Store,
  work: ProposalWork,
  attempts: number,
  reason: BusyReason | null,
  ctx: ActorContext,
): void {
  if (reason === null) onStorageWork(s, { ...work, write: { ...work.write, attempts } }, ctx);
  else failWrite(s, work.region, work.write, { type: 'TsoBatchUsedUp', reason }, ctx);
}

/**
 * Yields the raw writes that a peer has proposed but not applied, each with the largest resolved ts that the write allows. If timestamps
 * are assigned at the proposal, the first write yielded has the smallest ts.
 */
export function* unappliedWrites({ proposals, region }: Peer): Generator<KeyGuard, undefined> {
  for (const { write } of proposals) {
    const { command, receivedUs: sinceUs } = write;
    if (command.type === 'write')
      yield { region: region.id, key: command.pairs[0]?.key ?? '', ts: (command.ts - 1) as Ts, sinceUs };
  }
}

/** Returns the error for a write that may no longer be proposed, or null. */
function refusal(s: Store, peer: Peer, write: PendingWrite): RegionError | null {
  if (peer.raft.role !== 'leader') return notLeader(peer);
  if (peer.raft.isForced) return { type: 'ProposalDropped' };
  if (s.rules.termCheck && peer.raft.term > write.term + 1) return { type: 'StaleCommand' };
  if (peer.region.epoch.version !== write.version) return epochNotMatch(peer);
  if (peer.mergeState !== null) return { type: 'ProposalInMergingMode', region: peer.region.id };
  return null;
}

export function failWrite(
  s: Store,
  region: RegionId,
  write: PendingWrite,
  error: RegionError,
  ctx: ActorContext,
): void {
  if (write.task !== undefined) {
    s.txnServer?.onTaskDone(write.task, error, ctx);
    return;
  }
  ctx.trace({
    kind: 'raw.refused',
    store: s.storeId,
    region,
    request: write.request,
    error: error.type,
  });
  dropGuard(s, region, write, ctx);
  if (write.atomic === 0) answerWrite(write, TS_ZERO, error, ctx);
  else s.atomicServer?.onWriteDone(write.atomic, TS_ZERO, error, ctx);
}

/** Releases the memory lock of a write that was applied or has failed, so that the resolved ts may advance past it. */
export function dropGuard(s: Store, region: RegionId, write: PendingWrite, ctx: ActorContext): void {
  if (!s.locks.unlock(write.command.ts)) return;
  ctx.trace({ kind: 'raw.unlocked', store: s.storeId, region, request: write.request, ts: write.command.ts });
}

function traceProposed(
  s: Store,
  peer: Peer,
  write: PendingWrite,
  index: number,
  term: number,
  ctx: ActorContext,
): void {
  const { command } = write;
  if (command.type === 'txn') {
    traceTxn(s, peer, command, index, term, ctx);
    return;
  }
  command.pairs.forEach((pair, i) => {
    ctx.trace({
      kind: 'raw.proposed',
      store: s.storeId,
      cluster: s.options.cluster,
      region: peer.region.id,
      index,
      term,
      version: command.version,
      key: pair.key,
      value: pair.value,
      ts: command.ts,
      request: command.request,
      sourceTs: write.sourceTs[i] ?? TS_ZERO,
      ...(pair.expireS === undefined ? {} : { expireS: pair.expireS }),
      waitedUs: ctx.monotonicUs() - write.receivedUs,
    });
  });
}

/** Records the time of a proposal. When its index commits, the lease is renewed from that time. */
export function markLease(peer: Peer, index: number, ctx: ActorContext): void {
  peer.leaseProposals = appendedTo(peer.leaseProposals, { index, atUs: ctx.monotonicUs() });
}

/** Proposes an admin command on the leader. Returns false if the proposal is dropped. */
export function proposeAdmin(s: Store, peer: Peer, command: Command, ctx: ActorContext): boolean {
  // A forced leader proposes no admin command except the rollback of a merge.
  if (peer.raft.isForced && command.type !== 'rollback-merge') return false;
  if (peer.raft.propose(command) !== 'ok') return false;
  const index = peer.raft.lastIndex;
  markLease(peer, index, ctx);
  commitEagerly(peer);
  if (command.type === 'prepare-merge') persistFirst(peer, index);
  if (command.type === 'split')
    peer.pendingRangeChanges = [...unappliedRangeChanges(peer), { index, why: 'split' }];
  // With the rule R-LEASE-SUSPECT-EARLY off, the lease lasts until the PrepareMerge is applied here (tikv#8056).
  if (command.type === 'prepare-merge' && s.rules.leaseSuspectEarly)
    peer.pendingRangeChanges = [...unappliedRangeChanges(peer), { index, why: 'merge' }];
  s.touch(peer, ctx);
  return true;
}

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
import { unappliedSuspects } from './reads.ts';
import type { Store } from './state.ts';
import { traceTxn } from './trace-txn.ts';
import { persistFirst } from './unpersisted.ts';
import { commitEagerly } from './urgent.ts';

/** The storage layer's worker is done with a stamped write: it waits for the raftstore's turn. */
export function onStorageWork(s: Store, work: ProposalWork, ctx: ActorContext): void {
  const peer = s.peers.get(work.region);
  if (peer === undefined || peer.id !== work.peer) {
    failWrite(s, work.region, work.write, { type: 'RegionNotFound', region: work.region }, ctx);
    return;
  }
  peer.writes = appendedTo(peer.writes, work.write);
  s.touch(peer, ctx);
}

/** Stamped writes enter the log (S5), or are refused if the world moved on since they were stamped. */
export function proposeWrites(s: Store, peer: Peer, ctx: ActorContext): void {
  const { writes } = peer;
  peer.writes = SHARED_EMPTY_LIST;
  const accepted: PendingWrite[] = [];
  for (const write of writes) {
    const error = refusal(s, peer, write);
    if (error !== null) {
      ctx.sometimes('raft.epoch-changed-before-propose', error.type === 'EpochNotMatch', peer.region.id);
      failWrite(s, peer.region.id, write, error, ctx);
      continue;
    }
    const stamped = s.stampsAtPropose ? stampAtPropose(s, peer, write, ctx) : write;
    if (stamped !== null) accepted.push(stamped);
  }
  if (accepted.length === 0) return;
  const first = peer.raft.lastIndex + 1;
  const result = peer.raft.proposeBatch(accepted.map((write) => write.command));
  if (result !== 'ok') {
    const error: RegionError =
      result === 'dropped-transferring' ? { type: 'ProposalDropped' } : notLeader(peer);
    ctx.sometimes('raft.proposal-during-transfer', result === 'dropped-transferring', peer.region.id);
    for (const write of accepted) failWrite(s, peer.region.id, write, error, ctx);
    return;
  }
  const { term } = peer.raft;
  accepted.forEach((write, i) => {
    peer.proposals = appendedTo(peer.proposals, { index: first + i, term, write });
    traceProposed(s, peer, write, first + i, term, ctx);
    if (write.task !== undefined) s.txnServer?.onTaskProposed(write.task, peer, ctx);
    if (write.command.type !== 'txn') {
      s.proposedWrites++;
      s.preProposeUs += ctx.monotonicUs() - write.receivedUs;
    }
  });
  markLease(peer, first + accepted.length - 1, ctx);
}

/**
 * Generation `hlc` stamps here, in the raftstore, and tracks the write from here on: no resolved ts of this store
 * reaches it before it is applied. A lock-free store stamps here too, and tracks nothing. Null: the write got no timestamp.
 */
function stampAtPropose(s: Store, peer: Peer, write: PendingWrite, ctx: ActorContext): PendingWrite | null {
  // A transaction has its timestamps from PD.
  if (write.command.type === 'txn') return write;
  const { version, request, pairs } = write.command;
  const region = peer.region.id;
  // The store may have been elected again since the storage layer looked.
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
    const below = (ts - 1) as Ts;
    s.locks.lock(ts, { region, key: pairs[0]?.key ?? '', ts: below, sinceUs: ctx.monotonicUs() });
    ctx.trace({ kind: 'raw.locked', store: s.storeId, region, request, ts: below });
    ctx.trace({ kind: 'raw.stamped', store: s.storeId, region, request, ts });
  }
  const stamped = pairs.map((pair) => ({ ...pair, storageKey: pair.storageKey + encodeTsSuffix(ts) }));
  return { ...write, command: writeCommand(version, request, ts, stamped) };
}

/** Timestamps came, or did not, for a write that found the cache used up as it was to be proposed. */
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
 * The raw writes that a peer has proposed and not applied, each with the largest resolved ts that it allows. Where they are
 * stamped at propose, the first has the smallest.
 */
export function* unappliedWrites({ proposals, region }: Peer): Generator<KeyGuard, undefined> {
  for (const { write } of proposals) {
    const { command, receivedUs: sinceUs } = write;
    if (command.type === 'write')
      yield { region: region.id, key: command.pairs[0]?.key ?? '', ts: (command.ts - 1) as Ts, sinceUs };
  }
}

/** Why a stamped write may no longer be proposed. */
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

/** Nothing more will come of this write: resolved ts may pass it. */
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

/** When this index commits, a quorum was with us at this moment. */
export function markLease(peer: Peer, index: number, ctx: ActorContext): void {
  peer.leaseMarks = appendedTo(peer.leaseMarks, { index, atUs: ctx.monotonicUs() });
}

/** Proposes an admin command on the leader; false when raft refuses it now. */
export function proposeAdmin(s: Store, peer: Peer, command: Command, ctx: ActorContext): boolean {
  // A forced leader begins nothing new.
  if (peer.raft.isForced && command.type !== 'rollback-merge') return false;
  if (peer.raft.propose(command) !== 'ok') return false;
  const index = peer.raft.lastIndex;
  markLease(peer, index, ctx);
  commitEagerly(peer);
  if (command.type === 'prepare-merge') persistFirst(peer, index);
  if (command.type === 'split') peer.suspects = [...unappliedSuspects(peer), { index, why: 'split' }];
  // Off, the lease goes on until the merge is applied here (tikv#8056).
  if (command.type === 'prepare-merge' && s.rules.leaseSuspectEarly)
    peer.suspects = [...unappliedSuspects(peer), { index, why: 'merge' }];
  s.touch(peer, ctx);
  return true;
}

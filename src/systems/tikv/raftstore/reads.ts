import { SHARED_EMPTY_LIST, appendedTo } from '../../../base/lists.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { ReadState } from '../../../raft/index.ts';
import { notLeader } from '../errors.ts';
import type { Peer, ReadContinuation } from './peer.ts';
import type { Store } from './state.ts';

/**
 * For how long this peer may still answer reads alone; 0 when it may not. Reads, frames and the inspector all ask here, and it changes
 * nothing.
 *
 * After MsgTimeoutNow a read index does not restore the lease, even once the transfer is given up: its answers may be older than the
 * target's election, or the target may campaign only now. A later commit does, since a quorum then has a longer log than the target had
 * (TiKV `Lease::suspect`).
 */
export function leaseLeftUs(peer: Peer, nowUs: number): number {
  return peer.leaseSuspect || !leaseRuns(peer, nowUs) ? 0 : peer.leaseUntilUs - nowUs;
}

/** It leads, has applied its own term, is no source of a merge, and its lease has not run out. */
function leaseRuns(peer: Peer, nowUs: number): boolean {
  if (!peer.isLeader || peer.appliedTerm !== peer.raft.term || peer.mergeState !== null) return false;
  return nowUs < peer.leaseUntilUs && !committedUnapplied(peer, 'merge');
}

/** True when this leader may answer a read alone. */
export function leaseHolds(peer: Peer, ctx: ActorContext): boolean {
  return leaseLeftUs(peer, ctx.monotonicUs()) > 0;
}

/** A suspect lease will do: the write must still commit in this term. */
export function leaseAdmitsWrite(peer: Peer, ctx: ActorContext): boolean {
  return leaseRuns(peer, ctx.monotonicUs());
}

/** The splits and merges that this leader has proposed and not yet applied. */
export function unappliedSuspects({ suspects, appliedIndex }: Peer): Peer['suspects'] {
  return suspects.length === 0 ? suspects : suspects.filter(({ index }) => index > appliedIndex);
}

/**
 * A split or PrepareMerge of this leader is committed and not applied here, and followers may have learnt it from us (TiKV
 * `on_leader_commit_idx_changed`). After a PrepareMerge the target may serve writes at once: the lease ends before any follower learns
 * the commit index (tikv#8056). The Regions of a split elect nobody elsewhere before an election timeout, which is longer than a
 * lease: this one lasts, and is not renewed.
 */
export function committedUnapplied(peer: Peer, why: 'split' | 'merge'): boolean {
  return peer.suspects.some(
    (each) => each.why === why && each.index > peer.appliedIndex && each.index <= peer.committed,
  );
}

/** A read that the lease lets this leader answer at once: traced before anybody can see the answer. */
export function traceLeaseRead(s: Store, peer: Peer, ctx: ActorContext): void {
  ctx.trace({ kind: 'raft.lease-read', region: peer.region.id, store: s.storeId, term: peer.raft.term });
}

/** Asks the quorum for a read index; `then` runs once this peer has applied it. */
export function readIndex(s: Store, peer: Peer, then: ReadContinuation, ctx: ActorContext): void {
  const context = `${s.nextId++}`;
  peer.reads = appendedTo(peer.reads, { context, startedUs: ctx.monotonicUs(), then });
  peer.raft.readIndex(context);
  s.touch(peer, ctx);
}

/**
 * Without reads or writes the lease would run out, and the next read would have to ask the quorum: a leader that is awake
 * asks it before, when a quarter of the lease is left (raftstore.renew-leader-lease-advance-duration).
 */
export function renewInQuiet(s: Store, peer: Peer, ctx: ActorContext): void {
  const { leaderLeaseUs } = s.options.config.raft;
  const nowUs = ctx.monotonicUs();
  const neededUs = nowUs + Math.floor(leaderLeaseUs / 4);
  if (neededUs < peer.leaseUntilUs || peer.mergeState !== null || !peer.raft.committedInTerm()) return;
  const covers = (atUs: number | undefined): boolean => atUs !== undefined && atUs + leaderLeaseUs > neededUs;
  if (covers(peer.renewal?.startedUs) || covers(peer.reads.at(-1)?.startedUs)) return;
  if (covers(peer.leaseMarks.at(-1)?.atUs) || peer.raft.leadTransferee !== 0) return;
  if (unappliedSuspects(peer).length > 0) return;
  const context = `${s.nextId++}`;
  peer.renewal = { context, startedUs: nowUs };
  peer.raft.readIndex(context);
}

function extendLease(s: Store, peer: Peer, startedUs: number): void {
  const until = startedUs + s.options.config.raft.leaderLeaseUs;
  // Whoever takes over may lead already, and need not have waited for this lease.
  if (committedUnapplied(peer, 'split') || peer.raft.leadTransferee !== 0) return;
  if (peer.isLeader && until > peer.leaseUntilUs) peer.leaseUntilUs = until;
}

/** The quorum answered: the reads are served when their index is applied here. */
export function onReadStates(s: Store, peer: Peer, states: readonly ReadState[], ctx: ActorContext): void {
  for (const state of states) {
    if (state.context === peer.renewal?.context) {
      extendLease(s, peer, peer.renewal.startedUs);
      peer.renewal = null;
      continue;
    }
    const index = peer.reads.findIndex((read) => read.context === state.context);
    const read = peer.reads[index];
    if (read === undefined) continue;
    peer.reads = peer.reads.toSpliced(index, 1);
    extendLease(s, peer, read.startedUs);
    peer.confirmed = appendedTo(peer.confirmed, { index: state.index, read });
  }
  serveReads(s, peer, ctx);
}

/** Serves what the applied index has reached. */
export function serveReads(s: Store, peer: Peer, ctx: ActorContext): void {
  if (peer.confirmed.length === 0) return;
  const ready = peer.confirmed.filter((c) => c.index <= peer.appliedIndex);
  if (ready.length === 0) return;
  peer.confirmed = peer.confirmed.filter((c) => c.index > peer.appliedIndex);
  for (const { read } of ready) s.readServer?.onReadReady(peer, read.then, ctx);
}

/** Leadership is lost, or the peer itself: nobody will answer what still waits. */
export function failReads(s: Store, peer: Peer, ctx: ActorContext, error = notLeader(peer)): void {
  const waiting = [...peer.reads, ...peer.confirmed.map((c) => c.read)];
  peer.reads = SHARED_EMPTY_LIST;
  peer.confirmed = SHARED_EMPTY_LIST;
  for (const read of waiting) s.readServer?.onReadFailed(read.then, error, ctx);
}

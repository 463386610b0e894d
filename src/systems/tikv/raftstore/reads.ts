import { SHARED_EMPTY_LIST, appendedTo } from '../../../base/lists.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { ReadState } from '../../../raft/index.ts';
import { notLeader } from '../errors.ts';
import type { Peer, ReadContinuation } from './peer.ts';
import type { Store } from './state.ts';

/**
 * Returns the time for which this peer may still serve reads locally, or 0. Reads, frames and the inspector all use this function, which
 * has no side effects.
 *
 * After MsgTimeoutNow a read index does not restore the lease, even once the transfer is aborted: its responses may predate the target's
 * election, or the target may campaign only now. A later commit does restore it, since a quorum then has a longer log than the target had
 * (TiKV `Lease::suspect`).
 */
export function leaseLeftUs(peer: Peer, nowUs: number): number {
  return peer.leaseSuspect || !isLeaseValid(peer, nowUs) ? 0 : peer.leaseUntilUs - nowUs;
}

/** True if the peer is the leader, has applied an entry of its term, is not the source of a merge, and has an unexpired lease. */
function isLeaseValid(peer: Peer, nowUs: number): boolean {
  if (!peer.isLeader || peer.appliedTerm !== peer.raft.term || peer.mergeState !== null) return false;
  return nowUs < peer.leaseUntilUs && !committedUnapplied(peer, 'merge');
}

/** True if this leader may serve a read locally, under its lease. */
export function leaseHolds(peer: Peer, ctx: ActorContext): boolean {
  return leaseLeftUs(peer, ctx.monotonicUs()) > 0;
}

/** True if the lease allows a write. A suspect lease is enough, because the write must still commit in this term. */
export function leaseAdmitsWrite(peer: Peer, ctx: ActorContext): boolean {
  return isLeaseValid(peer, ctx.monotonicUs());
}

/** Returns the splits and merges that this leader has proposed and not yet applied. */
export function unappliedRangeChanges({
  pendingRangeChanges,
  appliedIndex,
}: Peer): Peer['pendingRangeChanges'] {
  return pendingRangeChanges.length === 0
    ? pendingRangeChanges
    : pendingRangeChanges.filter(({ index }) => index > appliedIndex);
}

/**
 * True if this leader's split or PrepareMerge is committed but not applied here, so followers may apply it first (TiKV
 * `on_leader_commit_idx_changed`). After a PrepareMerge the target may serve writes at once, so the lease ends before any follower learns
 * the commit index (tikv#8056). After a split the lease stays valid but is not renewed: the new Regions elect no leader elsewhere before an
 * election timeout, which is longer than a lease.
 */
export function committedUnapplied(peer: Peer, why: 'split' | 'merge'): boolean {
  return peer.pendingRangeChanges.some(
    (each) => each.why === why && each.index > peer.appliedIndex && each.index <= peer.committed,
  );
}

/** Traces a read served under the lease. Must be called before the reply is sent. */
export function traceLeaseRead(s: Store, peer: Peer, ctx: ActorContext): void {
  ctx.trace({ kind: 'raft.lease-read', region: peer.region.id, store: s.storeId, term: peer.raft.term });
}

/**
 * Asks the quorum for a read index; `then` runs once this peer has applied it. While a committed split or merge is unapplied, a client's
 * read is refused instead (TiKV `pre_read_index`). A CDC subscription, which takes this path even under a lease, waits.
 */
export function readIndex(s: Store, peer: Peer, then: ReadContinuation, ctx: ActorContext): void {
  const reason = (['split', 'merge'] as const).find((why) => committedUnapplied(peer, why));
  if (reason !== undefined && then.type !== 'capture') {
    s.readServer?.onReadFailed(then, { type: 'ReadIndexNotReady', reason }, ctx);
    return;
  }
  const context = `${s.nextId++}`;
  peer.reads = appendedTo(peer.reads, { context, startedUs: ctx.monotonicUs(), then });
  peer.raft.readIndex(context);
  s.touch(peer, ctx);
}

/**
 * Renews an idle leader's lease with a read index when a quarter of it is left, unless the leader hibernates
 * (raftstore.renew-leader-lease-advance-duration). Otherwise the lease would expire, and the next read would wait for a quorum.
 */
export function renewIdleLease(s: Store, peer: Peer, ctx: ActorContext): void {
  const { leaderLeaseUs } = s.options.config.raft;
  const nowUs = ctx.monotonicUs();
  const leaseNeededUntilUs = nowUs + Math.floor(leaderLeaseUs / 4);
  if (leaseNeededUntilUs < peer.leaseUntilUs || peer.mergeState !== null || !peer.raft.committedInTerm())
    return;
  const leaseCovers = (atUs: number | undefined): boolean =>
    atUs !== undefined && atUs + leaderLeaseUs > leaseNeededUntilUs;
  if (leaseCovers(peer.renewal?.startedUs) || leaseCovers(peer.reads.at(-1)?.startedUs)) return;
  if (leaseCovers(peer.leaseProposals.at(-1)?.atUs) || peer.raft.leadTransferee !== 0) return;
  if (unappliedRangeChanges(peer).length > 0) return;
  const context = `${s.nextId++}`;
  peer.renewal = { context, startedUs: nowUs };
  peer.raft.readIndex(context);
}

function extendLease(s: Store, peer: Peer, startedUs: number): void {
  const leaseUntilUs = startedUs + s.options.config.raft.leaderLeaseUs;
  // After a split or during a transfer, another peer may already be the leader without having waited for this lease to expire.
  if (committedUnapplied(peer, 'split') || peer.raft.leadTransferee !== 0) return;
  if (peer.isLeader && leaseUntilUs > peer.leaseUntilUs) peer.leaseUntilUs = leaseUntilUs;
}

/** Handles read indexes that a quorum has confirmed. Each read is served once its index is applied here. */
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

/**
 * Serves the confirmed reads whose index has been applied. Those that began before a split was committed also wait for the split (TiKV
 * `ready_to_handle_read`).
 */
export function serveReads(s: Store, peer: Peer, ctx: ActorContext): void {
  if (peer.confirmed.length === 0 || committedUnapplied(peer, 'split')) return;
  const readyReads = peer.confirmed.filter((c) => c.index <= peer.appliedIndex);
  if (readyReads.length === 0) return;
  peer.confirmed = peer.confirmed.filter((c) => c.index > peer.appliedIndex);
  for (const { read } of readyReads) s.readServer?.onReadReady(peer, read.then, ctx);
}

/** Fails all pending reads, after the peer has lost its leadership or was destroyed. */
export function failReads(s: Store, peer: Peer, ctx: ActorContext, error = notLeader(peer)): void {
  const waitingReads = [...peer.reads, ...peer.confirmed.map((c) => c.read)];
  peer.reads = SHARED_EMPTY_LIST;
  peer.confirmed = SHARED_EMPTY_LIST;
  for (const read of waitingReads) s.readServer?.onReadFailed(read.then, error, ctx);
}

import { Inflights, type InflightLimits } from './inflights.ts';
import type { PeerId } from './types.ts';

/** The state of replication to a follower; see {@link Progress}. */
export type ProgressState = 'probe' | 'replicate' | 'snapshot';

/** The leader's additional state for one follower under follower replication. */
export interface RelayProgress {
  /** The peer that was last asked to forward entries to the follower, or 0 if the leader sent them directly. */
  readonly agent: number;
  /** True if the follower was last chosen to forward entries within its zone (agent). Kept only under the agent policy `sticky`. */
  readonly isLastAgent: boolean;
  /** True if the follower missed entries that another peer was to forward. Until the next quorum check, the leader sends to it directly. */
  readonly missed: boolean;
  /**
   * The follower's match index when the leader last asked another peer in its zone to catch it up, or −1. The leader does not ask again
   * until the match index has changed.
   */
  readonly catchUpMatch: number;
  /** True if the follower was active in the interval before the last quorum check. */
  readonly wasActive: boolean;
  /**
   * The last index that had been sent to the follower, directly or forwarded, when the leader last sent a heartbeat that was not for a
   * read.
   */
  readonly lastSentAtHeartbeat: number;
  /** The last index sent to the follower, as of the leader's last tick. */
  readonly sentAtTick: number;
  /** The last index sent to the follower, as of the tick before the last. The forwarding peer has had a whole tick to pass that entry on. */
  readonly overdue: number;
  /** The index for which the leader last sent an empty append, to check that forwarded entries reached the follower, or −1. */
  readonly checkedIndex: number;
}

/**
 * The leader's replication state for one follower: `nextIndex` and `matchIndex` in the paper's figure 2, and the state of flow control
 * (etcd-io/raft: tracker/progress.go).
 *
 *                refused append, unreachable
 *              ┌───────────────────────────────┐
 *              ▼        accepted append        │
 *          ┌───────┐ ───────────────────► ┌───────────┐
 *     ───► │ probe │                      │ replicate │   invariant: match < next
 *          └───────┘                      └───────────┘
 *            ▲   │ log compacted                │ log compacted
 *   finished │   ▼                              │
 *   or failed┌──────────┐ ◄─────────────────────┘
 *            │ snapshot │
 *            └──────────┘
 *
 * In `probe` the leader does not know where the logs agree, so it sends one append and waits for the answer. In `replicate` it knows, and
 * sends further appends without waiting, as many as the window allows. In `snapshot` the follower needs entries that were compacted away,
 * and gets no appends until the snapshot has arrived or failed.
 */
export class Progress {
  readonly id: PeerId;
  /** The appends that were sent and not yet acknowledged. */
  readonly inflights: Inflights;
  /** Highest index known to be durable on the follower. */
  match = 0;
  /** Index of the next entry to send. */
  next: number;
  state: ProgressState = 'probe';
  /** True if the follower has responded since the last quorum check. */
  recentActive = false;
  /** True if appends wait for a response: a probe is outstanding, or the inflight window is full. */
  paused = false;
  /** Index of the snapshot being sent, 0 for none. */
  pendingSnapshot = 0;
  isLearner = false;
  /** Highest commit index sent to the follower. */
  sentCommit = 0;
  /** The follower's zone as the leader knows it, or 0 if unknown. Used by group commit (raft-rs) and by follower replication. */
  zone = 0;
  /** The follower's state under follower replication, or null. It is replaced, never mutated. */
  relay: RelayProgress | null = null;
  /** The minimum index of the snapshot that the follower has requested, or 0 (raft-rs). */
  requestedSnapshot = 0;
  /** Highest commit index the follower has reported; 0 unless `responsesCarryCommit` (raft-rs `committed_index`). */
  committed = 0;
  /** True while cold entries are being fetched for the follower. */
  fetching = false;

  constructor(id: PeerId, next: number, limits: InflightLimits) {
    this.inflights = new Inflights(limits);
    this.id = id;
    this.next = next;
  }

  /** Returns an independent copy. */
  clone(): Progress {
    const copy = new Progress(this.id, this.next, this.inflights.limits);
    copy.inflights.copyFrom(this.inflights);
    copy.match = this.match;
    copy.state = this.state;
    copy.recentActive = this.recentActive;
    copy.paused = this.paused;
    copy.pendingSnapshot = this.pendingSnapshot;
    copy.isLearner = this.isLearner;
    copy.sentCommit = this.sentCommit;
    copy.zone = this.zone;
    copy.relay = this.relay;
    copy.requestedSnapshot = this.requestedSnapshot;
    copy.committed = this.committed;
    copy.fetching = this.fetching;
    return copy;
  }

  private resetState(state: ProgressState): void {
    this.paused = false;
    this.pendingSnapshot = 0;
    this.state = state;
    this.fetching = false;
    this.inflights.reset();
  }

  /** Enters the probe state, starting at `match + 1` or after the snapshot that was sent. */
  becomeProbe(): void {
    if (this.state === 'snapshot') {
      const pendingSnapshotIndex = this.pendingSnapshot;
      this.resetState('probe');
      this.next = Math.max(this.match + 1, pendingSnapshotIndex + 1);
    } else {
      this.resetState('probe');
      this.next = this.match + 1;
    }
    this.sentCommit = Math.min(this.sentCommit, this.next - 1);
  }

  /** Enters the replicate state, in which appends are pipelined from `match + 1`. */
  becomeReplicate(): void {
    this.resetState('replicate');
    this.next = this.match + 1;
  }

  /** Enters the snapshot state for a snapshot at `index`. No appends are sent in this state. */
  becomeSnapshot(index: number): void {
    this.resetState('snapshot');
    this.pendingSnapshot = index;
    this.requestedSnapshot = 0;
    this.next = index + 1;
    this.sentCommit = index;
  }

  /**
   * Records the follower's request for a snapshot at or above `index`. The request came as a rejection of the append after index
   * `rejected`. Returns false if the request is stale, or a snapshot is already in flight.
   */
  requestSnapshot(rejected: number, index: number): boolean {
    if (this.state === 'snapshot' || (this.state === 'replicate' && rejected < this.match)) return false;
    this.requestedSnapshot = index;
    this.paused = false;
    return true;
  }

  /**
   * Records an append of `count` entries with `bytes` payload bytes that was just sent. While replicating, `next` moves on at
   * once, on the assumption that the append arrives. While probing, `next` is only a guess, so it stays until the answer comes.
   */
  sentEntries(count: number, bytes: number): void {
    if (this.state === 'replicate') {
      if (count > 0) {
        this.next += count;
        this.inflights.add(this.next - 1, bytes);
      }
      this.paused = this.inflights.full();
    } else if (count > 0) {
      this.paused = true;
    }
  }

  /** True if sending `commit` now could advance the follower's commit index. */
  canBumpCommit(commit: number): boolean {
    return commit > this.sentCommit && this.sentCommit < this.next - 1;
  }

  /** Records that the follower acknowledged `index`. Returns false if that was already known. */
  maybeUpdate(index: number): boolean {
    if (index <= this.match) return false;
    this.match = index;
    if (this.next <= index) this.next = index + 1;
    this.paused = false;
    return true;
  }

  /**
   * Lowers `next` after the follower rejected the append after index `rejected` and suggested `hint`. Responses can be late or
   * duplicated, so this returns false for a stale one: while replicating, one at or below `match`; otherwise, any that does not
   * answer the current probe.
   */
  maybeDecrease(rejected: number, hint: number): boolean {
    if (this.state === 'replicate') {
      if (rejected <= this.match) return false;
      this.next = this.match + 1;
    } else {
      if (this.next - 1 !== rejected) return false;
      this.next = Math.max(Math.min(rejected, hint + 1), this.match + 1);
      this.paused = false;
    }
    this.sentCommit = Math.min(this.sentCommit, this.next - 1);
    return true;
  }

  /** True if no append may be sent to the follower now. */
  isPaused(): boolean {
    return this.state === 'snapshot' || this.paused || this.fetching;
  }
}

const STATE_NAMES: Readonly<Record<ProgressState, string>> = {
  probe: 'StateProbe',
  replicate: 'StateReplicate',
  snapshot: 'StateSnapshot',
};

/** Formats a follower's progress as one line, omitting fields that have their usual values. */
export function describeProgress(pr: Progress): string {
  let text = `${STATE_NAMES[pr.state]} match=${pr.match} next=${pr.next}`;
  if (pr.isLearner) text += ' learner';
  if (pr.isPaused()) text += ' paused';
  if (pr.pendingSnapshot > 0) text += ` pendingSnap=${pr.pendingSnapshot}`;
  if (!pr.recentActive) text += ' inactive';
  if (pr.inflights.count > 0) {
    text += ` inflight=${pr.inflights.count}`;
    if (pr.inflights.full()) text += '[full]';
  }
  return text;
}
